package io.github.raftns.client.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.testing.Scene;
import io.github.raftns.client.testing.ScriptedNode;
import io.github.raftns.client.testing.ScriptedRoutes;
import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * 500 lookups a second while the node that answers them is hurt, in time that the test moves: so what is measured is what
 * the client's rules cost, and not its machine. The cluster changes all the time, and followers hear of a change when the
 * next one comes.
 */
class LookupsUnderFaultsTest {
    private static final Duration PACE = Duration.ofMillis(2);
    private static final int LOOKUPS_BETWEEN_CHANGES = 10;
    private static final Duration P999_MAX = Duration.ofMillis(150);
    private static final TopicName TOPIC = new TopicName("T");

    private final Scene scene = Scene.started();
    private final Routes routes = new Routes(scene.calls, scene.time, 1 << 20);
    private final List<Duration> took = new ArrayList<>();
    private int asked;
    private int failed;
    private ScriptedNode leader = scene.first;

    LookupsUnderFaultsTest() {
        ScriptedRoutes script = new ScriptedRoutes();
        script.brokers.put(TOPIC.value(), "broker-a");
        for (ScriptedNode node : scene.nodes) {
            node.script = script;
            node.delay = Duration.ofMillis(1);
        }
        goOn(2_000);
    }

    @Test
    void leaderThatHangs() {
        ScriptedNode victim = home();
        lead(victim);
        goOn(1_000);
        victim.silent = true;
        elect(victim);
        goOn(8_500);
        recover(victim);
        holds();
    }

    @Test
    void followerThatHangs() {
        ScriptedNode victim = home();
        lead(scene.others(victim).get(0));
        goOn(1_000);
        victim.silent = true;
        goOn(10_000);
        recover(victim);
        holds();
    }

    @Test
    void leaderThatIsKilledAndStartedAgain() {
        ScriptedNode victim = home();
        lead(victim);
        goOn(1_000);
        kill(victim);
        elect(victim);
        goOn(1_500);
        recover(victim);
        holds();
    }

    @Test
    void nodeWhosePacketsAreDropped() {
        ScriptedNode victim = home();
        lead(victim);
        goOn(1_000);
        victim.silent = true;
        victim.blackHole = true;
        elect(victim);
        goOn(8_500);
        recover(victim);
        holds();
    }

    @Test
    void nodeThatIsHalfASecondLate() {
        ScriptedNode victim = home();
        victim.delay = Duration.ofMillis(500);
        goOn(10_000);
        recover(victim);
        holds();
    }

    @Test
    void allNodesAreStartedAnewOneAfterTheOther() {
        for (ScriptedNode victim : scene.nodes) {
            kill(victim);
            if (victim == leader) {
                elect(victim);
            }
            goOn(1_500);
            recover(victim);
        }
        holds();
    }

    private void holds() {
        assertThat(failed).as("failed of " + asked).isZero();
        assertThat(took).hasSize(asked);
        took.sort(Comparator.naturalOrder());
        assertThat(took.get(took.size() * 999 / 1_000)).isLessThan(P999_MAX);
    }

    // --- what happens

    private void goOn(int millis) {
        for (int i = 0; i < millis / PACE.toMillis(); i++) {
            if (asked % LOOKUPS_BETWEEN_CHANGES == 0 && !leader.silent && !leader.refusing) {
                scene.others(leader).stream().filter(node -> !node.silent).forEach(node -> node.index = leader.index);
                long next = leader.index + 1;
                leader.index = next;
            }
            ask();
            scene.time.advance(PACE);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // each outcome is noted
    private void ask() {
        long begun = scene.time.nanoTime();
        asked++;
        routes.lookUp(TOPIC, Freshness.seen(), Scene.TIMEOUT)
                .whenComplete((answer, fault) -> note(answer, fault, scene.time.nanoTime() - begun));
    }

    private void note(Answer<Optional<Route>> answer, Throwable fault, long nanos) {
        if (fault != null || answer.isKept() || answer.value().isEmpty()) {
            failed++;
        }
        took.add(Duration.ofNanos(nanos));
    }

    private ScriptedNode home() {
        scene.nodes.forEach(node -> node.requests.clear());
        goOn(10);
        return scene.nodes.stream()
                .max(Comparator.comparingInt(node -> node.requests.size()))
                .orElseThrow();
    }

    /** For a second nobody notices, and then nobody leads for half of one. */
    private void elect(ScriptedNode lost) {
        goOn(1_000);
        scene.others(lost).forEach(ScriptedNode::loseLeader);
        goOn(500);
        lead(scene.others(lost).get(0));
    }

    private void lead(ScriptedNode next) {
        long term = leader.term + 1;
        next.index = Math.max(next.index, leader.index) + 1;
        leader = next;
        for (ScriptedNode node : scene.nodes) {
            if (!node.silent && !node.refusing) {
                node.term = term;
                node.follow(next);
            }
        }
    }

    private void kill(ScriptedNode victim) {
        victim.refusing = true;
        scene.net.cut(victim);
    }

    private void recover(ScriptedNode victim) {
        victim.silent = false;
        victim.blackHole = false;
        victim.refusing = false;
        victim.delay = Duration.ofMillis(1);
        victim.term = leader.term;
        victim.follow(leader);
        goOn(1_000);
        scene.advance(3_000); // the last ones end
    }
}
