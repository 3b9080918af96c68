package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.LoggedErrors;
import io.github.raftns.namesrv.simulation.Violation;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/** Plays cases, one on each core at a time, and fails at findings that are no {@link KnownException}. */
public final class PairRunner {
    private static final int FAILURES_SHOWN = 40;

    /** Says in how many cases each exception occurred, and each cause of a loss. */
    record Counts(Map<KnownException, Integer> exceptions, Map<LossCause, Integer> losses) {}

    private final Map<KnownException, Integer> exceptions = new ConcurrentSkipListMap<>();
    private final Map<LossCause, Integer> losses = new ConcurrentSkipListMap<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();

    private PairRunner() {}

    /** @throws AssertionError naming the cases that failed */
    static Counts play(List<Case> cases) {
        return play(cases, false);
    }

    /**
     * Plays the case that a failure has named, prints its events, and returns a summary.
     *
     * @throws IllegalArgumentException if the text is no case
     */
    public static String replay(String text) {
        return "The case has passed. Findings that KnownException allows: "
                + play(List.of(Case.parse(text)), true).exceptions();
    }

    private static Counts play(List<Case> cases, boolean trace) {
        PairRunner runner = new PairRunner();
        return LoggedErrors.heardDuring(() -> {
            cases.parallelStream().forEach(each -> runner.judge(each, trace));
            return runner.result();
        });
    }

    private void judge(Case played, boolean trace) {
        PairSimulation run = new PairSimulation(played);
        if (trace) {
            run.raftns.scheduler.trace();
            run.stock.scheduler.trace();
        }
        try {
            Set<KnownException> needed = EnumSet.noneOf(KnownException.class);
            for (Finding finding : run.play()) {
                KnownException.of(finding).ifPresentOrElse(needed::add, () -> failures.add(played + ": " + finding));
            }
            needed.forEach(exception -> exceptions.merge(exception, 1, Integer::sum));
            run.lossCause().ifPresent(cause -> losses.merge(cause, 1, Integer::sum));
        } catch (Violation | AssertionError broken) {
            failures.add(played + ": " + broken.getMessage());
        }
    }

    private Counts result() {
        if (!failures.isEmpty()) {
            throw new AssertionError("findings: " + failures.size() + ". 'tools/sim --pair CASE' replays a case.\n"
                    + failures.stream().sorted().limit(FAILURES_SHOWN).collect(Collectors.joining("\n")));
        }
        return new Counts(exceptions, losses);
    }
}
