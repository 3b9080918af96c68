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

/** Lists the benchmarks, and the rows and bounds of the table that each one fills. */
final class Catalog {
    static final TableOutage PICTURED_RESTART = new TableOutage(TableEvent.ALL_RESTART);
    static final TableOutage PICTURED_SPLIT = new TableOutage(TableEvent.SPLIT);
    static final Outage PICTURED_HANG = new Outage(Event.BROKER_HANGS, false);

    /** Lists the outages of the README's chart, and the one in which the race of the old client lasts longest. */
    static final List<Scenario> CHART =
            List.of(PICTURED_RESTART, PICTURED_SPLIT, PICTURED_HANG, new Outage(Event.HOST_HANGS, false));

    private static final Bound ZERO = atMost(0);
    private static final Bound STOCK = timesStock(1);

    /** Ten times the brokers or topics may cost this many times the time and memory. */
    private static final Bound GROWTH = atMost(12);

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
        addFailovers("steady");
        addFailovers("fast");

        addMasterLoss(MasterLoss.KILLED, Bound.stockPlus(0.2), 2);
        addMasterLoss(MasterLoss.HANGS, STOCK, MasterLoss.HEARTBEAT_TIMEOUT_SECONDS + 2);
        addMasterLoss(MasterLoss.HANGS_WITH_LEADER, timesStock(1 / 2.0), MasterLoss.HEARTBEAT_TIMEOUT_SECONDS + 5);
        FullRestart everything = add(new FullRestart(), "failover");
        row(everything, Figure.SEND_AFTER_BOTH, NONE, NONE);
        row(everything, Figure.SEND_AFTER_MASTER, NONE, NONE);
        selections.put("all", List.copyOf(scenarios));
        addSecurity();
        addOutages();
        for (Duration interval : List.of(Side.DEFAULT_POLL, Side.BEST_POLL)) {
            row(add(new Polls(new Topics(4, 1_000 / shrink, true), interval), "polls"), Figure.POLL_CPU, NONE, NONE);
        }
        for (String profile : List.of("steady", "fast")) {
            Calm calm = add(new Calm(profile), "calm");
            row(calm, Figure.ELECTIONS, ZERO, NONE);
            row(calm, Figure.REFUSALS, NONE, NONE);
            row(calm, Figure.LOOKUP_RATE, NONE, NONE);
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
        floodRows(add(flood(100, 3_000, true, false), "scale"));
        floodRows(add(flood(100, 3_000, false, false), "scale"));
        Flood large = add(flood(300, 10_000, true, true), "scale", "growth");
        floodRows(large);
        row(large, Figure.LIVE_HEAP, timesStock(1 / 5.0), timesStock(1 / 20.0));
        row(large, Figure.RESTART, STOCK, atMost(5));
        Flood unshared = add(flood(300, 10_000, false, false), "scale");
        floodRows(unshared);
        row(unshared, Figure.LIVE_HEAP, NONE, NONE);
        Flood fewTopics = flood(300, 1_000, true, false);
        row(fewTopics, Figure.FLOOD_TIME, timesStock(1.2), timesStock(1 / 2.0));
        for (Flood small : List.of(flood(30, 10_000, true, false), fewTopics)) {
            faultRows(add(small, "growth"));
            growthRow(small, large, Figure.FLOOD_TIME, "time");
            growthRow(small, large, Figure.LIVE_HEAP, "live heap");
        }
    }

    private Flood flood(int brokers, int topics, boolean shared, boolean restart) {
        String name = "flood-" + brokers + "x" + topics + (shared ? "-shared" : "-unshared");
        return new Flood(name, new Topics(brokers, topics / shrink, shared), shrink == 1 ? "4g" : "1g", restart);
    }

    private void floodRows(Flood flood) {
        for (Figure cost : List.of(Figure.FLOOD_TIME, Figure.FLOOD_CPU)) {
            if (flood.topics().shared()) {
                row(flood, cost, STOCK, timesStock(1 / 2.0));
            } else {
                row(flood, cost, timesStock(1.5), STOCK);
            }
        }
        row(flood, Figure.LOOKUP_P99, timesStock(1 / 10.0), NONE);
        faultRows(flood);
    }

    private void faultRows(Flood flood) {
        for (Figure fault : List.of(Figure.REFUSALS, Figure.TIMEOUTS, Figure.ELECTIONS, Figure.FENCES)) {
            row(flood, fault, ZERO, NONE);
        }
    }

