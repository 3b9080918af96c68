package io.github.raftns.namesrv.request.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.Health;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SystemdNotifierTest {
    private static final Duration INTERVAL = Duration.ofSeconds(15);
    private static final Health DEAD = new Health(List.of(new Health.Stuck("apply", 5_000)));

    private final ManualTime time = new ManualTime();
    private final List<String> sent = new ArrayList<>();
    private String status = "not ready: starting";
    private final SystemdNotifier notice = new SystemdNotifier(sent::add, () -> status, time, Optional.of(INTERVAL));

    @Test
    void aLivingNodePingsAtEachInterval() {
        notice.onCheck(Health.LIVE);
        assertThat(sent).containsExactly("WATCHDOG=1", "STATUS=not ready: starting");
        sent.clear();
        time.advance(INTERVAL.minusNanos(1));
        notice.onCheck(Health.LIVE);
        assertThat(sent).isEmpty();
        time.advance(Duration.ofNanos(1));
        notice.onCheck(Health.LIVE);
        assertThat(sent).containsExactly("WATCHDOG=1");
    }

    @Test
    void aNodeWithAStuckPartDoesNotPingAndPingsAgainAtOnceWhenItMoves() {
        notice.onCheck(Health.LIVE);
        sent.clear();
        for (int i = 0; i < 10; i++) {
            time.advance(INTERVAL);
            notice.onCheck(DEAD);
        }
        assertThat(sent).isEmpty();
        notice.onCheck(Health.LIVE);
        assertThat(sent).containsExactly("WATCHDOG=1");
    }

    @Test
    void theStatusIsSentWhenItChangesAndAfterTheStopNoMore() {
        notice.onCheck(DEAD);
        notice.onCheck(DEAD);
        status = "leader of term 3";
        notice.onCheck(DEAD);
        notice.ready();
        notice.stopping();
        status = "not ready: stopping";
        notice.onCheck(DEAD);
        assertThat(sent)
                .containsExactly(
                        "STATUS=not ready: starting",
                        "STATUS=leader of term 3",
                        "READY=1",
                        "STOPPING=1\nSTATUS=stopping");
    }

    @Test
    void aManagerThatWantsNoPingsGetsNone() {
        SystemdNotifier quiet = new SystemdNotifier(sent::add, () -> status, time, Optional.empty());
        quiet.onCheck(Health.LIVE);
        assertThat(sent).containsExactly("STATUS=not ready: starting");
    }

    @Test
    void theIntervalIsHalfOfWhatTheManagerWaitsAndMeantForThisProcess() {
        assertThat(SystemdNotifier.interval(Map.of("WATCHDOG_USEC", "30000000"), 7))
                .contains(INTERVAL);
        assertThat(SystemdNotifier.interval(Map.of("WATCHDOG_USEC", "30000000", "WATCHDOG_PID", "7"), 7))
                .contains(INTERVAL);
        assertThat(SystemdNotifier.interval(Map.of("WATCHDOG_USEC", "30000000", "WATCHDOG_PID", "8"), 7))
                .isEmpty();
        for (String odd : List.of("", "0", "1", "-2", "x", "99999999999999999999")) {
            assertThat(SystemdNotifier.interval(Map.of("WATCHDOG_USEC", odd), 7))
                    .as(odd)
                    .isEmpty();
        }
        assertThat(SystemdNotifier.interval(Map.of(), 7)).isEmpty();
    }
}
