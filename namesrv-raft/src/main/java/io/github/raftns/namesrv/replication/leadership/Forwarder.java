package io.github.raftns.namesrv.replication.leadership;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Sends a request from this node to another member, once and without retries. Any thread; never blocks. */
public interface Forwarder {
    /**
     * Sends a write to the leader. Completes with {@code NotLeader} if it was certainly not accepted (no connection, or
     * that node does not lead), and with {@code Unknown} on a timeout. {@code Applied} and {@code Unchanged} refer to
     * the leader's state; the caller must wait for its own to catch up. Never completes exceptionally.
     */
    CompletionStage<Outcome> forward(Member leader, LeaderRequest request, Duration timeout);

    /** Sends a heartbeat report to the leader. Never completes exceptionally. */
    CompletionStage<HeartbeatReportResult> report(Member leader, HeartbeatReport report, Duration timeout);

    /**
     * Asks a member what it knows of some brokers; empty if it is unreachable or does not reply in time. Never
     * completes exceptionally.
     */
    CompletionStage<Optional<LivenessReply>> ask(Member member, LivenessQuery query, Duration timeout);
}
