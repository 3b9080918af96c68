package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.ReadFreshness;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what follows when a native broker has sent its whole table in parts, and when it is asked for that. */
class NativeTableTest {
    private static final Brokers FORMER = broker("b").versioned(new DataVersion(0, 1, 1));
    private static final Brokers BROKER = broker("b").versioned(new DataVersion(0, 2, 1));

    private final TestNode node = new TestNode();
    private Epoch epoch;

    @BeforeEach
    void startANewProcessThatSendsItsTopicsInParts() {
        send(FORMER.with("a", "b", "c", "former"), 4L, new TestPeer(9));
        epoch = new Epoch(Long.parseLong(
                send(BROKER.with(List.of()), 3L, node.peer).extFields().get(ExtensionFields.EPOCH)));
    }

    @Test
    void formerTopicsGoWithTheLastPartAndNotWithARepeatedOne() {
        send(BROKER.with("a", "b"), 3L, node.peer);
        send(BROKER.with("a", "b"), 3L, node.peer);
        assertThat(topics()).contains("c", "former");

        send(BROKER.with("c"), 3L, node.peer);

        assertThat(topics()).containsExactly("a", "b", "c");
        assertThat(isAskedForItsTable(3L)).isFalse();
    }

    @Test
    void aTableThatWasSplitOverTwoConnectionsIsAskedForOnce() {
        send(BROKER.with("a", "b"), 3L, new TestPeer(2));
        send(BROKER.with("c"), 3L, node.peer);
        assertThat(topics()).contains("former");
        assertThat(isAskedForItsTable(3L)).isTrue();

        send(BROKER.with("a", "b"), 3L, node.peer);
        send(BROKER.with("c"), 3L, node.peer);

        assertThat(topics()).containsExactly("a", "b", "c");
        assertThat(isAskedForItsTable(3L)).isFalse();
    }

    @Test
    void partsOfDifferentTablesDoNotAddUp() {
        send(BROKER.with("a"), 3L, node.peer);
        send(BROKER.with("b"), 2L, node.peer); // it has given up "a", and "c" is still to come
        send(BROKER.versioned(new DataVersion(0, 2, 2)).with("d"), 2L, node.peer);

        assertThat(topics()).containsExactly("a", "b", "c", "d", "former");
    }

    @Test
    void aDelayedTableDropsNothingThatTheBrokerHasReportedSince() {
        send(BROKER.versioned(new DataVersion(0, 2, 2)).with("d"), 4L, new TestPeer(2));

        send(BROKER.with("a", "b", "c"), 3L, node.peer);

        assertThat(topics()).contains("d");
    }

    @Test
    void aClientThatDoesNotCountItsTopicsIsNeverAskedForThem() {
        send(BROKER.with("a", "b", "c"), null, node.peer);

        assertThat(topics()).contains("former");
        assertThat(isAskedForItsTable(null)).isFalse();
    }

    @Test
    void aDeletedTopicThatTheBrokerHasReturnsWithOneTableAfterTheGracePeriod() {
        send(BROKER.with("a", "b", "c"), 3L, node.peer);
        node.log.append(new DeleteTopic(new TopicName("c"), null));
        assertThat(isAskedForItsTable(3L)).isFalse();
        node.time.advance(DeletionGrace.PERIOD);
        assertThat(isAskedForItsTable(3L)).isTrue();

        send(BROKER.with("a", "b"), 3L, node.peer);
        send(BROKER.with("c"), 3L, node.peer);

        assertThat(topics()).containsExactly("a", "b", "c");
        assertThat(isAskedForItsTable(3L)).isFalse();
    }

    @Test
    void anUpdateAfterTheGracePeriodLeavesTheBrokerToBeAskedForItsTable() {
        send(BROKER.with("a", "b", "c"), 3L, node.peer);
        node.log.append(new DeleteTopic(new TopicName("c"), null));
        node.time.advance(DeletionGrace.PERIOD);
        Brokers updated = BROKER.versioned(new DataVersion(0, 2, 2));

        send(updated.with("d"), 4L, node.peer);
        Response heartbeat = node.ask(
                        new QueryDataVersionRequest(updated.identity(), updated.version()), extensions(4L))
                .answer();
        assertThat(heartbeat.extFields()).containsEntry("changed", "true");

        send(updated.with("a", "b", "c", "d"), 4L, node.peer);
        assertThat(topics()).containsExactly("a", "b", "c", "d");
    }

    @Test
    void aDeletedTopicThatTheBrokerHasGivenUpCostsOneTableAndStaysAway() {
        send(BROKER.with("a", "b", "c"), 3L, node.peer);
        node.log.append(new DeleteTopic(new TopicName("c"), null));
        node.time.advance(DeletionGrace.PERIOD);
        assertThat(isAskedForItsTable(2L)).isTrue();

        send(BROKER.with("a", "b"), 2L, node.peer);

        assertThat(topics()).containsExactly("a", "b");
        assertThat(isAskedForItsTable(2L)).isFalse();
    }

    private Response send(Brokers part, Long held, TestPeer from) {
        Response response =
                node.ask(TestNode.request(part, 0), from, extensions(held)).answer();
        assertThat(response.code()).as(response.remark()).isZero();
        return response;
    }

    private boolean isAskedForItsTable(Long held) {
        Response response = node.ask(new QueryDataVersionRequest(BROKER.identity(), BROKER.version()), extensions(held))
                .answer();
        assertThat(response.code()).as(response.remark()).isZero();
        return Boolean.parseBoolean(response.extFields().get("changed"));
    }

    private Extensions extensions(Long held) {
        return new Extensions(ReadFreshness.LOCAL, null, epoch, null, held, null);
    }

    private List<String> topics() {
        return node.log.views().view().topicsOf(BROKER.identity().name()).names().stream()
                .map(TopicName::value)
                .toList();
    }
}
