package io.github.raftns.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

final class ServerMonitorTest {
    private final AtomicLong nanos = new AtomicLong();
    private final List<Runnable> checks = new ArrayList<>();
    private final ServerMonitor monitor = new ServerMonitor(nanos::get);
    private UnaryOperator<ServerState> server = last -> ServerState.HAS_LEADER;

    private ServerState stateAt(long millis) {
        nanos.set(Duration.ofMillis(millis).toNanos());
        return monitor.state("node", checks::add, server);
    }

    @Test
    void manyQuestionsShareOneCheck() {
        assertThat(stateAt(0)).isEqualTo(ServerState.UNKNOWN);
        checks.remove(0).run();
        for (int millis = 0; millis < 2_000; millis += 20) {
            assertThat(stateAt(millis)).isEqualTo(ServerState.HAS_LEADER);
        }

        assertThat(checks).hasSize(1);
    }

    @Test
    void aServerIsSilentWhileItsCheckIsOverdue() {
        stateAt(0);
        assertThat(stateAt(1_000)).isEqualTo(ServerState.SILENT);

        checks.remove(0).run();

        assertThat(stateAt(1_100)).isEqualTo(ServerState.HAS_LEADER);
    }

    @Test
    void aServerThatStaysSilentIsCheckedLessAndLessOften() {
        server = last -> ServerState.SILENT;
        List<Integer> checkedAt = new ArrayList<>();
        for (int second = 0; second < 60; second++) {
            stateAt(second * 1_000L);
            if (!checks.isEmpty()) {
                checks.remove(0).run();
                checkedAt.add(second);
            }
        }

        assertThat(checkedAt).containsExactly(0, 1, 3, 7, 15, 31, 47);
    }

    @Test
    void aBackoffEndsWhenAnotherServerFallsSilent() {
        server = last -> ServerState.SILENT;
        for (int second = 0; second <= 20; second++) {
            stateAt(second * 1_000L);
            monitor.state("other", checks::add, last -> ServerState.NO_LEADER);
            checks.forEach(Runnable::run);
            checks.clear();
        }
        server = last -> ServerState.HAS_LEADER;
        for (int second = 21; second <= 23; second++) {
            stateAt(second * 1_000L);
            monitor.state("other", neverEnds -> {}, last -> last);
        }

        stateAt(23_100);
        checks.forEach(Runnable::run);

        assertThat(stateAt(23_200)).isEqualTo(ServerState.HAS_LEADER);
    }

    @Test
    void anOldResultIsNotTrusted() {
        stateAt(0);
        checks.remove(0).run();

        assertThat(stateAt(60_000)).isEqualTo(ServerState.UNKNOWN);
    }

    @Test
    void aCheckThatThrowsIsRepeatedAndBlamesNoServer() {
        server = last -> {
            throw new IllegalStateException("the application's hook failed");
        };
        stateAt(0);
        assertThatThrownBy(checks.remove(0)::run).isInstanceOf(IllegalStateException.class);

        assertThat(stateAt(1_500)).isEqualTo(ServerState.UNKNOWN);
        assertThat(checks).hasSize(1);
    }
}
