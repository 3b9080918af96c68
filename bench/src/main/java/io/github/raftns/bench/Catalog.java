package io.github.raftns.bench;

import static io.github.raftns.bench.report.Bound.NONE;
import static io.github.raftns.bench.report.Bound.atMost;
import static io.github.raftns.bench.report.Bound.timesStock;

import io.github.raftns.bench.outage.Event;
import io.github.raftns.bench.outage.FullRestart;
import io.github.raftns.bench.outage.MasterLoss;
import io.github.raftns.bench.outage.Outage;
import io.github.raftns.bench.outage.ProxyEvent;
import io.github.raftns.bench.outage.ProxyOutage;
import io.github.raftns.bench.outage.TableEvent;
import io.github.raftns.bench.outage.TableOutage;
import io.github.raftns.bench.report.Bound;
import io.github.raftns.bench.report.CpuShareRow;
import io.github.raftns.bench.report.JsonResult;
import io.github.raftns.bench.report.OutageChart;
import io.github.raftns.bench.report.OutageRow;
import io.github.raftns.bench.report.Report;
import io.github.raftns.bench.report.Row;
import io.github.raftns.bench.scenario.Calm;
import io.github.raftns.bench.scenario.Failover;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Flood;
import io.github.raftns.bench.scenario.Idle;
import io.github.raftns.bench.scenario.Lookups;
import io.github.raftns.bench.scenario.OuterPortCost;
import io.github.raftns.bench.scenario.Pace;
import io.github.raftns.bench.scenario.Polls;
import io.github.raftns.bench.scenario.Registrations;
import io.github.raftns.bench.scenario.Restarts;
import io.github.raftns.bench.scenario.Rounds;
import io.github.raftns.bench.scenario.Scenario;
import io.github.raftns.bench.scenario.SecurityCost;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Topics;
import io.github.raftns.bench.scenario.Value;
import io.github.raftns.bench.scenario.WriteVisibility;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the benchmarks, and the rows and bounds of the table that each one fills. A bound detects a regression, so it
 * lies about a tenth above the worst figure that was measured, on a slow or on a fast processor.
 */
final class Catalog {
    static final TableOutage PICTURED_RESTART = new TableOutage(TableEvent.ALL_RESTART);
    static final TableOutage PICTURED_SPLIT = new TableOutage(TableEvent.SPLIT);
    static final Outage PICTURED_HANG = new Outage(Event.BROKER_HANGS, false);

    /** Lists the outages of the README's chart, and the one in which the race of the old client lasts longest. */
    static final List<Scenario> CHART =
            List.of(PICTURED_RESTART, PICTURED_SPLIT, PICTURED_HANG, new Outage(Event.HOST_HANGS, false));

    private static final Bound ZERO = atMost(0);
    private static final Bound STOCK = timesStock(1);

    /** Makes a row from the results by the name of the benchmark, or none if a benchmark that it needs has not run. */
    private interface Line {
        Optional<Row> from(Map<String, Rounds> results);
    }

    private final List<Scenario> scenarios = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();
    private final Map<String, List<Scenario>> selections = new HashMap<>();
    private final List<Outage> outages = new ArrayList<>();
    private final List<ProxyOutage> proxyOutages =
            Stream.of(ProxyEvent.values()).map(ProxyOutage::new).toList();
    private final List<TableOutage> tableOutages =
            Stream.of(TableEvent.values()).map(TableOutage::new).toList();
    private final int shrink;

    Catalog(Pace pace) {
        shrink = pace.shrink();
        addFloods();
        addRequests();
        addRestarts();
        addIdle();
        addFailovers("steady", atMost(0.3));
        addFailovers("fast", atMost(0.35));

        addMasterLoss(MasterLoss.KILLED, Bound.stockPlus(0.2), 1);
        addMasterLoss(MasterLoss.HANGS, STOCK, MasterLoss.HEARTBEAT_TIMEOUT_SECONDS + 2);
        addMasterLoss(MasterLoss.HANGS_WITH_LEADER, timesStock(0.96), MasterLoss.HEARTBEAT_TIMEOUT_SECONDS + 3);
        FullRestart everything = add(new FullRestart(), "failover");
        row(everything, Figure.SEND_AFTER_BOTH, NONE);
        row(everything, Figure.SEND_AFTER_MASTER, NONE);
        selections.put("all", List.copyOf(scenarios));
        addSecurity();
        addOutages();
        for (Duration interval : List.of(Side.DEFAULT_POLL, Side.BEST_POLL)) {
            row(add(new Polls(new Topics(4, 1_000 / shrink, true), interval), "polls"), Figure.POLL_CPU, NONE);
        }
        for (String profile : List.of("steady", "fast")) {
            Calm calm = add(new Calm(profile), "calm");
            row(calm, Figure.ELECTIONS, ZERO);
            row(calm, Figure.REFUSALS, NONE);
            row(calm, Figure.LOOKUP_RATE, NONE);
        }
    }

