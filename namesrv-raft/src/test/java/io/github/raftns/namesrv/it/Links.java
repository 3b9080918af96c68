package io.github.raftns.namesrv.it;

import io.github.raftns.namesrv.replication.peer.LinkFilter;
import io.github.raftns.namesrv.state.cluster.Member;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Cuts and restores the links between the nodes of one cluster. Thread-safe. */
final class Links {
    private final Set<Direction> cut = ConcurrentHashMap.newKeySet();

    private record Direction(String from, String to) {
        Direction(Member from, Member to) {
            this(from.raft().toString(), to.raft().toString());
        }
    }

    LinkFilter of(Member self) {
        String here = self.raft().toString();
        return peer -> !cut.contains(new Direction(here, peer));
    }

    void cut(Member one, Member other) {
        cutCalls(one, other);
        cutCalls(other, one);
    }

    /** Stops the calls of one node to another. It still answers the calls of that other node. */
    void cutCalls(Member from, Member to) {
        cut.add(new Direction(from, to));
    }

    void mend(Member one, Member other) {
        cut.remove(new Direction(one, other));
        cut.remove(new Direction(other, one));
    }
}
