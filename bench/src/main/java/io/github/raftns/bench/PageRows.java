package io.github.raftns.bench;

import io.github.raftns.bench.outage.FullRestart;
import io.github.raftns.bench.outage.MasterLoss;
import io.github.raftns.bench.report.Bound;
import io.github.raftns.bench.report.RatioChart;
import io.github.raftns.bench.report.Row;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Rounds;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Selects the rows of the performance page, and words them for a reader who does not know the benchmarks. */
final class PageRows {
    private static final String REQUESTS = "CPU time for one request";
    private static final String FLOOD = "Flood: all brokers register at once";
    private static final String START = "Restart with four brokers";
    private static final String IDLE = "Idle cost";
    private static final String FAILOVER = "Broker failover";
    private static final String RAFT = "Raft";

    private record Choice(String group, String benchmark, Figure figure, String title) {
        Row row(String words, Map<String, Rounds> results) {
            Rounds rounds = results.get(benchmark);
            return new Row(words, rounds.stock(figure), rounds.ours(figure), Bound.NONE);
        }
    }

    private static final List<Choice> CHOICES = List.of(
            new Choice(REQUESTS, "lookup-one-at-a-time", Figure.CPU, "a lookup, one at a time: CPU"),
            new Choice(REQUESTS, "lookup-4-shared", Figure.CPU, "a lookup, pipelined: CPU"),
            new Choice(REQUESTS, "registration-unchanged-in-turn", Figure.CPU, "a broker repeats 10,000 topics: CPU"),
            new Choice(REQUESTS, "registration-changed", Figure.CPU, "a broker changes one of 10,000 topics: CPU"),
            new Choice(FLOOD, "flood-300x1000-shared", Figure.FLOOD_TIME, "a flood of 300 brokers x 1,000 topics"),
            new Choice(FLOOD, "flood-300x1000-shared", Figure.SHUTDOWN_TIME, "those brokers shut down at once"),
            new Choice(FLOOD, "flood-300x1000-shared", Figure.SECOND_FLOOD_TIME, "they return in a second flood"),
            new Choice(FLOOD, "flood-300x1000-shared", Figure.SECOND_FLOOD_CPU, "that second flood: CPU"),
            new Choice(FLOOD, "flood-100x3000-shared", Figure.FLOOD_TIME, "a flood of 100 brokers x 3,000 topics"),
            new Choice(FLOOD, "flood-300x10000-shared", Figure.FLOOD_TIME, "a flood of 300 brokers x 10,000 topics"),
            new Choice(FLOOD, "flood-300x10000-shared", Figure.LOOKUP_P99, "lookups during that flood: p99"),
            new Choice(FLOOD, "flood-300x10000-shared", Figure.LIVE_HEAP, "a server after that flood: live heap"),
            new Choice(FLOOD, "flood-300x10000-shared", Figure.RESTART, "its restart: until it has all routes"),
            new Choice(START, "restart", Figure.ONE_ANSWERS, "one server restarts: until it answers"),
            new Choice(START, "restart", Figure.ONE_ANSWERS_WITH_TLS, "the same, if stock has its default TLS"),
            new Choice(
                    START,
                    "restart",
                    Figure.ONE_ANSWERS_WITHOUT_ARCHIVE,
                    "one server restarts without a class archive"),
            new Choice(START, "restart", Figure.ALL_ANSWER, "all servers restart: until they answer"),
            new Choice(IDLE, "idle", Figure.IDLE_CPU, "an idle server: CPU"),
            new Choice(IDLE, "idle", Figure.LATER_IDLE_CPU, "the same after ten minutes"),
            new Choice(IDLE, "idle", Figure.WAKE_UPS, "an idle server: wake-ups"),
            new Choice(IDLE, "idle", Figure.RESIDENT_MEMORY, "an idle server: resident memory"),
            new Choice(
                    FAILOVER,
                    MasterLoss.KILLED.name(),
                    Figure.MASTER_ROUTED,
                    "a master is killed: until the new route"),
            new Choice(
                    FAILOVER,
                    MasterLoss.KILLED.name(),
                    Figure.FIRST_SEND,
                    "the same, until a send with the agent succeeds"),
            new Choice(FAILOVER, MasterLoss.HANGS.name(), Figure.MASTER_ROUTED, "a master hangs: until the new route"),
            new Choice(
                    FAILOVER,
                    MasterLoss.HANGS_WITH_LEADER.name(),
                    Figure.MASTER_ROUTED,
                    "the same, while the active controller hangs too"),
            new Choice(
                    FAILOVER,
                    FullRestart.NAME,
                    Figure.SEND_AFTER_BOTH,
                    "server and brokers restart: until a send succeeds"),
            new Choice(FAILOVER, FullRestart.NAME, Figure.SEND_AFTER_MASTER, "the same, if only the master returns"),
            new Choice(
                    RAFT, "failover-killed-steady", Figure.MEDIAN_WAIT, "the leader is killed: until the next write"),
            new Choice(RAFT, "write-visibility", Figure.VISIBLE_P90, "a write shows on every node: p90"));

    private PageRows() {}

    static List<String> benchmarks() {
        return CHOICES.stream().map(Choice::benchmark).toList();
    }

    /** @param results by the name of the benchmark; one that is missing has no row */
    static List<Row> of(Map<String, Rounds> results) {
        return measured(results)
                .map(choice ->
                        choice.row(choice.title() + ", " + choice.figure().unit(), results))
                .toList();
    }

    /** Returns the same rows for the chart. */
    static List<RatioChart.Bar> bars(Map<String, Rounds> results) {
        return measured(results)
                .map(choice -> new RatioChart.Bar(
                        choice.group(),
                        choice.row(choice.title(), results),
                        choice.figure().unit()))
                .toList();
    }

    private static Stream<Choice> measured(Map<String, Rounds> results) {
        return CHOICES.stream().filter(choice -> results.containsKey(choice.benchmark()));
    }
}
