package io.github.raftns.namesrv.broker.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Drives a {@link TestNode} as the brokers named "b" and their operator do. */
final class RegisteringNode {
    static final BrokerName B = new BrokerName("b");

    final TestNode node;

    RegisteringNode(TestNode node) {
        this.node = node;
    }

    void moveToLevel(int level) {
        node.log.append(new ChangeMembership(view().configuration().membership().withFeatureLevel(level)));
    }

    void deleteWithRegistration(boolean on) {
        node.log.append(new ChangeSettings(
                new TreeMap<>(Map.of(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, on)), false));
    }

    void register(Brokers... reports) {
        register(node.peer, reports);
    }

    void register(TestPeer connection, Brokers... reports) {
        for (Brokers each : reports) {
            assertThat(send(connection, each).code()).isZero();
        }
    }

    Response send(TestPeer connection, Brokers report) {
        return node.ask(TestNode.request(report, 0), connection).answer();
    }

    void registerInVain(Brokers report) {
        node.workers.full(true);
        assertThat(send(node.peer, report).code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        node.workers.full(false);
    }

    void putTopic(TestPeer connection, String topic) {
        RouteQueues queues = new RouteQueues(B, 4, 4, new Permission(6), 0);
        assertThat(node.ask(new RegisterTopicRequest(new TopicName(topic), List.of(queues)), connection)
                        .answer()
                        .code())
                .isZero();
    }

    boolean asksForTable(Brokers broker) {
        return Boolean.parseBoolean(node.ask(new QueryDataVersionRequest(broker.identity(), broker.version()))
                .answer()
                .extFields()
                .get("changed"));
    }

    List<String> topics() {
        return view().topicsOf(B).names().stream().map(TopicName::value).toList();
    }

    RouteView view() {
        return node.log.views().view();
    }
}
