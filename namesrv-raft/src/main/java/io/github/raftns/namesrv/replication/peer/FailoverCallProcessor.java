package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverCall;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Passes another node's call about broker failover to this node's handler. */
final class FailoverCallProcessor extends PeerProcessor<FailoverCallRequest> {
    private final Supplier<Optional<RuntimeHandlers>> runtime;

    FailoverCallProcessor(Supplier<Optional<RuntimeHandlers>> runtime, Executor workers) {
        super(FailoverCallRequest.class, FailoverCallReply::new, workers);
        this.runtime = runtime;
    }

    @Override
    CompletionStage<byte[]> answer(FailoverCallRequest request) {
        return addressee(request, runtime)
                .failover()
                .answer(request.parse(FailoverCall.parser()))
                .thenApply(FailoverAnswer::toByteArray);
    }
}
