package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.row.StateDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares this node's state digest with those that the other nodes report for the same log index. A mismatch is
 * remembered until that node agrees or no longer answers, because a round may find no index that both know.
 *
 * <p>Only nodes of the same build can prove this state damaged. Two builds may apply an entry differently, and then
 * the majority need not be the one that is right.
 */
final class DigestCheck {
    private final SortedMap<String, String> mismatches = new TreeMap<>(); // the alarm for each peer

    /**
     * Records the digests of one round.
     *
     * @return why this node's state counts as damaged, if a majority of the voters runs its build and agrees on
     *     another digest
     */
    Optional<String> compare(NodeReport self, long index, Optional<StateDigest> own, Collection<HelloReply> replies) {
        History history = self.disk().history().orElseThrow();
        Map<Peer, HelloReply> answered = new HashMap<>();
        for (HelloReply reply : replies) {
            if (reply.report().isIn(history)) {
                reply.report().peer().ifPresent(peer -> answered.put(peer, reply));
            }
        }
        mismatches
                .keySet()
                .retainAll(answered.keySet().stream().map(Peer::toString).toList());
        if (own.isEmpty()) {
            return Optional.empty();
        }
        Map<StateDigest, List<Peer>> differing = new HashMap<>();
        answered.forEach((peer, reply) -> reply.digest().ifPresent(digest -> {
            if (digest.equals(own.get())) {
                mismatches.remove(peer.toString());
            } else {
                if (runSameBuild(self, reply.report())) {
                    differing.computeIfAbsent(digest, none -> new ArrayList<>()).add(peer);
                }
                mismatches.putIfAbsent(
                        peer.toString(),
                        "the state digest at index " + index + " is " + own.get() + " here but " + digest + " on node "
                                + peer.id() + advice(self, reply.report()));
            }
        }));
        return differing.entrySet().stream()
                .filter(entry -> self.configuration().isQuorum(entry.getValue()))
                .findFirst()
                .map(entry -> "the state digest at index " + index + " is " + own.get()
                        + ", but a majority of the voters has " + entry.getKey());
    }

    List<String> alarms() {
        return List.copyOf(mismatches.values());
    }

    private static boolean runSameBuild(NodeReport self, NodeReport other) {
        return other.version().equals(self.version()) && other.build().equals(self.build());
    }

    private static String advice(NodeReport self, NodeReport other) {
        String verify = "; run \"ns verify --deep\" to see the rows that differ";
        if (runSameBuild(self, other)) {
            return verify;
        }
        String difference = other.version().equals(self.version())
                ? "build " + other.build() + " and not " + self.build()
                : "release " + other.version() + " and not " + self.version();
        return ", which runs " + difference + "; do not go on with the upgrade" + verify;
    }
}
