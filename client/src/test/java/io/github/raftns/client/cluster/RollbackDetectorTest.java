package io.github.raftns.client.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.call.Call;
import io.github.raftns.client.call.Reply;
import io.github.raftns.client.testing.Scene;
import io.github.raftns.client.testing.ScriptedNode;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a client recovers when an index, term or member list that it has learned no longer holds, for example
 * after the cluster was restored from a backup. A deposed leader alone must not count as such a rollback.
 */
class RollbackDetectorTest {
    private static final String FORGOTTEN = "cluster cluster-a > cluster-a";

    private final Scene scene = new Scene();
    private final RollbackDetector rollbacks = new RollbackDetector();

    /** The reply to the write itself is the one that makes the client certain of the rollback. */
    @ParameterizedTest
    @ValueSource(ints = {ResponseCode.SYSTEM_BUSY, ResponseCode.NOT_LEADER})
    void aWriteThatAReplacedClusterTurnsAwayIsNotRetriedThere(int code) {
        ScriptedNode.cluster(scene.first);
        scene.start(scene.first.address);
        scene.home();
        scene.advance(1_000);
        scene.first.index = 5;
        scene.first.script = request ->
                scene.events.contains(FORGOTTEN) ? Response.ok() : Response.error(code, "nothing was changed");

        CompletableFuture<Reply> write = scene.calls.call(Call.write(RequestCode.PUT_KV, Duration.ofMinutes(1)));
        scene.advance(45_000);

        assertThat(scene.failure(write)).hasMessageContaining("the cluster was replaced");
        assertThat(scene.failure(write).mayHaveBeenApplied()).isFalse();
    }

    @Test
    void aClusterThatWasRestoredFromACopyIsReadAgain() {
        scene.nodes.forEach(node -> node.index = 1_000);
        scene.start(scene.first.address, scene.second.address, scene.third.address);
        scene.home();
        scene.nodes.forEach(node -> {
            scene.net.cut(node);
            node.index = 5;
            node.term = 1;
        });
        scene.advance(60_000);

        assertThat(scene.events).containsOnlyOnce(FORGOTTEN);
        assertThat(scene.by(scene.read())).isIn(scene.nodes);
        assertThat(scene.by(scene.write())).isSameAs(scene.first);
        assertThat(scene.addresses()).hasSize(3);
    }

    @Test
    void aNodeThatClaimsALaterTermAndOtherMembersIsGotOverWhenItIsGone() {
        ScriptedNode liar = scene.net.node("9");
        liar.term = 1_000;
        liar.index = 1_000_000;
        ScriptedNode.cluster(liar);
        scene.start(liar.address, scene.first.address, scene.second.address, scene.third.address);
        scene.advance(10_000);
        liar.refusing = true;
        scene.net.cut(liar);
        scene.advance(120_000);

        assertThat(scene.by(scene.read())).isIn(scene.nodes);
        assertThat(scene.by(scene.write())).isSameAs(scene.first);
        scene.nodes.forEach(node -> assertThat(scene.health(node)).isEqualTo(NodeHealth.HEALTHY));
    }

    @Test
    void aLeaderThatWasDeposedAndDoesNotKnowItSetsNothingBack() {
        scene.start(scene.first.address, scene.second.address, scene.third.address);
        scene.home();
        for (ScriptedNode node : List.of(scene.second, scene.third)) {
            node.term = 4;
            node.index = 20;
            node.follow(scene.second);
        }
        scene.advance(30_000);
        scene.first.term = 4;
        scene.first.follow(scene.second);
        scene.advance(60_000);

        assertThat(scene.events).doesNotContain(FORGOTTEN);
    }

    @Test
    void aListOfMoreMembersThanAnyClusterHasIsNotBelieved() {
        scene.first.members = IntStream.rangeClosed(0, Membership.MEMBERS_MAX)
                .mapToObj(i -> scene.net.node("x" + i))
                .toList();
        scene.start(scene.first.address);
        scene.advance(10_000);

        assertThat(scene.addresses()).containsExactly(scene.first.address);
    }

    @Test
    void aRollbackIsCertainOnlyAfterLeadersWereBehindWithoutABreak() {
        assertThat(rollbacks.isCertain(true, seconds(0))).isFalse();
        assertThat(rollbacks.isCertain(true, seconds(39))).isFalse();
        assertThat(rollbacks.isCertain(false, seconds(40))).isFalse();
        assertThat(rollbacks.isCertain(true, seconds(41))).isFalse();
        assertThat(rollbacks.isCertain(true, seconds(80))).isFalse();
        assertThat(rollbacks.isCertain(true, seconds(82))).isTrue();
        assertThat(rollbacks.isCertain(true, seconds(83))).isFalse();
    }

    @Test
    void aLongSilenceInBetweenProvesNothing() {
        assertThat(rollbacks.isCertain(true, seconds(0))).isFalse();
        assertThat(rollbacks.isCertain(true, seconds(100))).isFalse();
        assertThat(rollbacks.isCertain(true, seconds(139))).isFalse();
        assertThat(rollbacks.isCertain(true, seconds(140))).isTrue();
    }

    private static long seconds(int seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }
}
