package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;

/**
 * Describes a change of a group that the rules have decided on.
 *
 * @param reason the part of a sentence after "because"; may be empty
 */
record FailoverChange(EventKind event, FailoverGroup next, String reason) {
    /** For a change whose reason the row itself keeps. */
    FailoverChange(EventKind event, FailoverGroup next) {
        this(event, next, next.status().reason());
    }
}
