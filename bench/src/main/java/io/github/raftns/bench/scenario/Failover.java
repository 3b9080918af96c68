package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Launcher;
import io.github.raftns.bench.cluster.LeaderLoss;
import io.github.raftns.bench.cluster.ProfiledCluster;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.ChangingBroker;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.LoadResult;
import io.github.raftns.rpc.model.HostPort;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.HdrHistogram.Histogram;

/**
 * Measures what a broker and clients of another node notice when the leader is lost, again and again. Lookups, and the
 * changes of a second broker, go on from before each loss until its end. The wait counts from the loss to the first
 * accepted change that was sent after it. For a leader that shuts down, it is the longest wait until the leader is gone.
 *
 * @param profile a value of {@code raft.profile}
 * @param secured whether every security feature is on
 */
public record Failover(Kind kind, String profile, boolean secured) implements Scenario {
    /** Says how the leader is lost, and how often in each round. */
    public enum Kind {
        KILLED(ProfiledCluster::kills, 5),
        PAUSED(ProfiledCluster::pauses, 1),
        TERMINATED(ProfiledCluster::shutdowns, 1);

        @SuppressWarnings("ImmutableEnumChecker") // a method reference without state
        private final Function<ProfiledCluster, LeaderLoss> loss;

        private final int times;

        Kind(Function<ProfiledCluster, LeaderLoss> loss, int times) {
            this.loss = loss;
            this.times = times;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final String HEAP = "1g";
    private static final int DIGITS = 3;
    private static final int CONNECTIONS = 4;
    private static final int LOOKUPS_PER_SECOND = 1_000;
    private static final int CHANGES_PER_SECOND = 50;
    /** For which all load is on before the leader is lost. */
    private static final Duration LEAD_IN = Duration.ofMillis(500);

    private static final Duration AFTER_REFUSAL = Duration.ofMillis(20);
    private static final String PREFIX = "failover";
    private static final int TOPICS = 100;

    @Override
    public String name() {
        return (secured ? "security-" : "") + "failover-" + kind + "-" + profile;
    }

    @Override
    public String title() {
        return "leader " + kind + ", " + profile + " profile" + (secured ? ", everything on" : "");
    }

    @Override
    public Rounds run(Setup setup) throws InterruptedException {
        Launcher launcher = secured ? setup.launcher().secured() : setup.launcher();
        try (ProfiledCluster cluster = launcher.profiled(name(), HEAP, profile)) {
            int times = Math.max(
                    1, kind.times * setup.pace().rounds() / setup.pace().shrink());
            return new Rounds(List.of(), List.of(measure(kind.loss.apply(cluster), times, setup.progress())));
        }
    }

    /**
     * @param times how often the leader is lost
     * @param progress hears of each loss
     */
    static Figures measure(LeaderLoss loss, int times, PrintStream progress) throws InterruptedException {
        Histogram writes = new Histogram(DIGITS);
        Histogram lookups = new Histogram(DIGITS);
        ChangingBroker broker = new ChangingBroker(BrokerTable.of(0, PREFIX, TOPICS));
        ChangingBroker bystander = new ChangingBroker(BrokerTable.of(1, "bystander", TOPICS));
        for (int i = 0; i < times; i++) {
            long micros = once(loss, broker, bystander, lookups);
            writes.recordValue(micros);
            progress.println(
                    "  loss " + (i + 1) + " of " + times + ": a write waited " + Value.text(micros / 1e6) + " s");
            loss.heal();
        }
        return Figures.NONE
                .with(Figure.MEDIAN_WAIT, writes.getValueAtPercentile(50) / 1e6)
                .with(Figure.LONGEST_WAIT, writes.getMaxValue() / 1e6)
                .with(Figure.SLOWEST_LOOKUP, lookups.getMaxValue() / 1e3);
    }

    /** Returns the wait of a change, in microseconds. */
    private static long once(LeaderLoss loss, ChangingBroker broker, ChangingBroker bystander, Histogram lookups)
            throws InterruptedException {
        Frames lookup = Frames.of(BrokerTable.lookup(BrokerTable.topic(PREFIX, 0)));
        HostPort survivor = loss.survivor();
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (Load registering = Load.connect(survivor, 1);
                Load changing = Load.connect(survivor, 1);
                Load looking = Load.connect(survivor, CONNECTIONS)) {
            registering.untilAccepted(List.of(broker), AFTER_REFUSAL);
            Executor afterLeadIn =
                    CompletableFuture.delayedExecutor(LEAD_IN.toMillis(), TimeUnit.MILLISECONDS, threads);
            CompletableFuture<Long> accepted = Blocking.on(afterLeadIn, () -> strike(loss, registering, broker));
            CompletableFuture<LoadResult> changed =
                    Blocking.on(threads, () -> changing.openUntil(accepted, List.of(bystander), CHANGES_PER_SECOND));
            LoadResult meanwhile = looking.openUntil(accepted, lookup.sources(CONNECTIONS), LOOKUPS_PER_SECOND);
            long waited = accepted.join();
            if (changed.join().isFruitless()) { // some are refused while there is no leader
                throw new IllegalStateException("the leader was idle: no change of the second broker was accepted");
            }
            meanwhile.requireSuccess("lookups without a leader");
            lookups.recordValue(meanwhile.micros().getMaxValue());
            return waited;
        } finally {
            threads.shutdownNow();
        }
    }

    /** Returns the longest wait of a change from now until the leader is gone, in microseconds. */
    private static long strike(LeaderLoss loss, Load registering, ChangingBroker broker) throws InterruptedException {
        long longest = 0;
        long begun = System.nanoTime();
        loss.strike();
        boolean over;
        do {
            over = loss.isOver();
            registering.untilAccepted(List.of(broker), AFTER_REFUSAL);
            long now = System.nanoTime();
            longest = Math.max(longest, now - begun);
            begun = now;
        } while (!over);
        return longest / 1_000;
    }
}
