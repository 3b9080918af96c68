package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.ClientLists;
import io.github.raftns.rpc.inspect.HiddenCallers;
import io.github.raftns.rpc.wire.ClientGroup;
import io.github.raftns.rpc.wire.ClientList;
import io.github.raftns.rpc.wire.ClientQuery;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Groups and counts the connections of a node, and selects the groups that a {@code LIST_CLIENTS} request asks for. */
public final class ClientSearch {
    private final String text;
    private final int limit;
    private final boolean withGroups;
    private final boolean showsHosts;

    /** @param showsHosts if false, the connections of all hosts are counted together, and no search finds a host */
    public ClientSearch(ClientQuery query, boolean showsHosts) {
        this.showsHosts = showsHosts;
        text = query.getSearch().toLowerCase(Locale.ROOT);
        withGroups = !query.getWithoutGroups();
        limit = query.getLimit() > 0 ? Math.min(query.getLimit(), ClientLists.GROUPS_MAX) : ClientLists.GROUPS_MAX;
    }

    public ClientList list(List<ClientProfile> connections, RouteView view) {
        BrokerUseCount brokers = new BrokerUseCount(view);
        SortedMap<ClientGroup, ClientGroup.Builder> groups = new TreeMap<>(ClientLists.ORDER);
        connections.stream()
                .filter(connection -> withGroups && !connection.isUnused())
                .forEach(connection -> {
                    ClientGroup group = connection.group(showsHosts ? connection.host() : HiddenCallers.ADDRESS);
                    if (matches(group)) {
                        ClientLists.add(
                                groups.computeIfAbsent(group, ClientGroup::toBuilder),
                                1,
                                group.getAgentParts(),
                                brokers.avoidedBy(connection.brokers()));
                    }
                });
        return ClientList.newBuilder()
                .addAllGroups(ClientLists.first(groups.values(), limit))
                .setMore(groups.size() > limit)
                .addAllBrokers(brokers.count(connections))
                .setConnections(connections.size())
                .setUnused(count(connections, ClientProfile::isUnused))
                .setApplications(count(connections, ClientProfile::isApplication))
                .setWithAgent(count(connections, ClientProfile::isApplicationWithAgent))
                .setStayingOnHungNode(count(connections, ClientProfile::staysOnHungNode))
                .build();
    }

    private boolean matches(ClientGroup group) {
        return Stream.of(
                        group.getHost(),
                        group.getKind(),
                        ClientLists.shownKind(group),
                        group.getLanguage(),
                        group.getVersion(),
                        group.getAgent())
                .anyMatch(field -> field.toLowerCase(Locale.ROOT).contains(text));
    }

    private static int count(List<ClientProfile> connections, Predicate<ClientProfile> condition) {
        return (int) connections.stream().filter(condition).count();
    }
}
