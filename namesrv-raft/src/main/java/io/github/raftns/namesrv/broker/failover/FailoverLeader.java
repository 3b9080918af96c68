package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.rpc.codec.ControllerReplies;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides requests on the leader and commits the changes. Each decision starts from the stored row, and the state
 * machine refuses it if that row or the term has changed. Failover thread only.
 */
final class FailoverLeader {
    private static final Logger LOG = LoggerFactory.getLogger(FailoverLeader.class);
    private static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration FORMER_MASTER_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration NOTICE_TIMEOUT = Duration.ofSeconds(3);

    /** A starting broker sends its first heartbeat and its request for an election on different threads. */
    private static final Duration FIRST_HEARTBEAT_DELAY = Duration.ofMillis(300);

    private static final int ATTEMPTS_MAX = 3;

    private final FailoverService.Ports ports;
    private final GroupObserver observer;
    private final RepeatableElections repeatable;
    private final long tableBytesMax;

    FailoverLeader(FailoverService.Ports ports, GroupObserver observer, long tableBytesMax) {
        this.ports = ports;
        this.observer = observer;
        this.repeatable = new RepeatableElections(ports.views()::view);
        this.tableBytesMax = tableBytesMax;
    }

    CompletionStage<FailoverReply> handle(FailoverRequest request, String requester) {
        Term term = ports.leadership().current().term();
        long beganNanos = ports.clock().nanoTime();
        observer.requested(request);
        CompletableFuture<Void> begun = new CompletableFuture<>();
        ports.thread()
                .after(
                        request.getKind() == Kind.ASK_FOR_ELECTION ? FIRST_HEARTBEAT_DELAY : Duration.ZERO,
                        () -> begun.complete(null));
        return begun.thenCompose(now -> observer.askMembers(namesOf(request)))
                .thenCompose(asked -> ports.barrier().await(new ReadPolicy.Linearizable(), QUORUM_TIMEOUT))
                .thenComposeAsync(
                        confirmed -> isListing(request)
                                ? CompletableFuture.completedStage(list(request))
                                : decide(request, requester, term, 1)
                                        .thenApply(reply ->
                                                isTooLate(beganNanos) ? reply : observer.replied(request, reply)),
                        ports::execute);
    }

    /** Returns whether the request has timed out. The broker then got an error, and so still lacks its role. */
    private boolean isTooLate(long beganNanos) {
        return ports.clock().nanoTime() - beganNanos > FailoverService.REPLY_TIMEOUT.toNanos();
    }

    private static boolean isListing(FailoverRequest request) {
        return request.getKind() == Kind.LIST || request.getKind() == Kind.LIST_ALL;
    }

    private List<BrokerName> namesOf(FailoverRequest request) {
        if (!isListing(request)) {
            return List.of(new BrokerName(request.getBroker()));
        }
        Set<String> wanted = Set.copyOf(request.getNamesList());
        return ports.views()
                .view()
                .failoverGroups()
                .map(FailoverGroup::name)
                .filter(name -> request.getKind() == Kind.LIST_ALL || wanted.contains(name.value()))
                .toList();
    }

    private FailoverReply list(FailoverRequest request) {
        return FailoverReply.newBuilder()
                .addAllGroups(namesOf(request).stream()
                        .map(observer::facts)
                        .map(facts -> facts.status(facts.row()))
                        .toList())
                .build();
    }

