package io.github.raftns.client.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.call.Call;
import io.github.raftns.client.call.Reply;
import io.github.raftns.client.testing.Scene;
import io.github.raftns.client.testing.ScriptedNode;
import io.github.raftns.client.testing.Waits;
import io.github.raftns.rpc.message.RequestCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@SuppressWarnings("FutureReturnValueIgnored") // of calls that only make something happen
class AbandonmentTest {
    private final Scene scene = Scene.started();

    @Test
    void nodeThatLetsOneAttemptTimeOutIsMarkedDownAndDisconnected() {
        ScriptedNode home = scene.home();
        home.silent = true;
        scene.read();
        scene.advance(999);
        assertThat(scene.health(home)).isEqualTo(NodeHealth.HEALTHY);
        assertThat(scene.net.connections(home)).isEqualTo(1);
        scene.advance(1);
        assertThat(scene.health(home)).isEqualTo(NodeHealth.LEFT);
        assertThat(scene.net.connections(home)).isZero();

        int asked = home.requests.size();
        for (int i = 0; i < 100; i++) {
            assertThat(scene.home()).isNotSameAs(home);
            scene.advance(50);
        }
        assertThat(home.requests).hasSize(asked);
    }

    /** An upgrade stops the next node as soon as the last one is ready. */
    @Test
    void nodeThatCameBackIsFoundWhenTheNextOneGoes() {
        scene.first.refusing = true;
        scene.net.cut(scene.first);
        scene.advance(60_000);
        assertThat(scene.health(scene.first)).isEqualTo(NodeHealth.LEFT);
        ScriptedNode next = scene.home();
        scene.first.refusing = false;
        next.refusing = true;
        scene.net.cut(next);
        scene.read();
        scene.advance(200);

        assertThat(scene.health(scene.first)).isEqualTo(NodeHealth.HEALTHY);
    }

    @Test
    void shortPauseThatOnlyAHurriedCallerNoticesCostsNoConnection() {
        ScriptedNode home = scene.home();
        Call hurried = Call.read(RequestCode.LOOKUP_ROUTE, Freshness.seen(), Duration.ofMillis(300));
        home.silent = true;
        scene.calls.call(hurried);
        scene.advance(100);
        assertThat(scene.health(home)).isEqualTo(NodeHealth.SILENT);
        assertThat(scene.home()).isNotSameAs(home);
        assertThat(scene.net.connections(home)).isPositive();
        home.silent = false;
        scene.advance(500);
        assertThat(scene.health(home)).isEqualTo(NodeHealth.HEALTHY);
        assertThat(scene.events).noneMatch(event -> event.contains("LEFT"));

        ScriptedNode next = scene.home();
        next.silent = true;
        scene.calls.call(hurried);
        scene.advance(1_100);
        assertThat(scene.health(next)).isEqualTo(NodeHealth.LEFT);
    }

    @Test
    void probesOfADownNodeComeAtIntervalsThatGrowFromATenthOfASecondToFive() {
        ScriptedNode gone = scene.first;
        gone.refusing = true;
        scene.net.cut(gone);
        scene.write();
        int before = scene.net.dials.get();
        List<Integer> dials = new ArrayList<>();
        for (int second = 0; second < 60; second++) {
            scene.advance(1_000);
            dials.add(scene.net.dials.get() - before);
        }
        assertThat(dials.get(0)).isBetween(2, 4); // after 100, 200, 400 ms, give or take a quarter
        assertThat(dials.get(9)).isBetween(5, 8);
        assertThat(dials.get(59) - dials.get(9)).isBetween(8, 14);
    }

    @Test
    void firstAnswerRestoresTheNodeAtOnce() {
        ScriptedNode gone = scene.first;
        gone.silent = true;
        scene.write();
        scene.advance(1_000);
        assertThat(scene.health(gone)).isEqualTo(NodeHealth.LEFT);
        scene.advance(60_000);
        assertThat(scene.health(gone)).isEqualTo(NodeHealth.LEFT);
        gone.silent = false;
        scene.advance(7_500);
        assertThat(scene.health(gone)).isEqualTo(NodeHealth.HEALTHY);
        assertThat(scene.by(scene.write())).isSameAs(gone);
    }

    @Test
    void aHungNodeIsDetectedBeforeAnyCallUsesIt() {
        ScriptedNode idle = scene.others(scene.home()).get(0);
        idle.silent = true;
        scene.advance(20_000);
        assertThat(scene.health(idle)).isEqualTo(NodeHealth.LEFT);
    }

    @Test
    void connectionThatSwallowsEverythingCostsAHeadStart() {
        Scene cold = new Scene();
        cold.first.blackHole = true;
        cold.second.blackHole = true;
        cold.start(cold.first.address, cold.second.address, cold.third.address);
        CompletableFuture<Reply> read = cold.read();
        cold.advance(50);
        assertThat(cold.by(read)).isSameAs(cold.third);
    }

    @Test
    void refusedConnectionsCostNothing() {
        Scene cold = new Scene();
        cold.first.refusing = true;
        cold.second.refusing = true;
        cold.start(cold.first.address, cold.second.address, cold.third.address);
        assertThat(cold.by(cold.read())).isSameAs(cold.third);
    }

    /** As after a pause of the network: all answers are late at once. */
    @Test
    void noNodeIsMarkedDownWhileAllAreSilent() {
        scene.home();
        scene.advance(1);
        scene.nodes.forEach(node -> node.silent = true);
        for (int i = 0; i < 10; i++) {
            scene.read();
            scene.write();
            scene.advance(1_000);
        }
        assertThat(scene.events).noneMatch(event -> event.contains("LEFT"));
        assertThat(scene.nodes)
                .allSatisfy(node -> assertThat(scene.net.connections(node)).isPositive());
        scene.nodes.forEach(node -> node.silent = false);
        assertThat(scene.read()).as("nobody has to wait for a probe").isCompleted();
    }

