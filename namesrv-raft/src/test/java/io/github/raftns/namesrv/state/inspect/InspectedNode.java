package io.github.raftns.namesrv.state.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CommandEntry;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.ChangePermissionRequest;
import io.github.raftns.rpc.message.DeleteTopicRequest;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.DrainReply;
import io.github.raftns.rpc.wire.DrainRequest;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.EventQuery;
import io.github.raftns.rpc.wire.ExplainRequest;
import io.github.raftns.rpc.wire.NodeStatus;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.StatusRequest;
import io.github.raftns.rpc.wire.TopicExplanation;
import java.time.Duration;
import java.util.stream.IntStream;

/** Changes the state of a {@link TestNode} through its handlers, and asks it for explanations and events. */
final class InspectedNode {
    static final String CALLER = "127.0.0.1:50000";
    static final Origin LEADER = new Origin(77_000, "node 1", "it stopped answering probes");

    final TestNode node;

    InspectedNode(long tableBytesMax) {
        node = new TestNode(AdmissionLimits.DEFAULT, tableBytesMax);
        node.time.advance(Duration.ofSeconds(1));
    }

    static String[] topics(int count) {
        return IntStream.range(0, count).mapToObj(i -> "Orders" + (1000 + i)).toArray(String[]::new);
    }

    void useFeatureLevel(int level) {
        node.log.append(new ChangeMembership(
                node.log.views().view().configuration().membership().withFeatureLevel(level)));
    }

    void register(Brokers broker) {
        send(TestNode.request(broker, 0));
    }

    void unregister(Brokers broker) {
        send(new UnregisterBrokerRequest(broker.identity()));
    }

    void delete(String topic) {
        send(new DeleteTopicRequest(new TopicName(topic), null));
    }

    void wipe(String name) {
        send(new ChangePermissionRequest(new BrokerName(name), false));
    }

    void fence(Brokers broker) {
        decide(new FenceBroker(
                broker.identity().key(),
                replica(broker).epoch(),
                node.log.term(),
                FenceCause.MERELY_SILENT,
                LEADER.timeMillis(),
                null));
    }

    void fenceAsGone(Brokers broker, String reason) {
        Command fence = new FenceBroker(
                broker.identity().key(), replica(broker).epoch(), node.log.term(), FenceCause.SEEMS_GONE, 1);
        node.log.append(new CommandEntry(fence, new Origin(1, "node 1", reason)));
    }

    RegisteredBrokers brokers() {
        return ask(RequestCode.BROKER_TABLE, RegisteredBrokers.getDefaultInstance(), RegisteredBrokers.parser());
    }

    NodeStatus status(StatusRequest.Builder request) {
        return ask(RequestCode.NODE_STATUS, request.build(), NodeStatus.parser());
    }

    void expire(Brokers broker) {
        decide(new ExpireBroker(broker.identity().key(), replica(broker).epoch(), node.log.term(), null));
    }

    private void decide(Command command) {
        assertThat(node.log.append(new CommandEntry(command, LEADER)).isSuccess())
                .isTrue();
    }

    private ReplicaRecord replica(Brokers broker) {
        return node.log.views().view().replica(broker.identity().key());
    }

    DrainReply drain(String name, boolean drain) {
        DrainRequest request =
                DrainRequest.newBuilder().setBroker(name).setDrain(drain).build();
        return ask(RequestCode.DRAIN_BROKER, request, DrainReply.parser());
    }

    TopicExplanation explain(String topic) {
        return explain(topic, "");
    }

    TopicExplanation explain(String topic, String zone) {
        ExplainRequest request =
                ExplainRequest.newBuilder().setTopic(topic).setZone(zone).build();
        return ask(RequestCode.EXPLAIN_TOPIC, request, TopicExplanation.parser());
    }

    EventPage events(EventQuery.Builder query) {
        return ask(RequestCode.LIST_EVENTS, query.build(), EventPage.parser());
    }

    Response send(Request request) {
        Response response = node.ask(request).answer();
        assertThat(response.code()).as(response.remark()).isZero();
        return response;
    }

    private <M> M ask(int code, MessageLite request, Parser<M> parser) {
        try {
            Response response = node.askAsAdmin(new NativeRequest(code, EncodedBody.owning(request.toByteArray())))
                    .answer();
            assertThat(response.code()).as(response.remark()).isZero();
            return parser.parseFrom(response.body().buffer());
        } catch (InvalidProtocolBufferException unreadable) {
            throw new AssertionError(unreadable);
        }
    }
}
