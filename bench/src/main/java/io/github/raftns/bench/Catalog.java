package io.github.raftns.bench;

import static io.github.raftns.bench.report.Bound.NONE;
import static io.github.raftns.bench.report.Bound.atMost;

import io.github.raftns.bench.interfaces.Deployment;
import io.github.raftns.bench.interfaces.Interfaces;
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
import io.github.raftns.bench.scenario.Benchmark;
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
 * Lists the benchmarks, and the rows of the table that each one fills. Only counts of faults have a bound.
 * {@link ReleaseCheck} judges the other figures of each benchmark.
 */
final class Catalog {
    static final TableOutage PICTURED_RESTART = new TableOutage(TableEvent.ALL_RESTART);
    static final TableOutage PICTURED_SPLIT = new TableOutage(TableEvent.SPLIT);
    static final Outage PICTURED_HANG = new Outage(Event.BROKER_HANGS, false);

    /** Lists the outages of the README's chart, and the one in which the race of the old client lasts longest. */
    static final List<Benchmark> CHART =
            List.of(PICTURED_RESTART, PICTURED_SPLIT, PICTURED_HANG, new Outage(Event.HOST_HANGS, false));

    private static final Bound ZERO = atMost(0);

    /** Makes rows from the results by their names, or none if a benchmark that it needs has not run. */
    private interface Line {
        Stream<Row> from(Map<String, Rounds> results);
    }

    private final List<Benchmark> scenarios = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();
    private final Map<String, List<Benchmark>> selections = new HashMap<>();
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
        addFailovers("steady");
        addFailovers("fast");

