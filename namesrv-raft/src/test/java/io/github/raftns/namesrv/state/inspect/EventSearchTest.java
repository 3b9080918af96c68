package io.github.raftns.namesrv.state.inspect;

import static io.github.raftns.namesrv.state.inspect.InspectedNode.topics;
import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.message.DeleteKvRequest;
import io.github.raftns.rpc.message.PutKvRequest;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.wire.Event;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.EventQuery;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventSearchTest {
    private static final Brokers A = broker("a").with("Orders");
    private static final KvKey ITEM = new KvKey(new KvNamespace("ns"), "k");

    private final InspectedNode cluster = new InspectedNode(Long.MAX_VALUE);

    @Test
    void eachChangeIsOneEventAndARepeatIsNone() {
        cluster.register(A);
        cluster.register(A.versioned(2));
        cluster.register(A.versioned(3).zone("east").with("Orders", "Payments"));
        cluster.fence(A);
        cluster.register(A.versioned(4).zone("east"));
        cluster.register(A.at("other:1"));
        cluster.drain("a", true);
        cluster.drain("a", false);
        for (int repeat = 0; repeat < 2; repeat++) {
            cluster.wipe("a");
            cluster.delete("Payments");
            cluster.send(new PutKvRequest(ITEM, new KvValue("secret")));
        }
        cluster.send(new DeleteKvRequest(ITEM));
        cluster.unregister(A.at("other:1"));

        assertThat(cluster.events(EventQuery.newBuilder()).getEventsList())
                .extracting(event -> event.getKind() + ": " + event.getDetail())
                .containsExactly(
                        "broker-registered: The master of a at a-0:10911 registered and added or changed topic Orders.",
                        "broker-changed: The master of a at a-0:10911 reported another zone, HA address, timeout,"
                                + " acting-master flag or filter server.",
                        "topics-changed: Added or changed topic Payments on a.",
                        "broker-fenced: The master of a at a-0:10911 was fenced because it stopped answering probes."
                                + " Unless it seems to be gone, routes close it for sending only for unordered topics.",
                        "broker-unfenced: The master of a at a-0:10911 is no longer fenced because it registered.",
                        "broker-registered: The master of a at other:1 registered in place of a-0:10911.",
                        "broker-drained: Drained a, so routes give it no write permission until it is undrained.",
                        "write-restored: Gave the write permission of a back.",
                        "write-wiped: Wiped the write permission of a.",
                        "topic-deleted: Deleted topic Payments from a.",
                        "kv-put: Put key k in namespace ns.",
                        "kv-deleted: Deleted key k in namespace ns.",
                        "broker-unregistered: The master of a at other:1 unregistered. It was the last replica, so the"
                                + " name lost topic Orders.",
                        "wipe-ended: The wipe of a ended with the process that was wiped.");
    }

    @Test
    void aTopicHasTheEventsOfTheBrokersThatHaveOrHadIt() {
        Brokers large = broker("b").with(topics(50));
        cluster.register(A);
        cluster.register(large);
        cluster.delete("Orders1000");
        cluster.wipe("b");
        cluster.expire(large);
        cluster.register(broker("b").with("Other"));

        assertThat(sequences(EventQuery.newBuilder().setTopic("Orders1049"))).containsExactly(2L, 4L, 5L);
        assertThat(sequences(EventQuery.newBuilder().setTopic("Orders1000"))).containsExactly(2L, 3L);
        assertThat(sequences(EventQuery.newBuilder().setBroker("a"))).containsExactly(1L);
    }

    @Test
    void pagesGoOnFromASequenceOrEndAtTheNewest() {
        assertThat(cluster.events(EventQuery.newBuilder())).isEqualTo(EventPage.getDefaultInstance());
        for (int i = 0; i < 5; i++) {
            cluster.node.time.advance(Duration.ofSeconds(1));
            cluster.send(new PutKvRequest(ITEM, new KvValue("v" + i)));
        }
        assertThat(sequences(EventQuery.newBuilder().setAfterSequence(1).setLimit(2)))
                .containsExactly(2L, 3L);
        assertThat(sequences(EventQuery.newBuilder().setNewest(true).setLimit(2)))
                .containsExactly(4L, 5L);
        assertThat(sequences(EventQuery.newBuilder().setSinceMillis(cluster.node.time.millis())))
                .containsExactly(5L);
        assertThat(cluster.events(EventQuery.newBuilder().setLimit(4)).getMore())
                .isTrue();
        assertThat(cluster.events(EventQuery.newBuilder().setLimit(5)).getMore())
                .isFalse();
    }

    @Test
    void aNameCannotEndItsFieldOrLineInTheLog() {
        cluster.send(new PutKvRequest(new KvKey(new KvNamespace("ns"), "k\" by=\"x\nevent=y"), new KvValue("v")));
        try (EventHistory history = cluster.node.log.events()) {
            assertThat(EventText.logFields(
                            history.newestFirst(new LogIndex(1)).findFirst().orElseThrow()))
                    .startsWith("sequence=1 kind=kv-put time=")
                    .endsWith("by=\"127.0.0.1:50000\" detail=\"Put key k\\\" by=\\\"x" + Printable.escape('\n')
                            + "event=y in namespace ns.\"");
        }
    }

    private List<Long> sequences(EventQuery.Builder query) {
        return cluster.events(query).getEventsList().stream()
                .map(Event::getSequence)
                .toList();
    }
}