    private CompletionStage<FailoverReply> decide(FailoverRequest request, String requester, Term term, int attempt) {
        GroupFacts facts = observer.facts(new BrokerName(request.getBroker()));
        if (request.getKind() == Kind.REGISTER) {
            repeatable.registered(new BrokerSender(facts.row().name(), new BrokerAddress(request.getAddress())));
        }
        RequestResult result =
                request.getKind() == Kind.ASK_FOR_ELECTION && repeatable.isRepeatable(facts, request.getId(), term)
                        ? RequestResult.unchanged(facts)
                        : RequestRules.decide(facts, request);
        if (result.change().isEmpty()) {
            return CompletableFuture.completedStage(result.reply());
        }
        FailoverChange change = result.change().get();
        if (change.next().replicas().size() > facts.row().replicas().size()
                && ports.views().view().weightBytes() > tableBytesMax) {
            return CompletableFuture.completedStage(
                    RequestResult.refused(ResponseCode.SYSTEM_ERROR, "the table is full; raise raft.tableBytesMax")
                            .reply());
        }
        return commit(facts, change, requester, term, facts::isRunning).thenCompose(outcome -> {
            if (outcome instanceof Outcome.Refused refused
                    && refused.reason() == Refusal.BASE_MOVED
                    && attempt < ATTEMPTS_MAX) {
                return decide(request, requester, term, attempt + 1);
            }
            return CompletableFuture.completedStage(
                    outcome.isSuccess()
                            ? result.reply()
                            : FailoverService.unavailable(
                                    OutcomeReply.failure(outcome).remark()));
        });
    }

    /** @param notified which ids get a notice. A replica without a role must not, since it would accept any epoch */
    CompletionStage<Outcome> commit(
            GroupFacts facts, FailoverChange change, String requester, Term term, Predicate<Long> notified) {
        Command command = new ChangeFailoverGroup(change.next().nextRevision(), change.event(), term);
        if (change.event() == EventKind.MASTER_ELECTED) {
            repeatable.proposed(change.next(), term);
        }
        return ports.proposer()
                .propose(command, new Origin(facts.nowMillis(), requester, change.reason()), term)
                .thenApplyAsync(
                        outcome -> {
                            if (outcome.isSuccess() && change.event() == EventKind.MASTER_ELECTED) {
                                elected(facts, change.next(), notified);
                            }
                            return outcome;
                        },
                        ports::execute);
    }

    private void elected(GroupFacts facts, FailoverGroup next, Predicate<Long> notified) {
        long winner = next.roles().master();
        if (facts.row().roles().masterEpoch() > 0) {
            ports.metrics().masterReplaced();
        }
        long missingBytes = ConfirmedRules.missingBytes(facts, winner);
        if (missingBytes > 0) {
            LOG.warn(
                    "event=shorter-log-elected broker={} replica={} offset={} former-offset={}",
                    Printable.quoted(next.name().value()),
                    winner,
                    facts.offset(winner),
                    Math.max(0, facts.offset(winner)) + missingBytes);
        }
        if (ports.views().view().configuration().settings().isOn(ClusterSetting.NOTIFY_BROKER_ROLE_CHANGED)) {
            sendNotices(facts, next, notified);
        }
    }

    /**
     * Tells a former master first, because it acknowledges messages until it knows. No notice is sent twice, since a
     * late one could reach a restarted broker. Brokers also poll their group.
     */
    private void sendNotices(GroupFacts facts, FailoverGroup next, Predicate<Long> notified) {
        if (!facts.isPresent(next.roles().master())) {
            return; // an operator has chosen a replica that is down, and another broker may be at its address
        }
        OutgoingRequest notice = ControllerReplies.roleNotice(facts.status(next));
        long former = facts.row().roles().master();
        CompletionStage<Void> formerKnows = next.replicas().containsKey(former) && notified.test(former)
                ? send(next, former, notice, FORMER_MASTER_TIMEOUT)
                : CompletableFuture.completedStage(null);
        formerKnows.thenRun(() -> next.replicas().keySet().stream()
                .filter(id -> id != former && notified.test(id))
                .forEach(id -> send(next, id, notice, NOTICE_TIMEOUT)));
    }

    private CompletionStage<Void> send(FailoverGroup group, long id, OutgoingRequest notice, Duration timeout) {
        BrokerAddress address = group.replicas().get(id).address();
        return ports.brokers().send(address, notice, timeout).handle((reply, fault) -> {
            if (fault != null || !reply.isSuccess()) {
                LOG.warn(
                        "event=role-notice-unconfirmed broker={} recipient={} reason={}",
                        Printable.quoted(group.name().value()),
                        Printable.quoted(address.value()),
                        Printable.quoted(
                                fault == null
                                        ? "code " + reply.code() + ": " + reply.remark()
                                        : String.valueOf(Futures.cause(fault).getMessage())));
            }
            return null;
        });
    }
}
