package io.github.raftns.namesrv.server.admin;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.replication.lifecycle.AdminReplies;
import io.github.raftns.namesrv.request.ClusterAdministration;
import io.github.raftns.namesrv.request.access.AccessDecision;
import io.github.raftns.namesrv.request.access.RefusalLog;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes on the commands of verified admins, and of callers that are on this host or hold the node's token. It refuses all
 * others, whatever the mode of the access policy and the role of anonymous callers.
 */
public final class AdminGateway implements ClusterAdministration {
    private static final Logger LOG = LoggerFactory.getLogger(AdminGateway.class);

    private final AdminToken token;
    private final boolean trustLoopback;
    private final RefusalLog refusals;
    private final AtomicReference<AdminRequest> lastPending = new AtomicReference<>();
    private final Function<AdminRequest, CompletionStage<AdminReply>> commands;

    public AdminGateway(
            AdminToken token,
            boolean trustLoopback,
            RefusalLog refusals,
            Function<AdminRequest, CompletionStage<AdminReply>> commands) {
        this.token = token;
        this.trustLoopback = trustLoopback;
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
        boolean local = trustLoopback
                && sender.onLoopback()
                && !access.wrongKey()
                && request.getToken().isEmpty();
        if (!access.isProven() && !local && !token.matches(request.getToken())) {
            String reason = "cluster commands are accepted only "
                    + (trustLoopback ? "over loopback without a proxy or wrong credentials, " : "")
                    + "from a verified admin, or with the file "
                    + AdminToken.FILE_NAME + " from this node's data directory"
                    + access.refusal().map(why -> "; " + why).orElse("");
            refusals.record(RefusalLog.Result.REFUSED, access.requesterAt(sender.host()), "a cluster command", reason);
            return AdminReplies.now(AdminResult.NOT_AUTHORIZED, reason);
        }
        AdminRequest command = request.toBuilder()
                .setRequester(access.requesterAt(sender.address()))
                .build();
        log(command, access.isProven() ? "role" : local ? "loopback" : "token");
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
