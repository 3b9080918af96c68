package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.registration.StaleRequestGuard.ProbeResult;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.state.command.Outcome;
import io.github.raftns.namesrv.state.command.Refusal;
import io.github.raftns.namesrv.state.command.SentAfter;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Lets a running broker's registration through that was refused as {@link Refusal#OVERTAKEN}, and no other. That
 * refusal means that the broker has unregistered or got a new epoch since the registration arrived, so its sender may
 * be a former process. It may also hit a broker that has just started, or one that shares its {@link UnregisterRecord}
 * with another.
 *
 * <p>The node catches up and probes the connection. A stock broker unregisters on the connection on which it registers,
 * so an answer shows that its registration still holds, and the node sends that again. A native broker may have
 * unregistered through another node, so the retry is left to it. Stateless.
 */
final class OvertakenRegistrations {
    private OvertakenRegistrations() {}

    /** Returns how old a registration can be that this node sends to the leader now. */
    static SentAfter sentAfter(PendingRegistration pending) {
        SentAfter atArrival = pending.arrival().sentAfter();
        if (pending.arrival().nativeBroker()) {
            return atArrival;
        }
        LogIndex running = Collections.max(
                List.of(atArrival.node(), pending.context().connection().sentAfter()));
        return new SentAfter(running, running);
    }

    static boolean isOvertaken(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.OVERTAKEN;
    }

    /**
     * Probes the sender, and returns whether it has answered. It then still ran after this index was applied, and what
     * the node reads behind the answer was sent later. The stage never fails.
     */
    static CompletionStage<Boolean> probeAfter(LogIndex applied, RequestContext context) {
        return StaleRequestGuard.probe(context).thenApply(result -> {
            if (result == ProbeResult.ANSWERED) {
                context.connection().answeredProbeAfter(applied);
            }
            return result == ProbeResult.ANSWERED;
        });
    }
}
