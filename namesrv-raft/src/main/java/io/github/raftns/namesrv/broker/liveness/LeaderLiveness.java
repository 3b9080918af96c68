package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Receives, on the leader, the liveness information and requests that members send. Any thread; never blocks. */
public interface LeaderLiveness {
    /** Applies a member's report; accepted only while this node leads. */
    HeartbeatReportResult handleReport(HeartbeatReport report);

    /**
     * Counts a registration that this leader wrote as a heartbeat, even if the member's report of it is lost.
     *
     * @param atNanos when it arrived, on this node's monotonic clock; the broker may have sent it some time before
     */
    void registered(BrokerKey broker, Epoch epoch, long atNanos);

    /**
     * Records a heartbeat, and finds out whether the broker is still registered after it. Waits for an eviction that
     * has already been proposed.
     *
     * @return {@code Unchanged} if it is registered, with a full lease; {@code Refused} if it has gone;
     *     {@code NotLeader}; or {@code Unknown}. Never completes exceptionally
     */
    CompletionStage<Outcome> confirm(BrokerKey broker, Epoch epoch);

    /**
     * Finds out whether the process that last registered as this broker has ended, in which case a request on a new
     * connection comes from a new process. It has ended if a restart is suspected and none of the connections on
     * which it registered, at any member, answers a probe. Never completes exceptionally.
     *
     * @return empty if this node does not lead
     */
    CompletionStage<Optional<Boolean>> hasProcessEnded(BrokerIdentity broker, RestartCheck check);

    /**
     * Removes a broker at once that was seen to close all its connections and whose address answers no member, so that a
     * successor can take its id.
     *
     * @return whether the registration has gone. Never completes exceptionally
     */
    CompletionStage<Boolean> removeIfDead(BrokerKey broker, Epoch epoch);

    /** Returns whether this registration has an open connection to this node. */
    boolean hasChannel(BrokerKey broker, Epoch epoch);
}
