package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.wire.ClientGroup;
import io.github.raftns.rpc.wire.ClientList;
import io.github.raftns.rpc.wire.ClientReport;
import io.github.raftns.rpc.wire.MissingNode;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Orders and limits the replies to {@code LIST_CLIENTS}, and merges those of several nodes. */
public final class ClientLists {
    /** A node accepts this many connections, so one reply can hold all its groups. */
    public static final int GROUPS_MAX = 20_000;

    /**
     * Orders groups by all fields that identify them. It ignores their sizes, so a group among the first of the cluster
     * is also among the first of each node that has it, and lists that were cut still add up correctly.
     */
    public static final Comparator<ClientGroup> ORDER = Comparator.comparing(ClientGroup::getStaysOnHungNode)
            .reversed()
            .thenComparing(ClientGroup::getKind)
            .thenComparing(ClientGroup::getHost)
            .thenComparing(ClientGroup::getLanguage)
            .thenComparing(ClientGroup::getVersion)
            .thenComparing(ClientGroup::getAgent)
            .thenComparing(ClientGroup::getProxy);

    private static final int AVOIDED_BROKERS_MAX = 8;

    private ClientLists() {}

    /** Returns up to {@code limit} of the groups, which come in {@link #ORDER}. Those that avoid a broker go first. */
    public static List<ClientGroup> first(Collection<ClientGroup.Builder> groups, int limit) {
        return groups.stream()
                .sorted(Comparator.comparing(group -> group.getAvoidedBrokersCount() == 0))
                .limit(limit)
                .map(ClientGroup.Builder::build)
                .toList();
    }

    /** Returns the kind as {@code ns} and the console show it, which tells RocketMQ's proxy from other applications. */
    public static String shownKind(ClientGroup group) {
        return group.getProxy().isEmpty() ? group.getKind() : "proxy/" + group.getProxy();
    }

    /** Adds connections to a group, and returns it. */
    public static ClientGroup.Builder add(
            ClientGroup.Builder group, int connections, String agentParts, List<String> avoidedBrokers) {
        List<String> former = group.getAvoidedBrokersList();
        List<String> avoided = Stream.concat(former.stream(), avoidedBrokers.stream())
                .distinct()
                .sorted()
                .limit(AVOIDED_BROKERS_MAX)
                .toList();
        return group.setConnections(group.getConnections() + connections)
                .setAgentParts(commonParts(group.getAgentParts(), agentParts))
                .clearAvoidedBrokers()
                .addAllAvoidedBrokers(avoided);
    }

    /** Intersects two lists of parts. Empty means unknown: an agent reports only on the connection that it uses. */
    private static String commonParts(String some, String others) {
        if (some.isEmpty() || others.isEmpty()) {
            return some + others;
        }
        List<String> common = Stream.of(some.split(","))
                .filter(List.of(others.split(","))::contains)
                .toList();
        return common.isEmpty() ? "none" : String.join(",", common);
    }

    /**
     * Adds up the lists of the nodes.
     *
     * @param lists by node id, in the order in which the nodes are to be named
     * @param limit the number of groups that each node was asked for
     */
    public static ClientReport merge(Map<String, ClientList> lists, List<MissingNode> missing, int limit) {
        ClientList.Builder all = ClientList.newBuilder();
        SortedMap<ClientGroup, ClientGroup.Builder> groups = new TreeMap<>(ORDER);
        lists.forEach((node, list) -> {
            all.setMore(all.getMore() || list.getMore())
                    .setConnections(all.getConnections() + list.getConnections())
                    .setUnused(all.getUnused() + list.getUnused())
                    .setApplications(all.getApplications() + list.getApplications())
                    .setWithAgent(all.getWithAgent() + list.getWithAgent())
                    .setStayingOnHungNode(all.getStayingOnHungNode() + list.getStayingOnHungNode());
            for (ClientGroup group : list.getGroupsList()) {
                ClientGroup.Builder sum =
                        groups.computeIfAbsent(group, first -> first.toBuilder().clearConnections());
                add(sum, group.getConnections(), group.getAgentParts(), group.getAvoidedBrokersList())
                        .addNodes(node);
            }
        });
        all.addAllGroups(first(groups.values(), limit));
        all.addAllBrokers(AvoidedBrokers.sum(lists.values()));
        all.setMore(all.getMore() || groups.size() > limit);
        return ClientReport.newBuilder()
                .setClients(all)
                .addAllNodes(lists.keySet())
                .addAllMissing(missing)
                .build();
    }
}
