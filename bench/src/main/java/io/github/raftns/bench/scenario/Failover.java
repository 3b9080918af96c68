package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.LeaderLoss;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.ChangingBroker;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.LoadResult;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.model.HostPort;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * What a broker and clients of another node notice when the leader is lost, over many losses. Lookups, and the changes
 * of a second broker, go on from before each loss until its end.
 *
 * @param name of the kind of loss
 * @param writeMicros from each loss to the first accepted change of a topic that was asked for after it; of a leader that
 *     goes in order, the longest wait of a change until it is gone
 * @param worstLookupMicros of each loss, the longest wait of a lookup until then
 */
public record Failover(String name, Histogram writeMicros, Histogram worstLookupMicros) {
    /** The first two lines of a table of these. */
    public static final String HEAD =
            "| | times | wait for a change, ms: p50 / p90 / max | worst lookup, ms: p50 / p90 / max |\n|---|---|---|---|";

    private static final int DIGITS = 3;
    private static final int CONNECTIONS = 4;
    private static final int LOOKUPS_PER_SECOND = 1_000;
    private static final int CHANGES_PER_SECOND = 50;
    /** For which all load is on before the leader is lost. */
    private static final Duration LEAD_IN = Duration.ofMillis(500);

    private static final Duration AFTER_REFUSAL = Duration.ofMillis(20);
    private static final String PREFIX = "failover";
    private static final int TOPICS = 100;

    /**
     * @param times how often the leader is lost
     * @param progress hears of each loss
     */
    public static Failover of(LeaderLoss loss, int times, PrintStream progress) throws InterruptedException {
        Histogram writes = new Histogram(DIGITS);
        Histogram lookups = new Histogram(DIGITS);
        ChangingBroker broker = new ChangingBroker(BrokerTable.of(0, PREFIX, TOPICS));
        ChangingBroker bystander = new ChangingBroker(BrokerTable.of(1, "bystander", TOPICS));
        for (int i = 0; i < times; i++) {
            long micros = once(loss, broker, bystander, lookups);
            writes.recordValue(micros);
            progress.printf(
                    "%s, %d of %d: a change waited for %s ms%n", loss.name(), i + 1, times, Figure.text(micros / 1e3));
            loss.heal();
        }
        return new Failover(loss.name(), writes, lookups);
    }

    /** Returns the wait of a change, in microseconds. */
    private static long once(LeaderLoss loss, ChangingBroker broker, ChangingBroker bystander, Histogram lookups)
            throws InterruptedException {
        Frames lookup = Frames.of(HeaderForm.JSON, List.of(BrokerTable.lookup(BrokerTable.topic(PREFIX, 0))));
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
            if (meanwhile.failures() > 0) {
                throw new IllegalStateException(meanwhile.failures() + " lookups failed while the leader was lost");
            }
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

    /** In words, which waits for a change were longer than they may be. */
    public List<String> missed(Duration median, Duration longest) {
        return Stream.of(
                        late("the median wait for a change", writeMicros.getValueAtPercentile(50), median),
                        late("the longest wait for a change", writeMicros.getMaxValue(), longest))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> late(String what, long micros, Duration limit) {
        return micros <= limit.toNanos() / 1_000
                ? Optional.empty()
                : Optional.of("%s: %s took %s ms, must be at most %d"
                        .formatted(name, what, Figure.text(micros / 1e3), limit.toMillis()));
    }

    /** Its row under {@link #HEAD}. */
    public String row() {
        return "| %s | %d | %s | %s |"
                .formatted(name, writeMicros.getTotalCount(), spread(writeMicros), spread(worstLookupMicros));
    }

    private static String spread(Histogram micros) {
        return "%s / %s / %s"
                .formatted(
                        Figure.text(micros.getValueAtPercentile(50) / 1e3),
                        Figure.text(micros.getValueAtPercentile(90) / 1e3),
                        Figure.text(micros.getMaxValue() / 1e3));
    }
}
