package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.command.Arrival;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.SentAfter;
import io.github.raftns.namesrv.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.namesrv.view.RouteViewHolder;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.server.PeerAnswer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Lets a running broker's registration through that was refused as {@link Refusal#OVERTAKEN}, and no other. A refusal
 * may also hit a broker that has just started again, or one that shares its {@link UnregisterRecord} with another.
 *
 * <p>A stock broker unregisters on the connection on which it registers, so its node knows whether a registration is
 * still wanted, and sends it again. A native broker may have unregistered through another node, so the retry is left
 * to it. Stateless.
 */
final class OvertakenRegistrations {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private OvertakenRegistrations() {}

    /** Returns the arrival of a registration that this node sends to the leader now. */
    static Arrival sentAt(RouteView view, Arrival arrival) {
        LogIndex applied = view.at().index();
        return arrival.with(new SentAfter(
                applied, arrival.nativeBroker() ? arrival.sentAfter().broker() : applied));
    }

    static boolean isOvertaken(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.OVERTAKEN;
    }

    /**
     * Prepares for a native broker's retry, which has the timestamp of a closed registration if both began in the same
     * millisecond. This node catches up and probes the connection. What it reads behind the answer was sent after that
     * registration was closed, and so belongs to another. The stage never fails.
     */
    static CompletionStage<Void> admitRetry(Peer peer, WriteSubmitter submitter, RouteViewHolder views) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        // If this node stays behind, the retry is refused too and the next one gets through.
        submitter.catchUp(TIMEOUT).whenComplete((caughtUp, late) -> {
            LogIndex applied = views.view().at().index();
            peer.ask(OutgoingRequest.probe(), TIMEOUT)
                    .whenComplete((answer, fault) -> peer.execute(() -> {
                        if (answer == PeerAnswer.ANSWERED) {
                            BrokerConnection.of(peer).answeredProbeAfter(applied);
                        }
                        done.complete(null);
                    }));
        });
        return done;
    }
}
