package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;

/** Observes the messages that nodes send each other. */
public interface PeerTrafficListener {
    /** Called when a forwarded request has reached another node. */
    default void forwarded(LeaderRequest request) {}

    /** The leader answers the request, perhaps after it has probed the broker for a second. */
    default void answered(LeaderRequest request, Outcome outcome) {}

    /** Called when a node passes a request to the leader, which may be itself, whether or not the request arrives. */
    default void handedOver(SimulatedNode by, LeaderRequest request) {}

    /** Called when a leader queries a member before an eviction, whether or not the query arrives. */
    default void asked(SimulatedNode leader, Member member, LivenessQuery query) {}
}
