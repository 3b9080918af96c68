package io.github.raftns.client.call;

import io.github.raftns.client.api.Freshness.Level;
import io.github.raftns.client.cluster.History;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.ReadFreshness;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.LogIndex;
import java.time.Duration;
import java.util.SortedMap;

/**
 * Computes the log index that a node must have applied to answer one read.
 *
 * <p>If the caller already has a route and wants nothing older, any node may confirm that it is unchanged: the route is
 * no older because that node is behind. Lookups of known routes therefore wait for no node to catch up, which none can
 * do during an election. A node that returns anything else must show that it is not behind. Any thread.
 */
final class ReadRequirement {
    private final Level level;
    private final LogIndex least;
    /** The index that a node needs to reply {@code NOT_CHANGED}. */
    private final LogIndex leastUnchanged;

    private volatile boolean strict;

    ReadRequirement(Call call, History history) {
        this.level = call.freshness().level();
        this.least = switch (level) {
            case LOCAL -> LogIndex.NONE;
            case SEEN, LINEARIZABLE -> history.seen();
            case AT_LEAST -> call.freshness().index();
        };
        this.leastUnchanged = level == Level.SEEN && call.fields().containsKey(ExtensionFields.TAG)
                ? history.routeChanged(call.fields().get("topic"))
                : least;
    }

    /** The index that is sent to nodes as the requirement. */
    LogIndex index() {
        return strict ? least : leastUnchanged;
    }

    /** Returns the index that the node must have applied for this response to count. */
    LogIndex of(IncomingResponse answer) {
        return answer.code() == ResponseCode.NOT_CHANGED ? leastUnchanged : least;
    }

    /** Sends the full requirement from now on. Returns false if it was being sent already. */
    boolean insist() {
        boolean more = !strict && !leastUnchanged.equals(least);
        strict |= more;
        return more;
    }

    /**
     * Adds the requirement to a request. It omits an index that the node has reached, as its view never goes back.
     *
     * @param reached the index in the node's latest response
     * @param timeout how long the node may wait to catch up
     */
    void addTo(SortedMap<String, String> fields, LogIndex reached, Duration timeout) {
        if (level == Level.LINEARIZABLE) {
            ReadFreshness.linearizable(timeout).addTo(fields);
        } else if (index().compareTo(reached) > 0) {
            ReadFreshness.atLeast(index().value(), timeout).addTo(fields);
        }
    }
}
