package io.github.raftns.namesrv.replication.lifecycle;

import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.follower;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.leader;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.lifecycle.NodeLifecycle.NodeHost;
import io.github.raftns.namesrv.state.cluster.Bootstrap;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.testing.ManualTime;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Counts the rounds of the real lifecycle of node 1, which leads two scripted followers. */
class IdleRoundsTest {
    private static final Duration NINE_SECONDS = Duration.ofSeconds(9);
    private static final Duration IDLE_INTERVAL = Duration.ofMillis(1_500);
    private static final int IDLE_ROUNDS = 6;
    private static final int ALL_ROUNDS = 18;

    private final ManualTime time = new ManualTime();
    private final ReportBuilder self = leader(1);
    private final Map<HostPort, ReportBuilder> others =
            new HashMap<>(Map.of(member(2).raft(), follower(2), member(3).raft(), follower(3)));
    private final NodeLifecycle lifecycle = new NodeLifecycle(
            self.settings(Bootstrap.ALL),
            new NodeLifecycle.Ports(
                    port(NodeStorage.class),
                    port(BackupSource.class),
                    port(PeerCalls.class),
                    port(NodeHost.class),
                    time,
                    time,
                    UUID::randomUUID));
    private boolean othersCanCall = true;
    private boolean transferred;
    private int rounds;

    @BeforeEach
    void runUntilAnIdleRoundHasJustEnded() {
        lifecycle.start();
        time.every(IDLE_INTERVAL, () -> {
            if (othersCanCall) {
                others.values().forEach(this::sendHello);
            }
        });
        time.advance(NINE_SECONDS);
        int before = rounds;
        for (int millis = 0; rounds == before && millis < NINE_SECONDS.toMillis(); millis++) {
            time.advance(Duration.ofMillis(1));
        }
    }

    @Test
    void anIdleClusterSkipsTwoRoundsOfThreeAndHasNoAlarm() {
        assertThat(roundsIn(NINE_SECONDS)).isEqualTo(IDLE_ROUNDS);
        assertThat(lifecycle.status().alarms()).isEmpty();
    }

    @Test
    void aMemberThatIsWipedAfterARoundIsCalledBeforeItMayFoundACluster() {
        othersCanCall = false;
        others.put(member(2).raft(), ReportBuilder.empty(2));

        assertThat(roundsIn(LifecycleSettings.LISTEN_BEFORE_FOUNDING.minusMillis(250)))
                .isOne();
        assertThat(IdleRounds.SKIP_FOR.plus(NodeLifecycle.INTERVAL))
                .as("the longest pause, after a slow round")
                .isLessThan(LifecycleSettings.LISTEN_BEFORE_FOUNDING);
    }

    @Test
    void noRoundIsSkippedWhileAMemberIsSilent() {
        ReportBuilder silent = others.remove(member(3).raft());
        time.advance(IDLE_INTERVAL);
        assertThat(roundsIn(NINE_SECONDS)).isEqualTo(ALL_ROUNDS);

        others.put(member(3).raft(), silent);
        time.advance(NINE_SECONDS);
        assertThat(roundsIn(NINE_SECONDS)).isEqualTo(IDLE_ROUNDS);
    }

    @Test
    void noRoundIsSkippedFromANewEntryUntilAllHaveIt() {
        self.lastIndex(11);
        assertThat(roundsIn(NINE_SECONDS)).isEqualTo(ALL_ROUNDS);

        others.values().forEach(other -> other.lastIndex(11));
        time.advance(NINE_SECONDS);
        assertThat(roundsIn(NINE_SECONDS)).isEqualTo(IDLE_ROUNDS);
    }

    @Test
    void aHelloFromAMemberThatHasChangedStartsARoundAtOnce() {
        sendHello(ReportBuilder.damaged(3));

        assertThat(roundsIn(Duration.ofMillis(50))).isOne();
    }

    @Test
    void anIdleLeaderThatNobodyCanCallHandsOverWithinSevenSeconds() {
        others.values().forEach(this::sendHello);
        othersCanCall = false;

        time.advance(Duration.ofSeconds(7));

        assertThat(transferred).isTrue();
    }

    @Test
    void noRoundIsSkippedWithoutALeader() {
        MemberReports leaderless = follower(1).hearing(follower(2), follower(3));
        IdleRounds idle = new IdleRounds(time);
        for (int round = 0; round < 2; round++) {
            idle.begun();
            idle.ended(leaderless, false);
        }

        assertThat(idle.maySkip(leaderless.self())).isFalse();
    }

    private int roundsIn(Duration duration) {
        int before = rounds;
        time.advance(duration);
        return rounds - before;
    }

    private void sendHello(ReportBuilder sender) {
        lifecycle.hello(new Hello(sender.report(), 0));
    }

    private CompletableFuture<Optional<HelloReply>> answer(HostPort address) {
        if (address.equals(member(2).raft())) {
            rounds++;
        }
        return CompletableFuture.completedFuture(Optional.ofNullable(others.get(address))
                .map(other -> new HelloReply(other.report(), Optional.empty())));
    }

    /** Implements the few methods of the ports that the lifecycle of a healthy node calls. */
    private <T> T port(Class<T> type) {
        InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "hello" -> answer((HostPort) arguments[0]);
            case "start" -> port(RaftRuntime.class);
            case "state" -> leader(1).report().disk();
            case "status" -> self.report().raft().orElseThrow();
            case "storage" -> new StorageState.Writable();
            case "heldByPeers" -> Map.of();
            case "digestAt" -> Optional.empty();
            case "transferLeadership" -> {
                transferred = true;
                yield null;
            }
            case "inspect", "rememberHeldByPeers", "announce", "update" -> null;
            case "fail" -> throw new AssertionError(arguments[0]);
            default -> throw new AssertionError("unexpected call of " + method);
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
