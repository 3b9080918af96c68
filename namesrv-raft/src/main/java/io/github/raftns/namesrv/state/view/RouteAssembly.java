package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicMapping;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Builds the route of a topic from what its brokers reported, by these rules:
 *
 * <ul>
 *   <li>A broker name counts when it has the topic and at least one live replica; one whose replicas are all fenced is
 *       as one without any.
 *   <li>A fence only moves traffic. If the route, or its part in the client's zone, has no live writable master, it
 *       keeps the masters that are merely silent ({@link GroupView#fallback}).
 *   <li>Permission is as reported, without write when the group's summary clears it: wiped by an operator, or acting
 *       master without a master.
 *   <li>An acting master stands under the master's number, and the topic's order configuration is shown, where the
 *       {@link RouteOptions} say so.
 *   <li>A mapping is shown under the broker it names itself; of two for one broker that of the higher epoch. It is not
 *       filtered by zone, as in stock.
 * </ul>
 */
final class RouteAssembly {
    private RouteAssembly() {}

    static TopicRoute whole(List<TopicReport> reports, BrokerGroupSummary[] summaries, RouteOptions options) {
        return route(reports, summaries, options, summary -> true);
    }

    static TopicRoute inZone(
            List<TopicReport> reports, BrokerGroupSummary[] summaries, RouteOptions options, String zone) {
        return route(reports, summaries, options, summary -> summary.servesZone(zone, options));
    }

    /** @param zone null for the whole route */
    static boolean hasWritableMaster(
            List<TopicReport> reports, BrokerGroupSummary[] summaries, RouteOptions options, String zone) {
        return IntStream.range(0, summaries.length)
                .anyMatch(i -> summaries[i] != null
                        && summaries[i].isWritable(reports.get(i).topic().config())
                        && (zone == null || summaries[i].servesZone(zone, options)));
    }

    private static TopicRoute route(
            List<TopicReport> reports,
            BrokerGroupSummary[] summaries,
            RouteOptions options,
            Predicate<BrokerGroupSummary> shown) {
        List<RouteGroup> groups = new ArrayList<>(summaries.length);
        List<RouteQueues> queues = new ArrayList<>(summaries.length);
        SortedMap<BrokerAddress, List<String>> filterServers = new TreeMap<>();
        SortedMap<BrokerName, TopicMapping> mappings = new TreeMap<>();
        for (int i = 0; i < summaries.length; i++) {
            BrokerGroupSummary summary = summaries[i];
            if (summary == null) {
                continue;
            }
            ReportedTopic reported = reports.get(i).topic();
            if (reported.mapping() != null) {
                mappings.merge(
                        reported.mapping().broker(),
                        reported.mapping(),
                        (one, other) -> other.epoch() > one.epoch() ? other : one);
            }
            if (shown.test(summary)) {
                groups.add(summary.shown(options));
                queues.add(queues(reports.get(i).broker(), reported.config(), summary));
                filterServers.putAll(summary.filterServers());
            }
        }
        String order = options.order() == null ? null : options.order().text();
        return new TopicRoute(groups, queues, filterServers, mappings, order);
    }

    private static RouteQueues queues(BrokerName broker, TopicConfig settings, BrokerGroupSummary summary) {
        Permission permission = summary.clearsWrite() ? settings.permission().withoutWrite() : settings.permission();
        return new RouteQueues(
                broker, settings.readQueues(), settings.writeQueues(), permission, settings.systemFlags());
    }
}
