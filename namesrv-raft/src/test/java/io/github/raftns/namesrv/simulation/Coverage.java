package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.outcome.Refusal;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Counts faults, state transitions and their combinations over any number of runs. Thread-safe. */
final class Coverage {
    private final Map<FaultKind, Long> faults = new EnumMap<>(FaultKind.class);
    private final Map<Transition, Long> transitions = new EnumMap<>(Transition.class);
    private final Map<FaultKind, Map<Transition, Long>> pairs = new EnumMap<>(FaultKind.class);
    /** Of entries by the machine, each by the kind of command and the reason. */
    private final Map<String, Long> refusals = new TreeMap<>();

    private long runs;
    private long entries;
    private double seconds;

    Coverage() {
        for (FaultKind fault : FaultKind.values()) {
            faults.put(fault, 0L);
            Map<Transition, Long> row = new EnumMap<>(Transition.class);
            for (Transition transition : Transition.values()) {
                row.put(transition, 0L);
            }
            pairs.put(fault, row);
        }
        for (Transition transition : Transition.values()) {
            transitions.put(transition, 0L);
        }
    }

    synchronized void fault(FaultKind kind) {
        faults.merge(kind, 1L, Long::sum);
    }

    synchronized void transition(Transition kind, long times) {
        transitions.merge(kind, times, Long::sum);
    }

    synchronized void pair(FaultKind fault, Transition transition, long times) {
        pairs.get(fault).merge(transition, times, Long::sum);
    }

    synchronized void refusal(Command refused, Refusal reason) {
        refusals.merge(refused.getClass().getSimpleName() + " " + reason, 1L, Long::sum);
    }

    synchronized void run(long written, double simulatedSeconds) {
        runs++;
        entries += written;
        seconds += simulatedSeconds;
    }

    synchronized void add(Coverage other) {
        other.faults.forEach((kind, count) -> faults.merge(kind, count, Long::sum));
        other.transitions.forEach((kind, count) -> transitions.merge(kind, count, Long::sum));
        other.pairs.forEach((fault, row) ->
                row.forEach((transition, count) -> pairs.get(fault).merge(transition, count, Long::sum)));
        other.refusals.forEach((what, count) -> refusals.merge(what, count, Long::sum));
        runs += other.runs;
        entries += other.entries;
        seconds += other.seconds;
    }

    synchronized long faults() {
        return faults.values().stream().mapToLong(Long::longValue).sum();
    }

    synchronized long faults(FaultKind kind) {
        return faults.get(kind);
    }

    synchronized long pairs(FaultKind fault, Transition transition) {
        return pairs.get(fault).get(transition);
    }

    /** As a table for people. */
    synchronized String report() {
        StringBuilder text = new StringBuilder();
        text.append(String.format(
                "%d runs, %.0f simulated hours, %d entries, %d faults%n", runs, seconds / 3_600, entries, faults()));
        text.append(String.format("%-26s%8s", "", "faults"));
        for (Transition transition : Transition.values()) {
            text.append(String.format("%10s", shortened(transition.name())));
        }
        text.append(String.format("%n%-26s%8s", "", ""));
        transitions.values().forEach(count -> text.append(String.format("%10d", count)));
        text.append(System.lineSeparator());
        pairs.forEach((fault, row) -> {
            text.append(String.format("%-26s%8d", fault.name().toLowerCase(Locale.ROOT), faults.get(fault)));
            row.values().forEach(count -> text.append(String.format("%10d", count)));
            text.append(System.lineSeparator());
        });
        text.append("refused by the machine: ").append(refusals).append(System.lineSeparator());
        return text.toString();
    }

    private static String shortened(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.length() <= 9 ? lower : lower.substring(lower.length() - 9);
    }
}