    private void addRequests() {
        int topics = 1_000 / shrink;
        for (Lookups lookups : List.of(
                new Lookups("lookup-4-shared", new Topics(4, topics, true), false),
                new Lookups("lookup-300-shared", new Topics(300, topics, true), true),
                new Lookups("lookup-300-unshared", new Topics(300, topics, false), true))) {
            row(add(lookups, "versus"), Figure.CPU, timesStock(1 / 5.0), timesStock(1 / 20.0));
        }
        row(
                add(Lookups.oneAtATime("lookup-one-at-a-time", new Topics(4, topics, true)), "versus"),
                Figure.CPU,
                NONE,
                NONE);
        row(add(new OuterPortCost(new Topics(4, topics, true)), "versus"), Figure.OUTER_RATIO, atMost(1.05), NONE);
        row(add(Registrations.inTurn(new Topics(8, 10_000 / shrink, true)), "versus"), Figure.CPU, NONE, NONE);
        row(add(new Registrations(10_000 / shrink, false), "versus"), Figure.CPU, timesStock(1 / 15.0), NONE);
        Registrations changed = add(new Registrations(10_000 / shrink, true), "versus");
        row(changed, Figure.CPU, STOCK, timesStock(1 / 2.0));
        row(changed, Figure.LOG_BYTES, atMost(1_000), NONE);
        row(add(new WriteVisibility(), "versus"), Figure.VISIBLE_P90, atMost(20), atMost(5));
    }

    private void addRestarts() {
        Restarts restarts = add(new Restarts(new Topics(4, 1_000 / shrink, true)), "cost");
        row(restarts, Figure.ONE_ANSWERS, timesStock(0.9), NONE);
        row(restarts, Figure.ONE_ANSWERS_WITH_TLS, timesStock(0.9), NONE);
        row(restarts, Figure.ALL_ANSWER, STOCK, NONE);
        row(restarts, Figure.ALL_ANSWER_WITH_TLS, STOCK, NONE);
        row(restarts, Figure.FIRST_LOOKUPS_P99, STOCK, NONE);
    }

    private void addIdle() {
        Idle idle = add(new Idle(new Topics(4, 100 / shrink, true)), "versus", "cost");
        row(idle, Figure.IDLE_CPU, timesStock(4), STOCK);
        row(idle, Figure.WAKE_UPS, atMost(200), NONE);
        row(idle, Figure.RESIDENT_MEMORY, timesStock(0.95), NONE);
    }

    private void addFailovers(String profile) {
        killedLeaderRows(add(new Failover(Failover.Kind.KILLED, profile, false), "failover"));
        row(add(new Failover(Failover.Kind.PAUSED, profile, false), "failover"), Figure.MEDIAN_WAIT, NONE, NONE);
        row(
                add(new Failover(Failover.Kind.TERMINATED, profile, false), "failover"),
                Figure.LONGEST_WAIT,
                atMost(0.3),
                NONE);
    }

    private void addMasterLoss(MasterLoss loss, Bound routed, int firstSendSeconds) {
        row(add(loss, "failover"), Figure.MASTER_ROUTED, routed, NONE);
        row(loss, Figure.FIRST_SEND, atMost(firstSendSeconds), NONE);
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
        row(killed, Figure.MEDIAN_WAIT, atMost(fast ? 0.75 : 2), NONE);
        row(killed, Figure.LONGEST_WAIT, atMost(fast ? 1.5 : 3.5), NONE);
    }

    private void securityRows(SecurityCost cost, Bound ratio) {
        add(cost, "security");
        row(cost, Figure.OPEN_CPU, NONE, NONE);
        row(cost, Figure.SECURED_CPU, NONE, NONE);
        row(cost, Figure.SECURED_RATIO, ratio, NONE);
    }

    private <S extends Scenario> S add(S scenario, String... subcommands) {
        scenarios.add(scenario);
        for (String subcommand : subcommands) {
            selections.computeIfAbsent(subcommand, name -> new ArrayList<>()).add(scenario);
        }
        return scenario;
    }

    private void row(Scenario scenario, Figure figure, Bound must, Bound aim) {
        String title = scenario.title() + ": " + figure.title() + (figure.unit().isEmpty() ? "" : ", " + figure.unit());
        lines.add(results -> Optional.ofNullable(results.get(scenario.name()))
                .map(rounds -> new Row(title, rounds.stock(figure), rounds.ours(figure), must, aim)));
    }

    private void growthRow(Flood small, Flood large, Figure figure, String what) {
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
                    GROWTH,
                    NONE));
        });
    }

    private static Optional<Value> factor(Optional<Value> from, Optional<Value> to) {
        return from.filter(small -> !small.cutShort())
                .flatMap(small -> to.map(large -> new Value(large.amount() / small.amount(), large.cutShort())));
    }
}
