package io.github.raftns.namesrv.server.handler;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.namesrv.request.ReplyHistory;
import io.github.raftns.namesrv.request.health.PauseDetector;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedActivity;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.ClusterInfoRequest;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.server.Ending;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests what liveness learns about connections: their registrations, and whether a close suggests a failure. */
class ClosedConnectionsTest {
    private static final BrokerKey B = broker("b").identity().key();
    private static final Ending BY_PEER = new Ending(true);

    private final TestNode node = new TestNode();
    private final TestPeer peer = new TestPeer(7);

    @Test
    void aRegistrationAndItsRenewalOpenTheConnectionOnce() {
        register();
        register();

        assertThat(node.activity.opened).containsExactly(new RecordedActivity.Opened(B, new Epoch(1), 7));
    }

    @Test
    void aRegistrationMadeAnewOpensItAnew() {
        register();
        node.log.append(new UnregisterBroker(broker("b").identity(), new Epoch(1)));
        register();

        assertThat(node.activity.opened).hasSize(2).last().isEqualTo(new RecordedActivity.Opened(B, new Epoch(3), 7));
    }

    @Test
    void aCloseBegunByThePeerCounts() {
        register();

        assertThat(countsWhenEnded(BY_PEER)).isTrue();
    }

    @Test
    void aCloseBegunHereDoesNot() {
        register();

        assertThat(countsWhenEnded(new Ending(false))).isFalse();
    }

    @Test
    void aCloseWithARequestUnansweredForTooLongDoesNotAndWithOneThatHasJustComeItDoes() {
        register();
        advance(Duration.ZERO);
        node.workers.pause();
        node.ask(TestNode.request(broker("b").with("t"), 0), peer);
        advance(ReplyHistory.LATE);
        assertThat(countsWhenEnded(BY_PEER)).isTrue();

        advance(Duration.ofMillis(1));
        assertThat(countsWhenEnded(BY_PEER)).isFalse();
    }

    @Test
    void afterARefusalItDoes() {
        register();
        node.ask(TestNode.request(broker("b"), "nonsense", 0), peer);

        assertThat(countsWhenEnded(BY_PEER)).isTrue();
    }

    @Test
    void afterAShedRequestItDoesNotForAWhile() {
        register();
        node.workers.full(true);
        node.ask(TestNode.request(broker("b").with("t"), 0), peer);
        advance(ReplyHistory.MEMORY);
        assertThat(countsWhenEnded(BY_PEER)).isFalse();

        advance(Duration.ofMillis(1));
        assertThat(countsWhenEnded(BY_PEER)).isTrue();
    }

    @Test
    void afterALateAnswerItDoesNotAndAfterOneInTimeItDoes() {
        register();
        advance(Duration.ZERO);
        node.workers.pause();
        node.ask(TestNode.request(broker("b").with("t"), 0), peer);
        advance(ReplyHistory.LATE);
        node.workers.resume();
        assertThat(countsWhenEnded(BY_PEER)).isTrue();

        node.workers.pause();
        node.ask(TestNode.request(broker("b").with("t", "u"), 0), peer);
        advance(ReplyHistory.LATE.plusMillis(1));
        node.workers.resume();
        assertThat(countsWhenEnded(BY_PEER)).isFalse();
    }

    @Test
    void onANodeThatHasNoLeaderContactItDoesNot() {
        register();
        node.leaderAgeMillis = 10_001;
        assertThat(countsWhenEnded(BY_PEER)).isFalse();

        node.leaderAgeMillis = 10_000;
        assertThat(countsWhenEnded(BY_PEER)).isTrue();
    }

    @Test
    void onANodeThatWasPausedItDoesNotWhetherThePauseDetectorHasNoticedOrNot() {
        register();
        node.time.every(PauseDetector.TICK, node.pauseDetector::tick);
        node.time.advance(PauseDetector.TICK);
        node.time.freeze(Duration.ofSeconds(30));
        assertThat(countsWhenEnded(BY_PEER))
                .as("the pause detector has noticed")
                .isFalse();

        node.time.advance(Duration.ofSeconds(5));
        assertThat(countsWhenEnded(BY_PEER)).isFalse();
        node.time.advance(Duration.ofSeconds(2));
        assertThat(countsWhenEnded(BY_PEER)).isTrue();
    }

    /** The last request and the close are read in one loop iteration, so the reply only seems to have been prompt. */
    @Test
    void onAnEventLoopThatKeptItWaitingItDoesNot() {
        register();
        node.eventLoopLag.sample();
        node.loop.pause();
        node.eventLoopLag.sample();
        advance(ReplyHistory.LATE);
        assertThat(countsWhenEnded(BY_PEER)).isTrue();
        advance(Duration.ofMillis(1));
        assertThat(countsWhenEnded(BY_PEER)).as("while it is behind").isFalse();

        node.loop.resume();
        node.eventLoopLag.sample();
        advance(ReplyHistory.MEMORY.minusMillis(1));
        assertThat(countsWhenEnded(BY_PEER)).as("soon after").isFalse();
        advance(Duration.ofMillis(1));
        assertThat(countsWhenEnded(BY_PEER)).isTrue();
    }

    @Test
    void thePauseDetectorNeedNotHaveNoticedAPauseYet() {
        register();
        node.pauseDetector.tick();
        node.time.advance(Duration.ofMillis(2_501)); // without a tick of the pause detector

        assertThat(countsWhenEnded(BY_PEER)).isFalse();
    }

    @Test
    void anAcknowledgementThatComesAfterTheCloseIsFollowedByIt() {
        node.log.pause();
        node.ask(TestNode.request(broker("b"), 0), peer);
        node.router.closed(peer, BY_PEER);

        node.log.resume();

        assertThat(node.log.entries()).hasSize(1);
        assertThat(node.activity.opened).containsExactly(new RecordedActivity.Opened(B, new Epoch(1), 7));
        assertThat(node.activity.closed)
                .containsExactly(
                        new RecordedActivity.Closed(7, CloseKind.COUNTED),
                        new RecordedActivity.Closed(7, CloseKind.COUNTED));
    }

    @Test
    void theCloseOfAClientIsNothingToLiveness() {
        node.ask(new ClusterInfoRequest(), peer);
        node.router.closed(peer, BY_PEER);

        assertThat(node.activity.closed).isEmpty();
    }

    @Test
    void theConnectionOfAFailedRegistrationIsNotReportedToLiveness() {
        node.leadership.publish(Nodes.noLeader(1));
        node.ask(TestNode.request(broker("b"), 0), peer);

        node.router.closed(peer, BY_PEER);
        assertThat(node.activity.opened).isEmpty();
    }

    /** Advances time without a pause being detected. */
    private void advance(Duration time) {
        for (Duration left = time; left.compareTo(Duration.ZERO) > 0; left = left.minus(PauseDetector.TICK)) {
            node.time.advance(left.compareTo(PauseDetector.TICK) < 0 ? left : PauseDetector.TICK);
            node.pauseDetector.tick();
        }
        node.pauseDetector.tick();
    }

    private void register() {
        assertThat(node.ask(TestNode.request(broker("b"), 0), peer).answer().code())
                .isZero();
    }

    private boolean countsWhenEnded(Ending ending) {
        node.router.closed(peer, ending);
        RecordedActivity.Closed told = node.activity.closed.get(node.activity.closed.size() - 1);
        assertThat(told.connection()).isEqualTo(7);
        return told.kind() == CloseKind.COUNTED;
    }
}
