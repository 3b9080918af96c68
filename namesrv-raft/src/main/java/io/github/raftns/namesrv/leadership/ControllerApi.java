package io.github.raftns.namesrv.leadership;

import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.rpc.model.BrokerKey;
import java.util.concurrent.CompletionStage;

/**
 * Accepts, on the leader, the writes and heartbeat reports that nodes send to it. It never forwards them again. Any
 * thread; must not block.
 */
public interface ControllerApi {
    /**
     * Validates and proposes the request; {@code NotLeader} if this node does not lead. Never completes exceptionally.
     */
    CompletionStage<Outcome> handle(ControllerRequest request);

    /**
     * Announces that this node has received the registration and will submit it, unless that fails. Other nodes that
     * offer the same one ({@link ControllerRequest.Offer}) are asked to wait. May be called on any node, and an
     * implementation may ignore it.
     *
     * @return to be run once when the registration has an outcome
     */
    default Runnable expect(BrokerKey broker, RegistrationHash hash) {
        return () -> {};
    }

    /** Records the heartbeats and disconnects that a follower has seen. */
    HeartbeatReportResult handleReport(HeartbeatReport report);
}
