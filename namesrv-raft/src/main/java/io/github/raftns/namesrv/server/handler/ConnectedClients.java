package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.state.inspect.ClientProfile;
import io.github.raftns.rpc.message.BrokerUse;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.server.Peer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps a {@link ClientProfile} for each open connection. Only a connection's event loop writes its entry, and any
 * thread may read all. A request that shows nothing new costs one read of the map, without a lock or an allocation.
 */
public final class ConnectedClients {
    private final Map<Peer, ClientProfile> profiles = new ConcurrentHashMap<>();

    void opened(Peer peer) {
        profiles.put(peer, ClientProfile.UNUSED);
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged profile is the same object
    void requestReceived(Peer peer, RequestHeader header, Request request) {
        ClientProfile known = profiles.get(peer);
        if (known == null) {
            return; // the connection is not open
        }
        ClientProfile next = known.after(peer.announcedHost(), header, request);
        if (next != known) {
            profiles.put(peer, next);
        }
    }

    /** Keeps the report of an agent, if the request has one. Call it only for a request that is allowed. */
    void requestAllowed(Peer peer, RequestHeader request) {
        BrokerUse report = request.extended() ? request.extensions().brokers() : null;
        if (report != null) {
            profiles.computeIfPresent(peer, (open, known) -> known.withBrokers(report));
        }
    }

    void closed(Peer peer) {
        profiles.remove(peer);
    }

    public List<ClientProfile> profiles() {
        return List.copyOf(profiles.values());
    }
}
