package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.leadership.LeaderAge;
import io.github.raftns.namesrv.liveness.BrokerActivity;
import io.github.raftns.namesrv.liveness.ChannelProbe;
import io.github.raftns.namesrv.metrics.ConfirmationResult;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.request.BrokerConnection;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.InFlightRequests;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Whether this node may answer a renewal on its own word, and the leader's word where it may not (design D8).
 *
 * <pre>
 * doubtful is a renewal of a registration that                      since
 *   was not acknowledged on its connection yet                      this node may be the only one that does not know
 *   is fenced here                                                  that it has gone, and its broker has just come
 *   a goodbye is under way for, on this node
 *   {@link BrokerActivity#isSuspect liveness} doubts: closes, verdicts, long silence
 * and every one, while no leader was heard for renewalFreshness, or this node lags behind the one it hears
 * </pre>
 *
 * <p>A broker that beats regularly on one connection is in none of these cases: it costs the leader nothing.
 */
public final class LeaseRenewals {
    private final LeaderAge leaderAge;
    private final WriteSubmitter submitter;
    private final BrokerActivity liveness;
    private final MonotonicClock clock;
    private final NodeMetrics metrics;
    private final long freshnessMillis;
    private final InFlightRequests unregisters = new InFlightRequests();
    private final InFlightRequests abandoned = new InFlightRequests();

    public LeaseRenewals(
            LeaderAge leaderAge,
            WriteSubmitter submitter,
            BrokerActivity liveness,
            MonotonicClock clock,
            NodeMetrics metrics,
            Duration freshness) {
        this.leaderAge = leaderAge;
        this.submitter = submitter;
        this.liveness = liveness;
        this.clock = clock;
        this.metrics = metrics;
        this.freshnessMillis = freshness.toMillis();
    }

    /** Goodbyes that came by this node and are not decided yet. */
    InFlightRequests unregisters() {
        return unregisters;
    }

    /**
     * Registrations that are not answered yet though their connections have ended: a goodbye that comes by a new one
     * must not be overtaken by them (L5). One of a live connection is no such thing: it may be of the next process.
     */
    public InFlightRequests abandoned() {
        return abandoned;
    }

    /** Whether this node, whatever it shows, must not answer any renewal alone. Any thread. */
    boolean allNeedConfirmation() {
        long age = leaderAge.millis();
        return age < 0 || age > freshnessMillis;
    }

    /** On the connection's event loop; before the renewal is noted as a sign of life. */
    boolean needsConfirmation(BrokerConnection connection, MemberRecord member) {
        return allNeedConfirmation()
                || member.isFenced()
                || !acknowledged(connection, member)
                || unregisters.any(BrokerSender.of(member.identity()))
                || liveness.isSuspect(member.key(), member.epoch(), member.heartbeatTimeoutMillis());
    }

    private static boolean acknowledged(BrokerConnection connection, MemberRecord member) {
        return connection
                .acknowledged(member.identity())
                .filter(member.epoch()::equals)
                .isPresent();
    }

    /** On the connection's event loop. */
    void acknowledge(Peer peer, BrokerIdentity broker, Epoch epoch) {
        BrokerConnection connection = BrokerConnection.of(peer);
        if (connection.acknowledge(broker, epoch, clock.nanoTime())) {
            liveness.opened(broker.key(), epoch, peer.connectionId(), timeout -> ask(peer, timeout));
            if (connection.isClosed()) { // a broker may die before its registration is through
                liveness.closed(peer.connectionId(), connection.closeSuggestsFailure());
            }
        }
    }

    private static CompletionStage<ChannelProbe.Result> ask(Peer peer, Duration timeout) {
        return peer.ask(OutgoingRequest.ofNobody(), timeout).thenApply(answer -> switch (answer) {
            case ANSWERED -> ChannelProbe.Result.ANSWERED;
            case SILENT -> ChannelProbe.Result.SILENT;
            case UNKNOWN -> ChannelProbe.Result.UNKNOWN;
        });
    }

    /**
     * The leader's word on whether the registration stands. It is asked once for all renewals of a broker that come by
     * one connection before the word is there. Completes on that connection's event loop, never exceptionally; where it
     * stands, it is acknowledged on the connection then. Of several oneway requests only the first hears it.
     */
    private CompletionStage<Outcome> confirm(Peer peer, MemberRecord member, boolean oneway) {
        BrokerConnection connection = BrokerConnection.of(peer);
        BrokerSender broker = BrokerSender.of(member.identity());
        CompletableFuture<Outcome> awaited = connection.pendingConfirmation(broker);
        if (awaited != null) {
            // who wants no answer has asked already; what waits for none must not pile up
            return oneway ? new CompletableFuture<>() : awaited;
        }
        CompletableFuture<Outcome> confirmation = new CompletableFuture<>();
        connection.confirmationStarted(broker, confirmation);
        // a goodbye that came before comes first
        unregisters.after(broker, () -> ask(member)
                .whenComplete((outcome, fault) -> peer.execute(() -> {
                    connection.confirmationFinished(broker);
                    if (outcome.isSuccess()) {
                        acknowledge(peer, member.identity(), member.epoch());
                    }
                    metrics.confirmation(result(outcome));
                    confirmation.complete(outcome);
                })));
        return confirmation;
    }

    /** The same for the sender of a request. */
    CompletionStage<Outcome> confirm(RequestContext context, MemberRecord member) {
        return context.shouldTryAnotherNode()
                ? CompletableFuture.completedStage(new Outcome.NotLeader(""))
                : confirm(context.peer(), member, context.header().oneway());
    }

    private CompletionStage<Outcome> ask(MemberRecord member) {
        // within a stage, so that whatever throws is a word as well, and the next renewal asks again
        return CompletableFuture.completedStage(new ControllerRequest.Confirm(member.key(), member.epoch()))
                .thenCompose(
                        request -> submitter.submit(request, submitter.limits().adminTimeout()))
                .exceptionally(fault -> new Outcome.Unknown("fault: " + fault));
    }

    private static ConfirmationResult result(Outcome outcome) {
        if (outcome.isSuccess()) {
            return ConfirmationResult.STANDS;
        }
        return outcome instanceof Outcome.Refused ? ConfirmationResult.GONE : ConfirmationResult.NO_WORD;
    }
}
