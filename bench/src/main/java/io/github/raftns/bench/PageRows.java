package io.github.raftns.bench;

import io.github.raftns.bench.outage.MasterLoss;
import io.github.raftns.bench.report.Bound;
import io.github.raftns.bench.report.Row;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Rounds;
import java.util.List;
import java.util.Map;

/** Selects the rows of the performance page, and words them for a reader who does not know the benchmarks. */
final class PageRows {
    private record Choice(String benchmark, Figure figure, String title) {}

    private static final List<Choice> CHOICES = List.of(
            new Choice("lookup-one-at-a-time", Figure.CPU, "a lookup, one at a time: CPU"),
            new Choice("lookup-4-shared", Figure.CPU, "a lookup, pipelined: CPU"),
            new Choice("registration-unchanged-in-turn", Figure.CPU, "a broker repeats 10,000 topics: CPU"),
            new Choice("registration-changed", Figure.CPU, "a broker changes one of 10,000 topics: CPU"),
            new Choice("flood-300x1000-shared", Figure.FLOOD_TIME, "a flood of 300 brokers x 1,000 topics: time"),
            new Choice("flood-100x3000-shared", Figure.FLOOD_TIME, "a flood of 100 x 3,000: time"),
            new Choice("flood-300x10000-shared", Figure.FLOOD_TIME, "a flood of 300 x 10,000: time"),
            new Choice("flood-300x10000-shared", Figure.LOOKUP_P99, "lookups during that flood: p99"),
            new Choice("flood-300x10000-shared", Figure.LIVE_HEAP, "a server after that flood: live heap"),
            new Choice("flood-300x10000-shared", Figure.RESTART, "its restart: until it has all routes"),
            new Choice("idle", Figure.IDLE_CPU, "an idle server: CPU"),
            new Choice("idle", Figure.WAKE_UPS, "an idle server: wake-ups"),
            new Choice("idle", Figure.RESIDENT_MEMORY, "an idle server: resident memory"),
            new Choice(MasterLoss.KILLED.name(), Figure.MASTER_ROUTED, "a master is killed: until the new route"),
            new Choice(MasterLoss.KILLED.name(), Figure.FIRST_SEND, "the same, until a send with the agent succeeds"),
            new Choice(MasterLoss.HANGS.name(), Figure.MASTER_ROUTED, "a master hangs: until the new route"),
            new Choice(
                    MasterLoss.HANGS_WITH_LEADER.name(),
                    Figure.MASTER_ROUTED,
                    "it hangs with the leader: until the new route"),
            new Choice("failover-killed-steady", Figure.MEDIAN_WAIT, "the leader is killed: until the next write"),
            new Choice("write-visibility", Figure.VISIBLE_P90, "a write shows on every node: p90"));

    private PageRows() {}

    static List<String> benchmarks() {
        return CHOICES.stream().map(Choice::benchmark).toList();
    }

    /** @param results by the name of the benchmark; one that is missing has no row */
    static List<Row> of(Map<String, Rounds> results) {
        return CHOICES.stream()
                .filter(choice -> results.containsKey(choice.benchmark()))
                .map(choice -> {
                    Rounds rounds = results.get(choice.benchmark());
                    Figure figure = choice.figure();
                    return new Row(
                            choice.title() + ", " + figure.unit(),
                            rounds.stock(figure),
                            rounds.ours(figure),
                            Bound.NONE,
                            Bound.NONE);
                })
                .toList();
    }
}
