package io.github.raftns.e2e.failover;

import io.github.raftns.e2e.failover.ComparisonResult.Status;
import io.github.raftns.lab.rocketmq.OtherRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a batch of comparisons for {@code tools/compare-failover}, which checks the arguments. */
public final class FaultComparisonMain {
    private static final Logger LOG = LoggerFactory.getLogger(FaultComparisonMain.class);

    private FaultComparisonMain() {}

    /** @param arguments the first and last seed, a release or {@code all}, the seeds at a time, and the results file */
    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        List<OtherRelease> releases = Schedule.RELEASES.stream()
                .filter(release -> arguments[2].equals("all") || arguments[2].equals(release.number()))
                .toList();

        ResultsFile results = new ResultsFile(Path.of(arguments[4]));
        List<Callable<Boolean>> seeds = new ArrayList<>();
        for (int seed = Integer.parseInt(arguments[0]); seed <= Integer.parseInt(arguments[1]); seed++) {
            for (OtherRelease release : releases) {
                Schedule schedule = Schedule.of(release, seed);
                seeds.add(() -> passes(schedule, results));
            }
        }
        ExecutorService threads = Executors.newFixedThreadPool(Integer.parseInt(arguments[3]));
        List<Future<Boolean>> finished = threads.invokeAll(seeds);
        threads.shutdown();
        int passed = 0;
        for (Future<Boolean> seed : finished) {
            passed += seed.get() ? 1 : 0;
        }
        LOG.info("{} of {} seeds have passed; see {}", passed, seeds.size(), arguments[4]);
        System.exit(passed > 0 && passed == seeds.size() ? 0 : 1);
    }

    private static boolean passes(Schedule schedule, ResultsFile results) throws IOException, InterruptedException {
        Optional<String> earlier = results.finished(schedule);
        String line = earlier.isPresent() ? earlier.get() : run(schedule);
        if (earlier.isEmpty()) {
            results.add(line);
        }
        LOG.info("{}", line);
        return ResultsFile.says(line, schedule, Status.PASSED);
    }

    @SuppressWarnings("IllegalCatch") // a seed that cannot be played becomes an error line, and the batch goes on
    private static String run(Schedule schedule) throws InterruptedException {
        LOG.info("{}: {}", schedule.name(), schedule);
        long began = System.nanoTime();
        try {
            return FaultComparison.run(schedule) + " | took "
                    + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began) + " s";
        } catch (IOException | RuntimeException | AssertionError fault) {
            LOG.error("{} could not be played", schedule.name(), fault);
            String firstLine = fault.toString().lines().findFirst().orElseThrow();
            return schedule.name() + " " + Status.ERROR + " | " + firstLine + " | " + schedule;
        }
    }
}
