package io.github.raftns.namesrv.replication.config;

import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.rpc.model.HostPort;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Maps the peers of one history to the addresses that they last announced. Thread-safe. */
public final class PeerAddresses {
    private final Map<Peer, Member> addresses = new ConcurrentHashMap<>();
    private volatile Set<Peer> answering = Set.of();

    /** Records the peers that have just answered. An address belongs to the peer that announced it last. */
    public void announce(Map<Peer, Member> peers) {
        addresses.putAll(peers);
        addresses
                .entrySet()
                .removeIf(known -> !peers.containsKey(known.getKey())
                        && peers.values().stream()
                                .anyMatch(member ->
                                        member.raft().equals(known.getValue().raft())));
        answering = Set.copyOf(peers.keySet());
    }

    public Optional<Member> of(Peer peer) {
        return Optional.ofNullable(addresses.get(peer));
    }

    /** Returns the peers of the last announcement. */
    public Set<Peer> answering() {
        return answering;
    }

    /** Returns the Raft address of the peer that JRaft's endpoint names. */
    public Optional<HostPort> locate(Endpoint endpoint) {
        return of(PeerIds.peerOf(endpoint)).map(Member::raft);
    }
}
