package io.github.raftns.namesrv.server.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.github.raftns.namesrv.state.inspect.LostBrokers;
import io.github.raftns.namesrv.state.inspect.MissingTopics;
import io.github.raftns.namesrv.state.inspect.OuterAddressReport;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.BrokerState;
import io.github.raftns.rpc.inspect.GroupHealth;
import io.github.raftns.rpc.inspect.TopicSpread;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.wire.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers {@code /api/problems} with the names that lack a master, a successor or topics, the held groups, the lost and
 * the avoided brokers, the old wipes, and the outer addresses that are missing or ignored. On request it also
 * lists the brokers that are down, fenced, starting, suspect, wiped or drained, so that the page has one list.
 */
final class ProblemList {
    private final List<Problem> problems = new ArrayList<>();

    /** Holds the detail and advice of those problems that have them. */
    private final Map<Subject, Text> texts = new HashMap<>();

    record Page(int total, List<Row> rows) {}

    /** @param text null if the problem has no detail and advice */
    record Row(
            @JsonUnwrapped Problem problem, @JsonUnwrapped Text text) {}

    record Problem(
            String kind,
            String name,
            String address,
            long sinceMillis,
            @JsonInclude(Include.NON_EMPTY) String reason) {
        Problem(String kind, String name, String address, long sinceMillis) {
            this(kind, name, address, sinceMillis, "");
        }
    }

    private record Subject(String kind, String name) {}

    record Text(String detail, String advice) {}

    ProblemList(
            RouteView view,
            List<GroupHealth> groups,
            List<BrokerList.Trouble> troubles,
            List<LostBrokers.Departure> lost,
            List<Finding> avoided,
            long nowMillis) {
        groups.forEach(health -> health.finding()
                .ifPresent(found -> texts.put(
                        new Subject(found.kind().toString(), health.group().getName()),
                        new Text(found.detail(), found.advice()))));
        avoided.forEach(found -> texts.put(
                new Subject(found.getCause(), found.getBroker()), new Text(found.getDetail(), found.getAdvice())));
        Stream<String> onlySlaves = view.groups().stream()
                .filter(GroupView::lacksMaster)
                .map(group -> group.name().value());
        add(Stream.concat(onlySlaves, names(groups, GroupHealth::lacksMaster))
                .distinct()
                .map(name -> new Problem("no-master", name, "", 0)));
        add(view.failoverGroups()
                .filter(FailoverGroup::isHeld)
                .map(group -> new Problem(
                        "held", group.name().value(), "", group.status().sinceMillis())));
        add(lost.stream()
                .map(left -> new Problem(
                        "lost", left.name().value(), left.replica().address().value(), left.timeMillis())));
        addStates(troubles, BrokerState.DOWN, BrokerState.FENCED);
        add(avoided.stream().map(found -> new Problem(found.getCause(), found.getBroker(), "", 0)));
        add(names(groups, GroupHealth::lacksSuccessor).map(name -> new Problem("no-successor", name, "", 0)));
        addStates(troubles, BrokerState.STARTING, BrokerState.SUSPECT);
        add(view.groups().stream()
                .filter(group -> group.hasOldWipe(nowMillis))
                .map(group -> new Problem(
                        "old-wipe", group.name().value(), "", group.row().mask().sinceMillis())));
        addStates(troubles, BrokerState.WIPED, BrokerState.DRAINED);
        Map<BrokerName, BrokerName> empty = new MissingTopics(view).emptyMasters();
        empty.forEach((name, source) -> texts.put(
                new Subject("no-topics", name.value()),
                new Text(
                        "It has no application topic, so it gets no messages.",
                        "To see the plan that copies those of its cluster, run: "
                                + TopicSpread.command(source, name))));
        add(empty.keySet().stream().map(name -> new Problem("no-topics", name.value(), "", 0)));
        OuterAddressReport outer = new OuterAddressReport(view);
        add(outer.brokersWithoutMapping()
                .map(broker -> new Problem(
                        "no-outer-address",
                        broker.name().value(),
                        broker.address().value(),
                        0)));
        add(outer.ignoredKeys().stream()
                .map(OuterAddressMapping.Key::split)
                .map(key -> new Problem("bad-outer-address", key.broker(), key.registered(), 0)));
    }

    private static Stream<String> names(List<GroupHealth> groups, Predicate<GroupHealth> wanted) {
        return groups.stream().filter(wanted).map(health -> health.group().getName());
    }

    /** A wipe that is listed as old is not listed again. */
    private void addStates(List<BrokerList.Trouble> troubles, BrokerState... states) {
        Set<String> oldWipes = problems.stream()
                .filter(problem -> problem.kind().equals("old-wipe"))
                .map(Problem::name)
                .collect(Collectors.toSet());
        for (BrokerState state : states) {
            add(troubles.stream()
                    .filter(trouble -> trouble.state() == state
                            && !(state == BrokerState.WIPED && oldWipes.contains(trouble.name())))
                    .map(trouble -> new Problem(
                            state.toString(),
                            trouble.name(),
                            trouble.address(),
                            trouble.sinceMillis(),
                            trouble.reason())));
        }
    }

    private void add(Stream<Problem> ofOneKind) {
        ofOneKind
                .sorted(Comparator.comparing(Problem::name, NaturalOrder::compare))
                .forEach(problems::add);
    }

    Page page(int limit) {
        List<Row> rows = problems.stream()
                .limit(limit)
                .map(problem -> new Row(problem, texts.get(new Subject(problem.kind(), problem.name()))))
                .toList();
        return new Page(problems.size(), rows);
    }
}
