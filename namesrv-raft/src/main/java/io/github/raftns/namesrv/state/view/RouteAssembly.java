package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.StockQueueOrder;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicMapping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Builds the route of a topic from what its brokers reported, by these rules:
 *
 * <ul>
 *   <li>A broker name counts when it has the topic and a replica that is {@linkplain GroupView#listed listed}.
 *   <li>A merely silent master stays as it was, since any change would move keys to other queues. It loses its write
 *       permission only if the topic is named as unordered and has no {@link OrderMark}, and the route, or its part in
 *       the client's zone, has a live writable master.
 *   <li>Broker names come sorted, or in the {@link StockQueueOrder} where the {@link RouteOptions} say so.
 *   <li>The permission is the reported one. It loses the write bit if the group is wiped or drained, or has an acting
 *       master in place of its master.
 *   <li>An acting master is shown under id 0, and the topic's order configuration is shown, where the
 *       {@link RouteOptions} say so.
 *   <li>A static topic's mapping is shown under the broker name that the mapping names. If two name the same one, the
 *       higher epoch wins. As in stock, mappings are not filtered by zone.
 * </ul>
 */
final class RouteAssembly {
    private RouteAssembly() {}

    /**
     * @param summaries one for each report; null where the broker name is not listed
     * @param ordered whether the topic has an {@link OrderMark}
     * @param zone null for the whole route
     */
    static TopicRoute route(
            List<TopicReport> reports,
            BrokerGroupSummary[] summaries,
            RouteOptions options,
            boolean ordered,
            String zone) {
        boolean fenceTakesWrite = fenceTakesWrite(reports, summaries, options, ordered, zone);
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
            if (isShown(summary, options, zone)) {
                groups.add(summary.shown(options));
                boolean clearsWrite = summary.clearsWrite() || (fenceTakesWrite && summary.masterSilent());
                queues.add(queues(reports.get(i).broker(), reported.config(), clearsWrite));
                filterServers.putAll(summary.filterServers());
            }
        }
        if (options.stockQueueOrder()) {
            Comparator<String> names = StockQueueOrder.among(reports.size());
            groups.sort(Comparator.comparing(group -> group.name().value(), names));
            queues.sort(Comparator.comparing(entry -> entry.broker().value(), names));
        }
        String order = options.order() == null ? null : options.order().text();
        return new TopicRoute(groups, queues, filterServers, mappings, order);
    }

    /** The report of one broker name is enough to mark a topic. */
    static Optional<OrderMark> orderMark(List<TopicReport> reports, RouteOptions options) {
        return options.hasOrderItem()
                ? Optional.of(OrderMark.ORDER_TOPIC_CONFIG)
                : reports.stream()
                        .map(report -> report.topic().mark())
                        .filter(Objects::nonNull)
                        .min(Comparator.naturalOrder());
    }

    /** Returns whether the merely silent masters of this {@link #route} lose their write permission. */
    static boolean fenceTakesWrite(
            List<TopicReport> reports,
            BrokerGroupSummary[] summaries,
            RouteOptions options,
            boolean ordered,
            String zone) {
        return options.unordered()
                && !ordered
                && IntStream.range(0, summaries.length)
                        .anyMatch(i -> summaries[i] != null
                                && summaries[i].isWritable(
                                        reports.get(i).topic().config())
                                && isShown(summaries[i], options, zone));
    }

    private static boolean isShown(BrokerGroupSummary summary, RouteOptions options, String zone) {
        return zone == null || summary.servesZone(zone, options);
    }

    private static RouteQueues queues(BrokerName broker, TopicConfig settings, boolean clearsWrite) {
        Permission permission = clearsWrite ? settings.permission().withoutWrite() : settings.permission();
        return new RouteQueues(
                broker, settings.readQueues(), settings.writeQueues(), permission, settings.systemFlags());
    }
}
