package io.github.raftns.bench;

import com.sun.management.OperatingSystemMXBean;
import io.github.raftns.bench.cluster.ProfiledCluster;
import io.github.raftns.bench.lab.process.Lab;
import io.github.raftns.bench.scenario.Calm;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;

/**
 * Counts needless elections in a healthy cluster on a machine without an idle core; {@code bin/bench calm} checks the
 * arguments and runs it.
 */
public final class CalmMain {
    private static final Duration LIFETIME_MAX = Duration.ofHours(2);
    private static final String HEAP = "1g";
    private static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    private CalmMain() {}

    /** @param arguments those of {@link TableRun#begin}, then the profile of the nodes */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        TableRun run = TableRun.begin(arguments);
        String profile = arguments[4];
        SYSTEM.getCpuLoad(); // the next call tells of the time since this one
        Calm found = of(profile, run.quick() ? Duration.ofMinutes(1) : Duration.ofHours(1));
        run.settings().put("cores in use", "%.0f %%".formatted(100 * SYSTEM.getCpuLoad()));
        List<String> missed =
                found.elections() == 0 ? List.of() : List.of(found.elections() + " elections, must be none");
        System.exit(run.report("calm " + profile, Calm.HEAD, List.of(found.row()), missed));
    }

    private static Calm of(String profile, Duration time) throws IOException, InterruptedException {
        try (Lab lab = Lab.open("calm-" + profile, LIFETIME_MAX)) {
            System.err.println("starting nodes of profile " + profile + " ...");
            return Calm.of(ProfiledCluster.start(lab, profile, Versus.flags(HEAP)), time, System.err);
        }
    }
}
