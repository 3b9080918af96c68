package io.github.raftns.namesrv.request;

import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import java.util.concurrent.CompletionStage;

/** Carries out requests about broker failover, at the leader if need be. Any thread; never blocks. */
public interface FailoverRequests {
    /** Completes in less than the 3 s that a broker waits, and never exceptionally. */
    CompletionStage<FailoverReply> handle(FailoverRequest request, String requester);
}
