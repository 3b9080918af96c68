package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.state.inspect.ClientProfile;
import io.github.raftns.rpc.message.BrokerUse;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.server.Peer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps a {@link ClientProfile} for each open connection. Only a connection's event loop writes its entry, and any
 * thread may read all. A request that shows nothing new costs one read of the map, without a lock or an allocation.
 */
public final class ConnectedClients {
    private final Map<Peer, ClientProfile> profiles = new ConcurrentHashMap<>();

    /** The broker that has last registered on a connection. */
    private final Map<Peer, BrokerIdentity> brokers = new ConcurrentHashMap<>();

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

    /** Records an agent's report, or the broker that registers. Call it only for a request that is allowed. */
    void requestAllowed(Peer peer, RequestHeader request, Request content) {
        if (content instanceof RegisterBrokerRequest registration && profiles.containsKey(peer)) {
            brokers.put(peer, registration.broker());
        }
        BrokerUse report = request.extended() ? request.extensions().brokers() : null;
        if (report != null) {
            profiles.computeIfPresent(peer, (open, known) -> known.withBrokers(report));
        }
        String parts = request.extended() ? request.extensions().parts() : null;
        if (parts != null) {
            profiles.computeIfPresent(peer, (open, known) -> known.withParts(parts));
        }
    }

    void closed(Peer peer) {
        profiles.remove(peer);
        brokers.remove(peer);
    }

    /**
     * Returns the RocketMQ release of each connected broker. It leaves out one whose connections disagree, as they can
     * just after an upgrade.
     */
    public Map<BrokerIdentity, String> brokerVersions() {
        Map<BrokerIdentity, String> versions = new HashMap<>();
        brokers.forEach((peer, broker) -> {
            ClientProfile profile = profiles.get(peer);
            if (profile != null) {
                versions.merge(broker, profile.release(), (one, other) -> one.equals(other) ? one : "");
            }
        });
        versions.values().removeIf(String::isEmpty);
        return versions;
    }

    public List<ClientProfile> profiles() {
        return List.copyOf(profiles.values());
    }
}
