package io.github.raftns.namesrv.replication.leadership;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverCall;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Sends a call about broker failover to another member, once. Any thread; never blocks. */
public interface FailoverPeers {
    /** Completes with empty if the member gives no answer in time, and never exceptionally. */
    CompletionStage<Optional<FailoverAnswer>> callFailover(Member member, FailoverCall call, Duration timeout);

    /** Answers the calls of other members. */
    interface Handler {
        /** Answers every call with an empty reply, as a node that has received no broker's heartbeat. */
        Handler NONE = call -> CompletableFuture.completedStage(FailoverAnswer.getDefaultInstance());

        CompletionStage<FailoverAnswer> answer(FailoverCall call);
    }
}
