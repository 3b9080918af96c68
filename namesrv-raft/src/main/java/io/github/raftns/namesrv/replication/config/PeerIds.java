package io.github.raftns.namesrv.replication.config;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import java.util.Collection;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Translates between {@link Peer}s and JRaft's peer ids. JRaft takes a peer id for a host and a port, but never resolves
 * it. Here the host is the peer's name, so an address can change without a change of Raft's configuration.
 */
public final class PeerIds {
    private static final int UNUSED_PORT = 1;

    private PeerIds() {}

    /** Returns the name of the Raft group of a history. */
    public static String group(UUID historyId) {
        return "raftns-" + historyId;
    }

    public static PeerId of(Peer peer) {
        return new PeerId(endpointOf(peer), 0);
    }

    public static Endpoint endpointOf(Peer peer) {
        return new Endpoint(peer.toString(), UNUSED_PORT);
    }

    /** @throws IllegalArgumentException when the endpoint does not name a peer */
    public static Peer peerOf(Endpoint endpoint) {
        return Peer.parse(endpoint.getIp());
    }

    public static Set<Peer> peersOf(Collection<PeerId> ids) {
        return ids.stream().map(id -> peerOf(id.getEndpoint())).collect(Collectors.toSet());
    }

    public static Configuration of(RaftConfiguration configuration) {
        return new Configuration(
                configuration.voters().stream().map(PeerIds::of).toList(),
                configuration.learners().stream().map(PeerIds::of).toList());
    }
}
