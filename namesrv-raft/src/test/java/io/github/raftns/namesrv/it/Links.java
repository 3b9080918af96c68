package io.github.raftns.namesrv.it;

import io.github.raftns.namesrv.cluster.Member;
import io.github.raftns.namesrv.replication.peer.LinkFilter;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Cuts and restores the links between the nodes of one cluster, always in both directions. Thread-safe. */
final class Links {
    private final Set<Set<String>> cut = ConcurrentHashMap.newKeySet();

    LinkFilter of(Member self) {
        String here = self.raft().toString();
        return peer -> !cut.contains(Set.of(here, peer));
    }

    void cut(Member one, Member other) {
        cut.add(link(one, other));
    }

    void mend(Member one, Member other) {
        cut.remove(link(one, other));
    }

    private static Set<String> link(Member one, Member other) {
        return Set.of(one.raft().toString(), other.raft().toString());
    }
}
