package io.github.raftns.namesrv.leadership;

import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.rpc.model.BrokerKey;
import java.util.concurrent.CompletionStage;

/** Port: where the leader takes forwarded work in. It never forwards again: one hop. Any thread; must not block. */
public interface ControllerApi {
    /** Judges and proposes on this node; {@code NotLeader} when it does not lead. Never completes exceptionally. */
    CompletionStage<Outcome> handle(ControllerRequest request);

    /**
     * This node was told the registration and will bring it, unless it comes to nothing: others that offer it
     * ({@link ControllerRequest.Offer}) are asked to wait. To be called on any node; a desk may as well not note it.
     *
     * @return to be run once when it is decided
     */
    default Runnable expect(BrokerKey broker, RegistrationHash hash) {
        return () -> {};
    }

    /** Notes the signs of life that a follower has seen. */
    HeartbeatReportResult handleReport(HeartbeatReport report);
}
