package io.github.raftns.bench.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.cluster.ThreadTimes.Kind;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks how readings of CPU time become figures. */
final class CpuMeterTest {
    private static final Duration ALL = Duration.ofSeconds(5);
    private static final Map<Kind, Duration> THREADS =
            Map.of(Kind.COMPILER, Duration.ofSeconds(1), Kind.OTHER, Duration.ofSeconds(3));
    private static final Figures SHARES =
            Figures.NONE.with(Figure.COMPILER_SHARE, 25).with(Figure.OTHER_SHARE, 75);

    @Test
    void theTimeIsDividedAmongTheRequestsAndTheSharesAddUp() {
        assertThat(CpuMeter.usage(ALL, THREADS, true).perRequest(1_000)).isEqualTo(SHARES.with(Figure.CPU, 5_000));
    }

    @Test
    void leavingOutTheCompilersShortensTheTimeAndKeepsTheShares() {
        assertThat(CpuMeter.usage(ALL, THREADS, false)).isEqualTo(new CpuMeter.Usage(Duration.ofSeconds(4), SHARES));
    }

    @Test
    void aRunWithinOneClockTickKeepsItsTimeAndHasNoShares() {
        Duration tick = Duration.ofMillis(10);

        assertThat(CpuMeter.usage(tick, Map.of(Kind.COMPILER, tick), false))
                .isEqualTo(new CpuMeter.Usage(tick, Figures.NONE));
        assertThat(CpuMeter.usage(tick, Map.of(Kind.COMPILER, Duration.ZERO), false))
                .isEqualTo(new CpuMeter.Usage(tick, Figures.NONE));
    }
}
