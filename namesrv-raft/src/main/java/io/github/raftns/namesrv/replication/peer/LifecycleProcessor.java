package io.github.raftns.namesrv.replication.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.replication.lifecycle.PeerCallHandler;
import io.github.raftns.namesrv.wire.PeerMessages;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Passes another node's report or command to this node's {@link PeerCallHandler}. */
final class LifecycleProcessor extends PeerProcessor<LifecycleRequest> {
    private final PeerCallHandler handler;

    LifecycleProcessor(PeerCallHandler handler, Executor workers) {
        super(LifecycleRequest.class, LifecycleReply::new, workers);
        this.handler = handler;
    }

    /** Answers with no bytes while the node has no report. */
    @Override
    CompletionStage<byte[]> answer(LifecycleRequest request) {
        try {
            PeerMessages.LifecycleCall call = PeerMessages.LifecycleCall.parseFrom(request.content());
            return switch (call.getCallCase()) {
                case HELLO ->
                    CompletableFuture.completedFuture(handler.hello(HelloCodec.helloOf(call.getHello()))
                            .map(reply -> HelloCodec.toWire(reply).toByteArray())
                            .orElse(new byte[0]));
                case ADMIN_REQUEST ->
                    handler.administerHere(AdminRequest.parseFrom(call.getAdminRequest()))
                            .thenApply(AdminReply::toByteArray);
                case CALL_NOT_SET -> throw new IllegalArgumentException("this release does not know the call");
            };
        } catch (InvalidProtocolBufferException unreadable) {
            throw new IllegalArgumentException("the call is not readable: " + unreadable.getMessage(), unreadable);
        }
    }
}
