package io.github.raftns.namesrv.server.admin;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.replication.lifecycle.AdminReplies;
import io.github.raftns.namesrv.request.ClusterAdministration;
import io.github.raftns.namesrv.request.access.AccessDecision;
import io.github.raftns.namesrv.request.access.RefusalLog;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes on the commands of verified admins and of callers that hold the admin token. It refuses all others, wherever
 * they run, and whatever the mode of the access policy and the role of anonymous callers.
 */
public final class AdminGateway implements ClusterAdministration {
    private static final Logger LOG = LoggerFactory.getLogger(AdminGateway.class);

    private final Predicate<String> isToken;

    private final RefusalLog refusals;
    private final AtomicReference<AdminRequest> lastPending = new AtomicReference<>();
    private final Function<AdminRequest, CompletionStage<AdminReply>> commands;

    public AdminGateway(
            Predicate<String> isToken,
            RefusalLog refusals,
            Function<AdminRequest, CompletionStage<AdminReply>> commands) {
        this.isToken = isToken;

        this.refusals = refusals;
        this.commands = commands;
    }

    @Override
    public CompletionStage<byte[]> handle(ByteBuffer request, RequestOrigin sender) {
        return execute(request, sender)
                .exceptionally(failure -> {
                    LOG.error("a cluster command failed", failure);
                    return AdminReplies.of(AdminResult.UNAVAILABLE, "the command failed; the node's log says why");
                })
                .thenApply(AdminReply::toByteArray);
    }

    private CompletionStage<AdminReply> execute(ByteBuffer bytes, RequestOrigin sender) {
        AdminRequest request;
        try {
            request = AdminRequest.parseFrom(bytes);
        } catch (InvalidProtocolBufferException unreadable) {
            return AdminReplies.now(AdminResult.REFUSED, "the request is not readable: " + unreadable.getMessage());
        }
        AccessDecision access = sender.access();
        if (!access.isProven() && isToken.test(request.getToken())) {
            access = AccessDecision.BY_TOKEN;
        }
        if (!access.isProven()) {
            String reason = "cluster commands need an admin's key, or the file " + AdminToken.FILE_NAME
                    + " from a node's data directory"
                    + access.refusal().map(why -> "; " + why).orElse("");
            refusals.record(RefusalLog.Result.REFUSED, access.requesterAt(sender.host()), "a cluster command", reason);
            return CompletableFuture.completedStage(AdminReplies.of(AdminResult.NOT_AUTHORIZED, reason).toBuilder()
                    .setChecksSignature(true)
                    .build());
        }
        AdminRequest command = request.toBuilder()
                .setRequester(access.requesterAt(sender.address()))
                .build();
        log(command, access.equals(AccessDecision.BY_TOKEN) ? "token" : "role");
        return commands.apply(command).whenComplete((reply, failure) -> {
            if (failure == null && reply.getResult() == AdminResult.PENDING) {
                lastPending.set(command);
            } else {
                lastPending.updateAndGet(pending -> command.equals(pending) ? null : pending);
            }
        });
    }

    /**
     * Logs a command, because a backup or a recovery creates no event and has no other record. A command that is
     * repeated while it is pending is logged once.
     */
    private void log(AdminRequest command, String allowedBy) {
        if (!command.hasListMembers() && !command.hasReadBackup() && !command.equals(lastPending.get())) {
            LOG.info(
                    "event=cluster-command command={} by={} allowed-by={}",
                    command.getCommandCase().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    Printable.quoted(command.getRequester()),
                    allowedBy);
        }
    }
}
