package io.github.raftns.bench.micro;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.testkit.Group;
import java.util.Collection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Runs every JMH benchmark briefly, to check that it still works. It ignores the figures. */
@Tag(Group.SCALE)
@Timeout(120)
final class MicroBenchmarksE2E {
    private static final int BENCHMARKS = 15;

    @Test
    void everyBenchmarkRunsForAMoment() throws RunnerException {
        Options moment = new OptionsBuilder()
                .include(MicroBenchmarksE2E.class.getPackageName().replace(".", "\\."))
                .param("topics", "10")
                .forks(0)
                .warmupIterations(0)
                .measurementIterations(1)
                .measurementTime(TimeValue.milliseconds(1))
                .shouldFailOnError(true)
                .verbosity(VerboseMode.SILENT)
                .build();

        Collection<RunResult> results = new Runner(moment).run();

        assertThat(results.stream()
                        .map(result -> result.getParams().getBenchmark())
                        .distinct())
                .hasSize(BENCHMARKS);
    }
}
