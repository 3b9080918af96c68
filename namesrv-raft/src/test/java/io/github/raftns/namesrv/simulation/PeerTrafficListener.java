package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.replication.leadership.LivenessQuery;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.command.LeaderRequest;

/** Observes the messages that nodes send each other. */
public interface PeerTrafficListener {
    /** This has reached another node. */
    default void forwarded(LeaderRequest request) {}

    /** That node gives it to the leader, itself or another, whether it arrives or not. */
    default void handedOver(SimulatedNode by, LeaderRequest request) {}

    /** That leader asks a member before an eviction, whether the question arrives or not. */
    default void asked(SimulatedNode leader, Member member, LivenessQuery query) {}
}
