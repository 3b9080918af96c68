package io.github.raftns.namesrv.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AppendTimesTest {
    private static final Duration STALL_TIMEOUT = Duration.ofMillis(600);
    private static final Endpoint FOLLOWER = new Endpoint("follower", 1);

    private final AtomicLong millis = new AtomicLong();
    private final AppendTimes times = new AppendTimes(() -> millis.get() * 1_000_000);

    @Test
    void aFollowerThatIsAsSlowWouldNotLeadBetterDuringTheFirstSlowWriteOrAfterIt() {
        times.beginAt(FOLLOWER).run();
        Runnable synced = times.beginOwn();
        Runnable answered = times.beginAt(FOLLOWER);

        millis.set(700);
        assertThat(times.successors(List.of(FOLLOWER), 1, STALL_TIMEOUT)).isEmpty();
        millis.set(1_900);
        answered.run();
        assertThat(times.successors(List.of(FOLLOWER), 1, STALL_TIMEOUT)).isEmpty();
        millis.set(2_000);
        synced.run();
        assertThat(times.successors(List.of(FOLLOWER), 1, STALL_TIMEOUT)).isEmpty();
    }

    @Test
    void aSlowFollowerWouldLeadBetterThanALeaderWhoseDiskHangs() {
        var unused = times.beginOwn();
        Runnable answered = times.beginAt(FOLLOWER);
        millis.set(2_000);
        answered.run();

        millis.set(5_000);

        assertThat(times.successors(List.of(FOLLOWER), 2, STALL_TIMEOUT))
                .as("if a quorum needs the leader's disk")
                .isEmpty();
        assertThat(times.successors(List.of(FOLLOWER), 1, STALL_TIMEOUT)).isNotEmpty();
    }

    @Test
    void aFollowerThatIsAsSlowWouldLeadBetterOnceTheStallOutlastsASnapshot() {
        List<Runnable> appends = List.of(times.beginOwn(), times.beginAt(FOLLOWER));
        millis.set(300);
        appends.forEach(Runnable::run);

        assertThat(times.successors(List.of(FOLLOWER), 1, Duration.ofSeconds(4)))
                .isEmpty();
        assertThat(times.successors(List.of(FOLLOWER), 1, Duration.ofSeconds(7)))
                .isNotEmpty();
    }

    @Test
    void anyFollowerWouldLeadBetterIfTheDiskDoesNotExplainTheStall() {
        List<Runnable> appends = List.of(times.beginOwn(), times.beginAt(FOLLOWER));
        millis.set(5);
        appends.forEach(Runnable::run);

        assertThat(times.successors(List.of(FOLLOWER), 1, STALL_TIMEOUT)).isNotEmpty();
    }
}
