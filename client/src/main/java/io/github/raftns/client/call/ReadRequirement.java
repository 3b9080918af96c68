package io.github.raftns.client.call;

import io.github.raftns.client.api.Freshness.Level;
import io.github.raftns.client.cluster.History;
import io.github.raftns.rpc.message.Freshness;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.Marker;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.LogIndex;
import java.time.Duration;
import java.util.SortedMap;

/**
 * How far a node must be for its answer to one read.
 *
 * <p>Where the caller has been told something before, and wants nothing older than that, any node may tell it once more:
 * it is no older for the node's being behind. So lookups of known routes wait for no node to catch up, which none can
 * during an election. A node that tells something else has to show that it is not behind. Any thread.
 */
final class ReadRequirement {
    private final Level level;
    private final LogIndex least;
    /** For the answer that nothing has changed. */
    private final LogIndex leastUnchanged;

    private volatile boolean strict;

    ReadRequirement(Call call, History history) {
        this.level = call.freshness().level();
        this.least = switch (level) {
            case LOCAL -> LogIndex.NONE;
            case SEEN, LINEARIZABLE -> history.seen();
            case AT_LEAST -> call.freshness().index();
        };
        this.leastUnchanged = level == Level.SEEN && call.fields().containsKey(Marker.TAG)
                ? history.routeChanged(call.fields().get("topic"))
                : least;
    }

    /** The index from which on a node is asked without further ado. */
    LogIndex index() {
        return strict ? least : leastUnchanged;
    }

    /** The least index of this answer. */
    LogIndex of(IncomingResponse answer) {
        return answer.code() == ResponseCode.NOT_CHANGED ? leastUnchanged : least;
    }

    /** From now on nodes are told how far they must be. @return false when they were told already */
    boolean insist() {
        boolean more = !strict && !leastUnchanged.equals(least);
        strict |= more;
        return more;
    }

    /**
     * Says nothing where the node is known to be that far: its view never goes back.
     *
     * @param reached by the node when it answered last
     * @param patience that the node may have
     */
    void addTo(SortedMap<String, String> fields, LogIndex reached, Duration patience) {
        if (level == Level.LINEARIZABLE) {
            Freshness.linearizable(patience).addTo(fields);
        } else if (index().compareTo(reached) > 0) {
            Freshness.atLeast(index().value(), patience).addTo(fields);
        }
    }
}
