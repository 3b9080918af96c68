package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.rpc.inspect.ClientLists;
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

    public ClientSearch(ClientQuery query) {
        text = query.getSearch().toLowerCase(Locale.ROOT);
        limit = query.getLimit() > 0 ? Math.min(query.getLimit(), ClientLists.GROUPS_MAX) : ClientLists.GROUPS_MAX;
    }

    public ClientList list(List<ClientProfile> connections) {
        SortedMap<ClientGroup, Integer> sizes = new TreeMap<>(ClientLists.ORDER);
        connections.stream()
                .filter(connection -> !connection.isUnused())
                .map(ClientProfile::group)
                .filter(this::matches)
                .forEach(group -> sizes.merge(group, 1, Integer::sum));
        return ClientList.newBuilder()
                .addAllGroups(sizes.entrySet().stream()
                        .limit(limit)
                        .map(size -> size.getKey().toBuilder()
                                .setConnections(size.getValue())
                                .build())
                        .toList())
                .setMore(sizes.size() > limit)
                .setConnections(connections.size())
                .setUnused(count(connections, ClientProfile::isUnused))
                .setApplications(count(connections, ClientProfile::isApplication))
                .setWithAgent(count(connections, ClientProfile::isApplicationWithAgent))
                .setStayingOnHungNode(count(connections, ClientProfile::staysOnHungNode))
                .build();
    }

    private boolean matches(ClientGroup group) {
        return Stream.of(group.getHost(), group.getKind(), group.getLanguage(), group.getVersion(), group.getAgent())
                .anyMatch(field -> field.toLowerCase(Locale.ROOT).contains(text));
    }

    private static int count(List<ClientProfile> connections, Predicate<ClientProfile> condition) {
        return (int) connections.stream().filter(condition).count();
    }
}