        addMasterLoss(MasterLoss.KILLED);
        addMasterLoss(MasterLoss.HANGS);
        addMasterLoss(MasterLoss.HANGS_WITH_LEADER);
        FullRestart everything = add(new FullRestart(), "failover");
        row(everything, Figure.SEND_AFTER_BOTH);
        row(everything, Figure.SEND_AFTER_MASTER);
        selections.put("all", List.copyOf(scenarios));
        addSecurity();
        addInterfaces();
        addOutages();
        for (Duration interval : List.of(Side.DEFAULT_POLL, Side.BEST_POLL)) {
            row(add(new Polls(new Topics(4, 1_000 / shrink, true), interval), "polls"), Figure.POLL_CPU);
        }
        for (String profile : List.of("steady", "fast")) {
            Calm calm = add(new Calm(profile), "calm");
            row(calm, Figure.ELECTIONS, ZERO);
            row(calm, Figure.REFUSALS);
            row(calm, Figure.LOOKUP_RATE);
        }
    }

    /** Returns the benchmarks that a subcommand of {@code bin/bench} runs. */
    List<Benchmark> selection(String subcommand) {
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
        return lines.stream().flatMap(line -> line.from(results)).toList();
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
        floodRows(medium);
        faultRows(medium, ZERO);

        Flood mediumUnshared = add(flood(100, 3_000, false, Flood.Then.NOTHING), "scale");
        floodRows(mediumUnshared);
        faultRows(mediumUnshared, ZERO);

        Flood large = add(flood(300, 10_000, true, Flood.Then.RESTART), "scale", "growth");
        floodRows(large);
        faultRows(large, NONE);
        row(large, Figure.LIVE_HEAP);
        row(large, Figure.RESTART);

        Flood largeUnshared = add(flood(300, 10_000, false, Flood.Then.NOTHING), "scale");
        floodRows(largeUnshared);
        faultRows(largeUnshared, NONE);
        row(largeUnshared, Figure.LIVE_HEAP);

        Flood fewBrokers = add(flood(30, 10_000, true, Flood.Then.NOTHING), "growth");
        faultRows(fewBrokers, ZERO);
        growthRow(fewBrokers, large, Figure.FLOOD_TIME, "time");
        growthRow(fewBrokers, large, Figure.LIVE_HEAP, "live heap");

        Flood fewTopics = add(flood(300, 1_000, true, Flood.Then.SECOND_FLOOD), "growth");
        floodRows(fewTopics);
        faultRows(fewTopics, ZERO);
        row(fewTopics, Figure.SHUTDOWN_TIME);
        row(fewTopics, Figure.SHUTDOWN_CPU);
        row(fewTopics, Figure.SHUTDOWN_REFUSALS, ZERO);
        row(fewTopics, Figure.SECOND_FLOOD_TIME);
        row(fewTopics, Figure.SECOND_FLOOD_CPU);
        growthRow(fewTopics, large, Figure.FLOOD_TIME, "time");
        growthRow(fewTopics, large, Figure.LIVE_HEAP, "live heap");
    }

    private Flood flood(int brokers, int topics, boolean shared, Flood.Then then) {
        String name = "flood-" + brokers + "x" + topics + (shared ? "-shared" : "-unshared");
        return new Flood(name, new Topics(brokers, topics / shrink, shared), shrink == 1 ? "4g" : "1g", then);
    }

    private void floodRows(Flood flood) {
        row(flood, Figure.FLOOD_TIME);
        row(flood, Figure.FLOOD_CPU);
        row(flood, Figure.LOOKUP_P99);
    }

    private void faultRows(Flood flood, Bound timeouts) {
        row(flood, Figure.REFUSALS, ZERO);
        row(flood, Figure.TIMEOUTS, timeouts);
        row(flood, Figure.ELECTIONS, ZERO);
        row(flood, Figure.FENCES, ZERO);
    }

    private void addRequests() {
        Topics few = new Topics(4, 1_000 / shrink, true);
        cpuRow(new Lookups("lookup-4-shared", few, false));
        cpuRow(new Lookups("lookup-300-shared", new Topics(300, few.each(), true), true));
        cpuRow(new Lookups("lookup-300-unshared", new Topics(300, few.each(), false), true));
        cpuRow(Lookups.oneAtATime("lookup-one-at-a-time", few));
        row(add(new OuterPortCost(few), "versus"), Figure.OUTER_RATIO);
        cpuRow(Registrations.inTurn(new Topics(8, 10_000 / shrink, true)));
        cpuRow(new Registrations(10_000 / shrink, false));
        Registrations changed = new Registrations(10_000 / shrink, true);
        cpuRow(changed);
        row(changed, Figure.LOG_BYTES);
        row(add(new WriteVisibility(), "versus"), Figure.VISIBLE_P90);
    }

    private void cpuRow(Scenario requests) {
        row(add(requests, "versus"), Figure.CPU);
    }

    private void addRestarts() {
        Restarts restarts = add(new Restarts(new Topics(4, 1_000 / shrink, true)), "cost");
        row(restarts, Figure.ONE_ANSWERS);
        row(restarts, Figure.ONE_ANSWERS_WITH_TLS);
        row(restarts, Figure.ONE_ANSWERS_WITHOUT_ARCHIVE);
        row(restarts, Figure.ALL_ANSWER);
        row(restarts, Figure.ALL_ANSWER_WITH_TLS);
        row(restarts, Figure.ALL_ANSWER_WITHOUT_ARCHIVE);
        row(restarts, Figure.FIRST_LOOKUPS_P99);
    }

    private void addIdle() {
        Idle idle = add(new Idle(new Topics(4, 100 / shrink, true)), "versus", "cost");
        row(idle, Figure.IDLE_CPU);
        row(idle, Figure.LATER_IDLE_CPU);
        row(idle, Figure.WAKE_UPS);
        row(idle, Figure.RESIDENT_MEMORY);
    }

    private void addFailovers(String profile) {
        killedLeaderRows(add(new Failover(Failover.Kind.KILLED, profile, false), "failover"));
        row(add(new Failover(Failover.Kind.PAUSED, profile, false), "failover"), Figure.MEDIAN_WAIT);
        row(add(new Failover(Failover.Kind.TERMINATED, profile, false), "failover"), Figure.LONGEST_WAIT);
    }

    private void addMasterLoss(MasterLoss loss) {
        row(add(loss, "failover"), Figure.MASTER_ROUTED);
        row(loss, Figure.FIRST_SEND);
    }

    private void addSecurity() {
        Topics topics = new Topics(4, 1_000 / shrink, true);
        securityRows(SecurityCost.ofLookups(topics, SecurityCost.Protection.UNSIGNED));
        securityRows(SecurityCost.ofLookups(topics, SecurityCost.Protection.SIGNED));
        securityRows(SecurityCost.ofLookups(topics, SecurityCost.Protection.TLS));
        securityRows(SecurityCost.ofRegistrations(10_000 / shrink, SecurityCost.Protection.SIGNED));
        securityRows(SecurityCost.ofRegistrations(10_000 / shrink, SecurityCost.Protection.TLS));
        killedLeaderRows(add(new Failover(Failover.Kind.KILLED, "steady", true), "security"));
        killedLeaderRows(add(new Failover(Failover.Kind.KILLED, "fast", true), "security"));
    }

    private void killedLeaderRows(Failover killed) {
        row(killed, Figure.MEDIAN_WAIT);
        row(killed, Figure.LONGEST_WAIT);
    }

    private void securityRows(SecurityCost cost) {
        add(cost, "security");
        row(cost, Figure.OPEN_CPU);
        row(cost, Figure.SECURED_CPU);
        row(cost, Figure.SECURED_RATIO);
    }

    private <S extends Benchmark> S add(S scenario, String... subcommands) {
        scenarios.add(scenario);
        for (String subcommand : subcommands) {
            selections.computeIfAbsent(subcommand, name -> new ArrayList<>()).add(scenario);
        }
        return scenario;
    }

    private void row(Scenario scenario, Figure figure) {
        row(scenario, figure, NONE);
    }

    private void row(Scenario scenario, Figure figure, Bound must) {
        lines.add(results -> Stream.ofNullable(results.get(scenario.name()))
                .map(rounds -> row(scenario.title(), rounds, figure, must)));
    }

    private static Row row(String subject, Rounds rounds, Figure figure, Bound must) {
        String title = subject + ": " + figure.title() + (figure.unit().isEmpty() ? "" : ", " + figure.unit());
        return new Row(title, rounds.stock(figure), rounds.ours(figure), must);
    }

    private void addInterfaces() {
        Deployment.all(shrink).forEach(deployment -> add(new Interfaces(deployment), "interfaces"));
        lines.add(results -> results.entrySet().stream()
                .filter(result -> result.getKey().startsWith(Interfaces.PREFIX))
                .flatMap(result -> Stream.of(Figure.CALL_TIME, Figure.CALL_CPU)
                        .map(figure -> row(
                                result.getKey().substring(Interfaces.PREFIX.length()),
                                result.getValue(),
                                figure,
                                NONE)))
                .filter(row -> row.ours().isPresent()));
    }

    private void growthRow(Flood small, Flood large, Figure figure, String what) {
        String title = "from " + small.topics() + " to " + large.topics() + ": growth of the " + what + ", times";
        lines.add(results -> {
            Rounds from = results.get(small.name());
            Rounds to = results.get(large.name());
            if (from == null || to == null) {
                return Stream.empty();
            }
            return Stream.of(new Row(
                    title,
                    factor(from.stock(figure), to.stock(figure)),
                    factor(from.ours(figure), to.ours(figure)),
                    NONE));
        });
    }

    private static Optional<Value> factor(Optional<Value> from, Optional<Value> to) {
        return from.filter(small -> !small.cutShort())
                .flatMap(small -> to.map(large -> new Value(large.amount() / small.amount(), large.cutShort())));
    }
}
