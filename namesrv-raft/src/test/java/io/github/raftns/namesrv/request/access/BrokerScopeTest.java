package io.github.raftns.namesrv.request.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.HeartbeatRequest;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.SequencedRequest;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.WriteNumber;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BrokerScopeTest {
    private final BrokerScope east = new BrokerScope(List.of("east"), List.of());
    private final BrokerScope.Registered registered = name ->
            Optional.of(new ClusterName("west")).filter(west -> name.value().equals("taken"));

    @Test
    void everyRequestOfABrokerMustNameAClusterOfTheScope() {
        assertThat(requests("east", "a"))
                .allSatisfy(
                        request -> assertThat(east.excess(request, registered)).isEmpty());
        assertThat(requests("west", "a"))
                .allSatisfy(request -> assertThat(east.excess(request, registered))
                        .contains("is limited to the clusters east, and a is in west"));
    }

    @Test
    void aNameOfAnotherClusterCannotBeTakenByClaimingOnesOwn() {
        assertThat(requests("east", "taken"))
                .allSatisfy(
                        request -> assertThat(east.excess(request, registered)).isPresent());
    }

    @Test
    void aPrefixLimitsNamesInEveryCluster() {
        BrokerScope prefixed = new BrokerScope(List.of(), List.of("a-", "b-"));

        assertThat(requests("west", "b-1"))
                .allSatisfy(request ->
                        assertThat(prefixed.excess(request, registered)).isEmpty());
        assertThat(requests("west", "c-1"))
                .allSatisfy(request ->
                        assertThat(prefixed.excess(request, registered)).isPresent());
        assertThat(prefixed.excess(topicOn("a-1", "c-1"), registered)).isPresent();
    }

    @Test
    void aTopicMayBeRegisteredOnlyOnBrokersOfTheScopeAlsoInASession() {
        assertThat(east.excess(topicOn("a"), registered)).isEmpty();
        assertThat(east.excess(topicOn("a", "taken"), registered)).isPresent();
        assertThat(east.excess(
                        new SequencedRequest(new WriteNumber(new SessionId(1), 1, 1), topicOn("taken")), registered))
                .isPresent();
    }

    private static RegisterTopicRequest topicOn(String... brokers) {
        return new RegisterTopicRequest(
                new TopicName("orders"),
                Stream.of(brokers)
                        .map(name -> new RouteQueues(new BrokerName(name), 4, 4, new Permission(6), 0))
                        .toList());
    }

    private static List<Request> requests(String cluster, String name) {
        BrokerIdentity broker = new BrokerIdentity(
                new ClusterName(cluster), new BrokerName(name), new BrokerId(0), new BrokerAddress("127.0.0.1:1"));
        return List.of(
                new RegisterBrokerRequest(broker, null, 0, ActingMaster.UNSAID, null, false, 0, ByteBuffer.allocate(0)),
                new UnregisterBrokerRequest(broker),
                new QueryDataVersionRequest(broker, new DataVersion(0, 1, 1)),
                new HeartbeatRequest(broker.cluster(), broker.name(), broker.address()));
    }
}
