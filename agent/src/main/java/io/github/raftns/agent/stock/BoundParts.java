package io.github.raftns.agent.stock;

import io.github.raftns.agent.client.Client;
import io.github.raftns.agent.client.Part;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Finds the parts for which a copy of RocketMQ has all fields and methods. It throws if a shared one is missing. */
public final class BoundParts {
    final ClientMembers members;
    private final Map<Part, String> missing = new EnumMap<>(Part.class);

    /** @param loader the class loader that defined the client */
    public BoundParts(ClassLoader loader, String rootPackage) {
        members = new ClientMembers(loader, rootPackage);
        check(Part.NAMESERVERS, StockNameServers.Members.class, StockNameServers.Members::new);
        check(Part.ROUTES, RouteMembers.class, RouteMembers::new);
        check(Part.SENDS, SendMembers.class, SendMembers::new);
        check(Part.CONSUMERS, ConsumerMembers.class, ConsumerMembers::new);
    }

    public static BoundParts ofProxy(ClassLoader loader) {
        BoundParts parts = new BoundParts(loader, Client.STOCK_PACKAGE);
        if (!parts.members.version.hasSupportedProxy()) {
            throw new UnsupportedClientException(
                    "RocketMQ proxy " + parts.members.version + " is not supported; use a proxy from 5.1.4 on");
        }
        parts.check(Part.NAMESERVERS, ProxyInstance.Members.class, ProxyInstance.Members::new);
        parts.check(Part.ROUTES, ProxyRoutes.Members.class, ProxyRoutes.Members::new);
        parts.check(Part.ROUTES, ProxyHeartbeatSender.Members.class, ProxyHeartbeatSender.Members::new);
        parts.check(Part.SENDS, ProxySends.Members.class, ProxySends.Members::new);
        return parts;
    }

    public Set<Part> active() {
        return Part.active(part -> !missing.containsKey(part));
    }

    /** Returns the parts that lack a member, each with a message for the user. */
    public Map<Part, String> missing() {
        return missing;
    }

    private <T> void check(Part part, Class<T> type, Function<ClientMembers, T> binding) {
        try {
            members.part(type, binding);
        } catch (UnsupportedClientException differs) {
            missing.put(part, differs.getMessage());
        }
    }
}
