package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static io.github.raftns.namesrv.testing.Brokers.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Ending;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what becomes of a table that reaches this node after a newer one was applied through another. */
class DelayedTablesTest {
    private static final DataVersion NEWER = new DataVersion(0, 2_000, 6);
    private static final Brokers BROKER = broker("b").filters(FilterServers.of(List.of()));
    private static final Brokers DELAYED =
            BROKER.versioned(new DataVersion(0, 1_000, 5)).with(List.of(topic("t", 4)));

    private final TestNode node = new TestNode();

    @BeforeEach
    void aNewerTableIsApplied() {
        node.register(BROKER.versioned(new DataVersion(0, 500, 4)).with(List.of(topic("t", 2), topic("u", 2))));
        throughAnotherNode(BROKER.versioned(NEWER).with(List.of(topic("t", 8))));
    }

    @Test
    void anOlderTableSucceedsAndChangesNothing() {
        assertThat(node.register(DELAYED).answer().code()).isZero();

        assertThat(queuesOf("t")).isEqualTo(8);
        assertThat(node.log.entries()).hasSize(2);
    }

    @Test
    void anOlderChunkAddsTheTopicsThatTheStateLacksUnderTheStoredVersion() {
        node.register(DELAYED.with(List.of(topic("t", 4), topic("chunked", 4))));

        assertThat(queuesOf("t")).isEqualTo(8);
        assertThat(queuesOf("chunked")).isEqualTo(4);
        assertThat(view().replica(BROKER.identity().key()).dataVersion()).isEqualTo(NEWER);
    }

    @Test
    void anOlderTableBringsNoDeletedTopicBack() {
        node.log.append(new DeleteTopic(new TopicName("u"), null));
        throughAnotherNode(BROKER.versioned(new DataVersion(0, 3_000, 7)).with("v"));

        node.register(DELAYED.with("t", "u"));

        assertThat(view().topic(BROKER.identity().name(), new TopicName("u"))).isNull();
    }

    @Test
    void aBrokerThatOnlyQueriesItsVersionIsAskedForTheValuesThatWereNotStored() {
        node.register(DELAYED.with(List.of(topic("t", 4), topic("u", 4))));

        Response answer =
                node.ask(new QueryDataVersionRequest(BROKER.identity(), NEWER)).answer();

        assertThat(answer.extFields()).containsEntry("changed", "true");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 2000, 6, a chunk that shares the version",
        "0, 1000, 7, a clock that was set back",
        "0, 3000, 0, a wiped store",
        "1, 1000, 5, a later state version"
    })
    void aTableThatMayBeNewerIsStored(long stateVersion, long timestamp, long counter, String why) {
        node.register(DELAYED.versioned(new DataVersion(stateVersion, timestamp, counter)));

        assertThat(queuesOf("t")).as(why).isEqualTo(4);
    }

    @Test
    void aNewProcessIsBelievedWhateverItsVersion() {
        node.router.closed(node.peer, new Ending(true));

        node.ask(TestNode.request(DELAYED, 0), new TestPeer());

        assertThat(queuesOf("t")).isEqualTo(4);
    }

    @Test
    void aBrokerThatKeepsReportingTheOlderVersionIsBelieved() {
        node.register(DELAYED);
        node.time.advance(Duration.ofSeconds(10));
        node.register(DELAYED);
        assertThat(queuesOf("t")).isEqualTo(8);

        node.time.advance(Duration.ofSeconds(20));
        node.register(DELAYED);

        assertThat(queuesOf("t")).isEqualTo(4);
    }

    @Test
    void aSlaveMayTakeALowerVersionFromItsMaster() {
        Brokers slave = broker("b", 1);
        node.register(slave.versioned(7));

        node.register(slave.versioned(6));

        assertThat(view().replica(slave.identity().key()).dataVersion()).isEqualTo(Brokers.version(6));
    }

    private void throughAnotherNode(Brokers broker) {
        node.log.append(new RegisterBroker(broker.registration(), null, true, 0));
    }

    private int queuesOf(String topic) {
        return view().topic(BROKER.identity().name(), new TopicName(topic))
                .config()
                .readQueues();
    }

    private RouteView view() {
        return node.log.views().view();
    }
}