    @Test
    void onlyNodeIsConnectedToAnewAtOnce() {
        Scene alone = new Scene();
        ScriptedNode.cluster(alone.first);
        alone.start(alone.first.address);
        alone.first.silent = true;
        CompletableFuture<Reply> read = alone.read();
        alone.first.silent = false;
        alone.net.cut(alone.first);
        alone.advance(5);
        assertThat(alone.by(read)).isSameAs(alone.first);
        assertThat(alone.health(alone.first)).isEqualTo(NodeHealth.HEALTHY);
    }

    /** As by a network that drops what it does not know any more. */
    @Test
    void silentNodeIsReachedByANewConnectionWhenTheOldOneIsHalfOpen() {
        Scene alone = new Scene();
        ScriptedNode.cluster(alone.first);
        alone.start(alone.first.address);
        alone.net.forgetConnections(alone.first);
        CompletableFuture<Reply> read = alone.read();
        alone.advance(2_900);
        assertThat(alone.by(read)).isSameAs(alone.first);
        assertThat(alone.net.connections(alone.first)).isEqualTo(1);
    }

    /** Every answer is there, and this process has no turn to read it. */
    @Test
    void pauseOfThisProcessIsNotHeldAgainstTheNodes() {
        scene.home();
        scene.nodes.forEach(node -> node.delay = Duration.ofMillis(1_200));
        CompletableFuture<Reply> read = scene.read();
        CompletableFuture<Reply> write = scene.write();
        int events = scene.events.size();
        scene.time.freeze(Duration.ofMillis(1_500));
        assertThat(scene.events).hasSize(events);
        scene.advance(1_300);
        assertThat(read).isCompleted();
        assertThat(write).isNotCompletedExceptionally();
    }

    /** Everybody was asked, in vain; then one of them is started anew. */
    @Test
    void callGoesRoundAgainUntilItsDeadline() {
        ScriptedNode home = scene.home();
        scene.advance(1);
        scene.nodes.forEach(node -> node.silent = true);
        CompletableFuture<Reply> read = scene.read();
        scene.advance(2_400);
        assertThat(scene.nodes)
                .allSatisfy(node -> assertThat(node.ignored.get()).isPositive());
        assertThat(read).isNotDone();
        home.silent = false;
        scene.net.cut(home);
        scene.advance(500);
        assertThat(scene.by(read)).isSameAs(home);
    }

    @Test
    void onlyNodeLeftGetsAllTheTimeThereIs() {
        Scene alone = new Scene();
        ScriptedNode.cluster(alone.first);
        alone.start(alone.first.address);
        alone.first.delay = java.time.Duration.ofMillis(2_500);
        CompletableFuture<Reply> read = alone.read();
        alone.advance(2_500);
        assertThat(alone.by(read)).isSameAs(alone.first);
    }

    @Test
    void whenNobodyAnswersCallsWaitAndGoOnWithTheFirstNodeThatIsBack() {
        scene.nodes.forEach(node -> {
            node.refusing = true;
            scene.net.cut(node);
        });
        scene.read();
        scene.advance(60_000);
        CompletableFuture<Reply> read = scene.read();
        scene.advance(500);
        assertThat(read).isNotDone();
        scene.third.refusing = false;
        scene.advance(1_300);
        assertThat(scene.by(read)).isSameAs(scene.third);
    }

    /** They find nobody again, and must not be woken for that. */
    @Test
    @Timeout(Waits.LIMIT_SECONDS)
    void eachWakeUpRetriesEveryWaitingCallOnce() {
        scene.nodes.forEach(node -> {
            node.refusing = true;
            scene.net.cut(node);
        });
        List<CompletableFuture<Reply>> waiting = new ArrayList<>();
        for (int i = 0; i < Scene.CALLS_MAX; i++) {
            waiting.add(scene.read());
        }
        for (int i = 0; i < 10; i++) {
            int timers = scene.time.pending();
            scene.calls.wakeWaiting();
            // A call that is woken finds no node, and sets one timer for its next attempt.
            assertThat(scene.time.pending() - timers).as("calls woken").isEqualTo(waiting.size());
        }
        scene.advance(1_200);
        scene.third.refusing = false;
        scene.advance(1_700);
        assertThat(waiting).allSatisfy(read -> assertThat(scene.by(read)).isSameAs(scene.third));
    }

    @Test
    void readsCutOffWithTheirConnectionGoOnElsewhereAtOnce() {
        ScriptedNode home = scene.home();
        home.silent = true;
        CompletableFuture<Reply> read = scene.read();
        scene.net.cut(home);
        assertThat(scene.by(read)).isNotSameAs(home);
    }

    @Test
    void nodesThatWereAwayGetTheirShareOfReadsAgain() {
        ScriptedNode home = scene.home();
        for (int i = 0; i < 100; i++) {
            scene.advance(600_000);
            scene.read();
        }
        assertThat(home.requests.size()).isLessThan(70);
        assertThat(scene.nodes)
                .allSatisfy(node -> assertThat(node.requests.size()).isGreaterThan(10));
    }

    @Test
    void listenersReceiveHealthChangesWithTheirReasons() {
        ScriptedNode home = scene.home();
        home.silent = true;
        scene.read();
        scene.advance(1_000);
        home.silent = false;
        scene.advance(200);
        assertThat(scene.events)
                .contains("leader 1 in term 3")
                .contains(home.address.host() + " HEALTHY > LEFT: no answer within 1000 ms")
                .contains(home.address.host() + " LEFT > HEALTHY: it answers and has a leader");
    }
}
