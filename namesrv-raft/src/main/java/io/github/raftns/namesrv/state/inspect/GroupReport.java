package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.GroupFinding;
import io.github.raftns.rpc.inspect.GroupHealth;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Compares the failover groups with the routes of a view, for {@code ns status}, {@code ns explain} and the gauges. */
public final class GroupReport {
    private static final int LINES_MAX = 10;

    private final SortedMap<BrokerName, GroupHealth> groups = new TreeMap<>();

    public GroupReport(List<FailoverStatus> statuses, RouteView view) {
        for (FailoverStatus status : statuses) {
            BrokerName name = new BrokerName(status.getName());
            groups.put(name, new GroupHealth(status, routed(view.group(name))));
        }
    }

    private static Map<Long, String> routed(GroupView group) {
        Map<Long, String> routed = new HashMap<>();
        if (group != null) {
            group.replicas().forEach((id, replica) -> {
                if (!replica.isFenced()) {
                    routed.put(id.value(), replica.address().value());
                }
            });
        }
        return routed;
    }

    /** Describes the groups that have no master, and then those that are held, one line each. */
    public List<String> problems() {
        return lines(GroupFinding::isProblem);
    }

    /** Describes the groups whose master has no successor, one line each. */
    public List<String> warnings() {
        return lines(finding -> !finding.isProblem());
    }

    public long countWithoutMaster() {
        return groups.values().stream().filter(GroupHealth::lacksMaster).count();
    }

    /** Leaves out a group of one replica, which is not meant to have a successor and must raise no alert. */
    public long countWithoutSuccessor() {
        return groups.values().stream()
                .filter(health -> health.lacksSuccessor() && health.group().getReplicasCount() > 1)
                .count();
    }

    /** Returns why the group has no master or is held, if it is so. */
    Optional<GroupFinding> problemOf(BrokerName name) {
        return Optional.ofNullable(groups.get(name))
                .flatMap(GroupHealth::finding)
                .filter(GroupFinding::isProblem);
    }

    private List<String> lines(Predicate<GroupFinding> wanted) {
        List<GroupFinding> all = groups.values().stream()
                .flatMap(health -> health.finding().stream())
                .filter(wanted)
                .sorted(Comparator.comparing(GroupFinding::kind))
                .toList();
        List<String> lines = new ArrayList<>();
        all.stream().limit(LINES_MAX).forEach(finding -> lines.add(finding.line()));
        if (all.size() > LINES_MAX) {
            lines.add("These are " + LINES_MAX + " of " + all.size() + " groups. To see all, run: ns failover status");
        }
        return lines;
    }
}