    /** Returns the benchmarks that a subcommand of {@code bin/bench} runs. */
    List<Scenario> selection(String subcommand) {
        return List.copyOf(selections.get(subcommand));
    }

    Report report(JsonResult run) {
        return new Report(
                rows(run.benchmarks()),
                outageRows(run.benchmarks()),
                cpuShares(run.benchmarks()),
                run.failures(),
                run.settings());
    }

    /** @param results by the name of the benchmark */
    List<Row> rows(Map<String, Rounds> results) {
        return lines.stream().flatMap(line -> line.from(results).stream()).toList();
    }

    /** Returns a line for each benchmark that has measured the CPU time of threads. */
    List<CpuShareRow> cpuShares(Map<String, Rounds> results) {
        return scenarios.stream()
                .filter(scenario -> results.containsKey(scenario.name()))
                .map(scenario -> new CpuShareRow(scenario.title(), results.get(scenario.name())))
                .filter(CpuShareRow::isMeasured)
                .toList();
    }

    List<OutageRow> outageRows(Map<String, Rounds> results) {
        Stream<List<OutageRow>> direct =
                measuredOutages(results).map(outage -> OutageRows.of(outage, results.get(outage.name())));
        Stream<List<OutageRow>> behindProxy = proxyOutages.stream()
                .filter(outage -> results.containsKey(outage.name()))
                .map(outage -> ProxyOutageRows.of(outage, results.get(outage.name())));
        Stream<List<OutageRow>> ofTables = tableOutages.stream()
                .filter(outage -> results.containsKey(outage.name()))
                .map(outage -> TableOutageRows.of(outage, results.get(outage.name())));
        return Stream.of(ofTables, direct, behindProxy)
                .flatMap(part -> part)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns an SVG for each fault that was measured, by the name of the benchmark. */
    Map<String, String> charts(Map<String, Rounds> results) {
        return measuredOutages(results)
                .filter(outage -> outage.event().isFault())
                .collect(Collectors.toMap(
                        Outage::name, outage -> OutageChart.svg(outage.title(), results.get(outage.name()))));
    }

    private Stream<Outage> measuredOutages(Map<String, Rounds> results) {
        return outages.stream().filter(outage -> results.containsKey(outage.name()));
    }

    private void addOutages() {
        tableOutages.forEach(outage -> add(outage, "outage"));
        Stream.of(Event.values()).forEach(event -> outages.add(new Outage(event, false)));
        outages.add(new Outage(Event.BROKER_HANGS, true));
        outages.add(new Outage(Event.HOST_HANGS, true));
        outages.forEach(outage -> add(outage, "outage"));
        proxyOutages.forEach(outage -> add(outage, "outage"));
    }

    private void addFloods() {
        Flood medium = add(flood(100, 3_000, true, Flood.Then.NOTHING), "scale");
        floodRows(medium, timesStock(2.15), timesStock(2.05), timesStock(1.3));
        faultRows(medium, ZERO);

        Flood mediumUnshared = add(flood(100, 3_000, false, Flood.Then.NOTHING), "scale");
        floodRows(mediumUnshared, timesStock(1.4), timesStock(1.3), timesStock(0.95));
        faultRows(mediumUnshared, ZERO);

        Flood large = add(flood(300, 10_000, true, Flood.Then.RESTART), "scale", "growth");
        floodRows(large, timesStock(1.1), timesStock(1.05), timesStock(0.22));
        faultRows(large, timesStock(1.25));
        row(large, Figure.LIVE_HEAP, timesStock(0.11));
        row(large, Figure.RESTART, timesStock(0.6));

        Flood largeUnshared = add(flood(300, 10_000, false, Flood.Then.NOTHING), "scale");
        floodRows(largeUnshared, timesStock(0.9), timesStock(0.85), timesStock(0.35));
        faultRows(largeUnshared, timesStock(0.35));
        row(largeUnshared, Figure.LIVE_HEAP, NONE);

        Flood fewBrokers = add(flood(30, 10_000, true, Flood.Then.NOTHING), "growth");
        faultRows(fewBrokers, ZERO);
        growthRow(fewBrokers, large, Figure.FLOOD_TIME, "time", atMost(12));
        growthRow(fewBrokers, large, Figure.LIVE_HEAP, "live heap", atMost(1.4));

        Flood fewTopics = add(flood(300, 1_000, true, Flood.Then.SECOND_FLOOD), "growth");
        floodRows(fewTopics, timesStock(4), timesStock(3.9), timesStock(5.5));
        faultRows(fewTopics, ZERO);
        row(fewTopics, Figure.SHUTDOWN_TIME, timesStock(7.7));
        row(fewTopics, Figure.SHUTDOWN_CPU, timesStock(7.9));
        row(fewTopics, Figure.SHUTDOWN_REFUSALS, ZERO);
        row(fewTopics, Figure.SECOND_FLOOD_TIME, timesStock(4.2));
        row(fewTopics, Figure.SECOND_FLOOD_CPU, timesStock(4.2));
        growthRow(fewTopics, large, Figure.FLOOD_TIME, "time", atMost(3));
        growthRow(fewTopics, large, Figure.LIVE_HEAP, "live heap", atMost(1.2));
    }

    private Flood flood(int brokers, int topics, boolean shared, Flood.Then then) {
        String name = "flood-" + brokers + "x" + topics + (shared ? "-shared" : "-unshared");
        return new Flood(name, new Topics(brokers, topics / shrink, shared), shrink == 1 ? "4g" : "1g", then);
    }

    private void floodRows(Flood flood, Bound time, Bound cpu, Bound lookups) {
        row(flood, Figure.FLOOD_TIME, time);
        row(flood, Figure.FLOOD_CPU, cpu);
        row(flood, Figure.LOOKUP_P99, lookups);
    }

    private void faultRows(Flood flood, Bound timeouts) {
        row(flood, Figure.REFUSALS, ZERO);
        row(flood, Figure.TIMEOUTS, timeouts);
        row(flood, Figure.ELECTIONS, ZERO);
        row(flood, Figure.FENCES, ZERO);
    }

    private void addRequests() {
        Topics few = new Topics(4, 1_000 / shrink, true);
        cpuRow(new Lookups("lookup-4-shared", few, false), timesStock(0.22));
        cpuRow(new Lookups("lookup-300-shared", new Topics(300, few.each(), true), true), timesStock(0.14));
        cpuRow(new Lookups("lookup-300-unshared", new Topics(300, few.each(), false), true), timesStock(0.24));
        cpuRow(Lookups.oneAtATime("lookup-one-at-a-time", few), NONE);
        row(add(new OuterPortCost(few), "versus"), Figure.OUTER_RATIO, atMost(1.3));
        cpuRow(Registrations.inTurn(new Topics(8, 10_000 / shrink, true)), NONE);
        cpuRow(new Registrations(10_000 / shrink, false), timesStock(0.16));
        Registrations changed = new Registrations(10_000 / shrink, true);
        cpuRow(changed, timesStock(1.3));
        row(changed, Figure.LOG_BYTES, atMost(180));
        row(add(new WriteVisibility(), "versus"), Figure.VISIBLE_P90, atMost(5));
    }

    private void cpuRow(Scenario requests, Bound must) {
        row(add(requests, "versus"), Figure.CPU, must);
    }

    private void addRestarts() {
        Restarts restarts = add(new Restarts(new Topics(4, 1_000 / shrink, true)), "cost");
        row(restarts, Figure.ONE_ANSWERS, timesStock(1.4));
        row(restarts, Figure.ONE_ANSWERS_WITH_TLS, timesStock(0.6));
        row(restarts, Figure.ONE_ANSWERS_WITHOUT_ARCHIVE, NONE);
        row(restarts, Figure.ALL_ANSWER, timesStock(1.65));
        row(restarts, Figure.ALL_ANSWER_WITH_TLS, timesStock(0.68));
        row(restarts, Figure.ALL_ANSWER_WITHOUT_ARCHIVE, NONE);
        row(restarts, Figure.FIRST_LOOKUPS_P99, timesStock(0.46));
    }

    private void addIdle() {
        Idle idle = add(new Idle(new Topics(4, 100 / shrink, true)), "versus", "cost");
        row(idle, Figure.IDLE_CPU, timesStock(10.4));
        row(idle, Figure.LATER_IDLE_CPU, timesStock(10.5));
        row(idle, Figure.WAKE_UPS, atMost(225));
        row(idle, Figure.RESIDENT_MEMORY, timesStock(1.12));
    }

    private void addFailovers(String profile, Bound afterShutdown) {
        killedLeaderRows(add(new Failover(Failover.Kind.KILLED, profile, false), "failover"));
        row(add(new Failover(Failover.Kind.PAUSED, profile, false), "failover"), Figure.MEDIAN_WAIT, NONE);
        row(
                add(new Failover(Failover.Kind.TERMINATED, profile, false), "failover"),
                Figure.LONGEST_WAIT,
                afterShutdown);
    }

    private void addMasterLoss(MasterLoss loss, Bound routed, int firstSendSeconds) {
        row(add(loss, "failover"), Figure.MASTER_ROUTED, routed);
        row(loss, Figure.FIRST_SEND, atMost(firstSendSeconds));
    }

    private void addSecurity() {
        Topics topics = new Topics(4, 1_000 / shrink, true);
        securityRows(SecurityCost.ofLookups(topics, SecurityCost.Protection.UNSIGNED), atMost(1.1));
        securityRows(SecurityCost.ofLookups(topics, SecurityCost.Protection.SIGNED), NONE);
        securityRows(SecurityCost.ofLookups(topics, SecurityCost.Protection.TLS), NONE);
        securityRows(SecurityCost.ofRegistrations(10_000 / shrink, SecurityCost.Protection.SIGNED), NONE);
        securityRows(SecurityCost.ofRegistrations(10_000 / shrink, SecurityCost.Protection.TLS), NONE);
        killedLeaderRows(add(new Failover(Failover.Kind.KILLED, "steady", true), "security"));
        killedLeaderRows(add(new Failover(Failover.Kind.KILLED, "fast", true), "security"));
    }

    private void killedLeaderRows(Failover killed) {
        boolean fast = killed.profile().equals("fast");
        row(killed, Figure.MEDIAN_WAIT, atMost(fast ? 0.75 : 1.65));
        // A split vote adds a round of the election, which three runs need not show.
        row(killed, Figure.LONGEST_WAIT, atMost(fast ? 2.4 : 3.5));
    }

    private void securityRows(SecurityCost cost, Bound ratio) {
        add(cost, "security");
        row(cost, Figure.OPEN_CPU, NONE);
        row(cost, Figure.SECURED_CPU, NONE);
        row(cost, Figure.SECURED_RATIO, ratio);
    }

    private <S extends Scenario> S add(S scenario, String... subcommands) {
        scenarios.add(scenario);
        for (String subcommand : subcommands) {
            selections.computeIfAbsent(subcommand, name -> new ArrayList<>()).add(scenario);
        }
        return scenario;
    }

    private void row(Scenario scenario, Figure figure, Bound must) {
        String title = scenario.title() + ": " + figure.title() + (figure.unit().isEmpty() ? "" : ", " + figure.unit());
        lines.add(results -> Optional.ofNullable(results.get(scenario.name()))
                .map(rounds -> new Row(title, rounds.stock(figure), rounds.ours(figure), must)));
    }

    private void growthRow(Flood small, Flood large, Figure figure, String what, Bound must) {
        String title = "from " + small.topics() + " to " + large.topics() + ": growth of the " + what + ", times";
        lines.add(results -> {
            Rounds from = results.get(small.name());
            Rounds to = results.get(large.name());
            if (from == null || to == null) {
                return Optional.empty();
            }
            return Optional.of(new Row(
                    title,
                    factor(from.stock(figure), to.stock(figure)),
                    factor(from.ours(figure), to.ours(figure)),
                    must));
        });
    }

    private static Optional<Value> factor(Optional<Value> from, Optional<Value> to) {
        return from.filter(small -> !small.cutShort())
                .flatMap(small -> to.map(large -> new Value(large.amount() / small.amount(), large.cutShort())));
    }
}
