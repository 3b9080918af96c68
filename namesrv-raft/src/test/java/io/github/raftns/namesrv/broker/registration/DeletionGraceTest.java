package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.DeleteTopicRequest;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a topic's deletion has a grace period of ten seconds, and that the broker is the authority after that. */
class DeletionGraceTest {
    private static final Duration ALMOST = Duration.ofMillis(9_999);
    private static final Duration REST = Duration.ofMillis(1);
    private static final Brokers BROKER = broker("b").with("kept", "deleted");
    private static final BrokerName B = BROKER.identity().name();

    private final TestNode node = new TestNode();

    @BeforeEach
    void deleteATopicThatTheBrokerStillHas() {
        node.register(BROKER);
        delete("deleted");
    }

    @Test
    void theSameTableBringsTheTopicBackAfterTenSecondsAndNoSooner() {
        node.time.advance(ALMOST);
        registers(BROKER, BROKER);
        assertThat(has("deleted")).isFalse();

        node.time.advance(REST);
        registers(BROKER);

        assertThat(has("deleted")).isTrue();
    }

    @Test
    void aLowerDataVersionBringsItBackOnceTheBrokerRepeatsIt() {
        node.time.advance(DeletionGrace.PERIOD);
        registers(BROKER.versioned(0));
        assertThat(has("deleted")).as("it may be a delayed table").isFalse();

        node.time.advance(Duration.ofSeconds(30));
        registers(BROKER.versioned(0));

        assertThat(has("deleted")).isTrue();
    }

    @Test
    void aReportOfThatTopicAloneBringsItBackAfterTheGracePeriod() {
        node.time.advance(DeletionGrace.PERIOD);

        registers(BROKER.with("deleted"));

        assertThat(has("deleted")).isTrue();
    }

    @Test
    void aNewerDataVersionBringsItBackAtOnce() {
        registers(BROKER.versioned(2));

        assertThat(has("deleted")).isTrue();
    }

    @Test
    void theGracePeriodIsCountedToTheArrivalOfAReportAndNotToItsApplication() {
        node.time.advance(ALMOST);
        node.workers.pause();
        RecordedCall underWay = node.register(BROKER.ha("elsewhere:10912"));
        node.time.advance(Duration.ofSeconds(2));

        node.workers.resume();

        assertThat(underWay.answer().code()).isZero();
        assertThat(has("deleted")).isFalse();
    }

    @Test
    void eachDeletionHasItsOwnGracePeriod() {
        node.time.advance(Duration.ofSeconds(5));
        delete("kept");
        node.time.advance(Duration.ofSeconds(5));
        registers(BROKER, BROKER);
        assertThat(has("deleted")).isTrue();
        assertThat(has("kept")).isFalse();

        node.time.advance(Duration.ofSeconds(5));
        registers(BROKER);

        assertThat(has("kept")).isTrue();
    }

    @Test
    void theVersionQueryIsAnsweredChangedUntilATableHasBroughtTheTopicBack() {
        node.time.advance(ALMOST);
        registers(BROKER);
        assertThat(isChanged(BROKER)).isTrue();
        node.time.advance(REST);
        assertThat(isChanged(BROKER)).isTrue();

        registers(BROKER);

        assertThat(isChanged(BROKER)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fresh", "fresh,other", "b"})
    void anUpdateOfOtherTopicsDoesNotCountAsThatTable(String topics) {
        node.time.advance(DeletionGrace.PERIOD);
        Brokers update = BROKER.versioned(2).with(topics.split(",", -1));

        registers(update);

        assertThat(isChanged(update)).isTrue();
    }

    @Test
    void aTopicThatTheBrokerHasDeletedTooLeavesNothingBehindAndCostsOneEntry() {
        Brokers without = BROKER.versioned(2).with("kept");
        registers(without);
        node.time.advance(DeletionGrace.PERIOD);
        int entries = node.log.entries().size();

        registers(without, without, without);

        assertThat(has("deleted")).isFalse();
        assertThat(view().group(B).tombstoneCount()).isZero();
        assertThat(node.log.entries()).hasSize(entries + 1);
        assertThat(isChanged(without)).isFalse();
    }

    @Test
    void aSlaveIsNeitherAskedForItsTableNorEndsTheDeletion() {
        Brokers slave = broker("b", 1).with("kept", "deleted");
        node.time.advance(DeletionGrace.PERIOD);

        registers(slave, slave);

        assertThat(has("deleted")).isFalse();
        assertThat(isChanged(slave)).isFalse();
        assertThat(isChanged(BROKER)).isTrue();
    }

    private void delete(String topic) {
        assertThat(node.ask(new DeleteTopicRequest(new TopicName(topic), null), new TestPeer(9))
                        .answer()
                        .code())
                .isZero();
    }

    private void registers(Brokers... all) {
        for (Brokers each : all) {
            assertThat(node.register(each).answer().code()).isZero();
        }
    }

    private boolean isChanged(Brokers broker) {
        Response answer = node.ask(new QueryDataVersionRequest(broker.identity(), broker.version()))
                .answer();
        return Boolean.parseBoolean(answer.extFields().get("changed"));
    }

    private boolean has(String topic) {
        return view().hasRoute(new TopicName(topic));
    }

    private RouteView view() {
        return node.log.views().view();
    }
}
