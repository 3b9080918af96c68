package io.github.raftns.namesrv.admin;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.lifecycle.AdminReplies;
import io.github.raftns.namesrv.request.ClusterAdministration;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes on the commands of callers that are on this host or hold the node's token, and refuses all others. */
public final class AdminGateway implements ClusterAdministration {
    private static final Logger LOG = LoggerFactory.getLogger(AdminGateway.class);

    private final AdminToken token;
    private final Function<AdminRequest, CompletionStage<AdminReply>> commands;

    public AdminGateway(AdminToken token, Function<AdminRequest, CompletionStage<AdminReply>> commands) {
        this.token = token;
        this.commands = commands;
    }

    @Override
    public CompletionStage<byte[]> handle(ByteBuffer request, String requester, boolean fromLoopback) {
        return execute(request, requester, fromLoopback)
                .exceptionally(failure -> {
                    LOG.error("a cluster command failed", failure);
                    return AdminReplies.of(AdminResult.UNAVAILABLE, "the command failed; the node's log says why");
                })
                .thenApply(AdminReply::toByteArray);
    }

    private CompletionStage<AdminReply> execute(ByteBuffer bytes, String requester, boolean fromLoopback) {
        AdminRequest request;
        try {
            request = AdminRequest.parseFrom(bytes);
        } catch (InvalidProtocolBufferException unreadable) {
            return AdminReplies.now(AdminResult.REFUSED, "the request is not readable: " + unreadable.getMessage());
        }
        if (!fromLoopback && !token.matches(request.getToken())) {
            return AdminReplies.now(
                    AdminResult.NOT_AUTHORIZED,
                    "cluster commands are accepted only over loopback, or with the file " + AdminToken.FILE_NAME
                            + " from this node's data directory");
        }
        return commands.apply(request.toBuilder().setRequester(requester).build());
    }
}
