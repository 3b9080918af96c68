package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Ending;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a topic goes when three tables of its master have omitted it, and not before. */
class SurplusTopicsTest {
    private static final Brokers OLD = broker("b").versioned(1).with("b", "kept", "gone");
    private static final Brokers NEW = broker("b").versioned(2).with("b", "kept");

    private final TestNode node = new TestNode();
    private final RegisteringNode server = new RegisteringNode(node);

    @BeforeEach
    void register() {
        server.register(OLD);
    }

    @Test
    void theThirdTableRemovesWhatAllOmittedAndLaterOnesAreNotParsed() {
        server.register(NEW, NEW);
        assertThat(server.topics()).contains("gone");
        server.register(NEW);
        assertThat(server.topics()).containsExactly("b", "kept");

        int entries = node.log.entries().size();
        server.register(NEW);
        node.workers.full(true);
        server.register(NEW, NEW);
        assertThat(node.log.entries()).hasSize(entries);
    }

    @Test
    void noTombstoneIsLeftSoAReportBringsItBack() {
        server.register(NEW, NEW, NEW, NEW.with("gone"));
        assertThat(server.topics()).contains("gone");
    }

    @Test
    void aTableThatChangesEveryTimeStillRemovesWhatItLacks() {
        server.register(
                NEW, NEW.versioned(3).with("b", "kept", "x"), NEW.versioned(4).with("b", "kept", "x", "y"));
        assertThat(server.topics()).containsExactly("b", "kept", "x", "y");
    }

    @Test
    void aBrokerWithoutATopicOfItsNameIsRecognisedByASystemTopic() {
        Brokers unnamed = NEW.with("SELF_TEST_TOPIC", "kept");
        server.register(unnamed, unnamed, unnamed);
        assertThat(server.topics()).containsExactly("SELF_TEST_TOPIC", "kept");
    }

    @Test
    void updatesAndTheTablesOfASlaveRemoveNothing() {
        for (Brokers report :
                List.of(NEW.with("b"), NEW.with("kept", "other"), broker("b", 1).with("b", "kept"))) {
            server.register(report, report, report, report);
        }
        assertThat(server.topics()).containsExactly("b", "gone", "kept", "other");
    }

    @Test
    void ownTopicsAtTheEndOfOnePassAndTheStartOfTheNextRemoveNothingThatTheBrokerHolds() {
        Brokers own = NEW.with("SELF_TEST_TOPIC", "x");
        Brokers named = NEW.with("b", "y");
        Brokers rest = NEW.with("kept", "z");
        for (Brokers chunk : List.of(rest, named, own, own, named, rest, rest, named, own, own)) {
            server.register(chunk);
            assertThat(server.topics()).contains("kept");
        }
        assertThat(server.topics()).hasSize(6).doesNotContain("gone");
    }

    @Test
    void aFailedOrUnreadableReportStartsTheCountAgain() {
        server.register(NEW, NEW);
        server.registerInVain(NEW.with("gone", "other"));
        server.register(NEW, NEW);
        node.ask(TestNode.request(NEW, "{broken", 0));
        server.register(NEW, NEW);
        assertThat(server.topics()).contains("gone");

        server.register(NEW);
        assertThat(server.topics()).doesNotContain("gone");
    }

    @Test
    void tablesOnDifferentConnectionsDoNotAddUp() {
        for (int connection = 2; connection < 5; connection++) {
            server.register(new TestPeer(connection), NEW, NEW);
        }
        assertThat(server.topics()).contains("gone");
    }

    @Test
    void aTableWhoseConnectionHasClosedRemovesNothing() {
        server.register(NEW, NEW);
        node.workers.pause();
        node.register(NEW);
        node.router.closed(node.peer, new Ending(false));
        node.workers.resume();
        assertThat(server.topics()).contains("gone");
    }

    @Test
    void anOlderTableRemovesNothingButKeepsTheCount() {
        server.register(NEW, NEW);
        server.register(new TestPeer(2), NEW.versioned(3));
        server.register(NEW);
        assertThat(server.topics()).contains("gone");

        server.register(NEW.versioned(3));
        assertThat(server.topics()).doesNotContain("gone");
    }

    @Test
    void delayedTablesDoNotCountAgainstATopicThatWasCreatedAfterThem() {
        Brokers firstChunk = NEW.versioned(3);
        server.register(new TestPeer(2), firstChunk, firstChunk.with("created", "other"));

        server.register(NEW, NEW, firstChunk);

        assertThat(server.topics()).contains("created");
    }

    @Test
    void tablesFromBeforeADeletionDoNotCountAgainstTheTopicOnceItIsCreatedAgain() {
        server.register(NEW);
        node.log.append(new DeleteTopic(new TopicName("gone"), null));
        server.register(NEW);
        Brokers firstChunk = NEW.versioned(3);
        server.register(new TestPeer(2), firstChunk, firstChunk.with("gone", "other"));
        assertThat(server.topics()).contains("gone");

        server.register(firstChunk);

        assertThat(server.topics()).contains("gone");
    }

    @Test
    void aTableFromBetweenTwoDeletionsBringsATopicBackOnlyUntilTheNextTables() {
        node.log.append(new DeleteTopic(new TopicName("gone"), null));
        node.log.append(new DeleteTopic(new TopicName("kept"), null));
        server.register(NEW);
        assertThat(server.topics()).contains("kept");

        Brokers now = NEW.versioned(3).with("b", "c1");
        server.register(now, now, now);
        assertThat(server.topics()).containsExactly("b", "c1");
    }

    @Test
    void aRemovalThatLosesARaceIsRepeatedAfterTheNextTable() {
        server.register(NEW, NEW);
        node.log.goesBeforeNext(new ChangePermission(RegisteringNode.B, false, 0));
        server.register(NEW);
        assertThat(server.topics()).contains("gone");

        server.register(NEW);
        assertThat(server.topics()).doesNotContain("gone");
    }

    @Test
    void aTopicThatAnotherNodeHasRemovedCostsNoEntry() {
        server.register(NEW, NEW);
        server.register(new TestPeer(2), NEW, NEW, NEW);
        int entries = node.log.entries().size();

        server.register(NEW);
        assertThat(node.log.entries()).hasSize(entries);
    }

    @Test
    void moreTopicsThanFitOneEntryGoWithTheSameTable() {
        server.register(OLD.with(IntStream.rangeClosed(0, TopicRemover.DROP_MAX)
                .mapToObj(i -> "t" + i)
                .toArray(String[]::new)));
        server.register(NEW, NEW, NEW);
        assertThat(server.topics()).containsExactly("b", "kept");
    }

    @Test
    void aNativeBrokerKeepsWhatItOmits() {
        for (int table = 0; table < 4; table++) {
            assertThat(node.askExtended(TestNode.request(NEW, 0)).answer().code())
                    .isZero();
        }
        assertThat(server.topics()).contains("gone");
    }

    @Test
    void aNodeWithoutMemoryAnswersTheRepeatAndRemovesLater() {
        RegisteringNode small = new RegisteringNode(new TestNode(new AdmissionLimits(1, 1 << 20, 1, 1, 1, 1)));
        small.register(OLD, NEW, NEW);
        small.node.workers.pause();
        small.node.register(broker("other")); // takes the only permit
        small.register(NEW);
        assertThat(small.topics()).contains("gone");

        small.node.workers.resume();
        small.register(NEW, NEW, NEW);
        assertThat(small.topics()).doesNotContain("gone");
    }
}
