package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.broker.failover.MasterFailure.Probe;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the elections, holds, adoptions and additions of ids that are due, on the leader. Each check derives them
 * afresh from the rows and the heartbeats, so one that failed is simply due again. Failover thread only.
 */
final class MasterWatch {
    private static final Logger LOG = LoggerFactory.getLogger(MasterWatch.class);

    private final FailoverService.Ports ports;
    private final GroupObserver observer;
    private final FailoverLeader leader;
    private final AddressProbes probes;
    private final Set<BrokerName> changing = new HashSet<>();
    private boolean asking;

    MasterWatch(FailoverService.Ports ports, GroupObserver observer, FailoverLeader leader, AddressProbes probes) {
        this.ports = ports;
        this.observer = observer;
        this.leader = leader;
        this.probes = probes;
    }

    void check() {
        Leadership leadership = ports.leadership().current();
        if (!leadership.isLeader()) {
            return;
        }
        List<GroupFacts> groups = ports.views()
                .view()
                .failoverGroups()
                .map(row -> observer.facts(row.name()))
                .toList();
        List<BrokerName> suspects = groups.stream()
                .filter(MasterWatch::isSuspect)
                .map(facts -> facts.row().name())
                .toList();
        if (!asking && !suspects.isEmpty()) {
            asking = true;
            observer.askMembers(suspects).whenCompleteAsync((asked, fault) -> asking = false, ports::execute);
        }
        for (GroupFacts facts : groups) {
            BrokerName name = facts.row().name();
            if (due(facts, Probe.REFUSED).isPresent() && changing.add(name)) {
                confirm(facts)
                        .thenComposeAsync(probe -> commitIfDue(facts.row(), probe, leadership.term()), ports::execute)
                        .whenCompleteAsync(
                                (done, fault) -> {
                                    changing.remove(name);
                                    if (fault != null) {
                                        LOG.error(
                                                "the check of the failover group {} failed, and is repeated",
                                                name,
                                                fault);
                                    }
                                },
                                ports::execute);
            }
        }
    }

    /** Returns whether to query the members, which may hear a master or a successor that this node does not. */
    private static boolean isSuspect(GroupFacts facts) {
        return facts.row().isHeld()
                || facts.isStarting(facts.master())
                || Stream.concat(Stream.of(facts.master()), facts.row().roles().inSync().stream())
                        .anyMatch(id -> facts.contact(id)
                                .filter(ReplicaContact::isCurrent)
                                .isEmpty());
    }

    private static Optional<FailoverChange> due(GroupFacts facts, Probe probe) {
        return facts.row().isHeld()
                ? AdoptionRules.due(facts).or(() -> HoldRules.release(facts))
                : HoldRules.hold(facts)
                        .or(() -> ElectionRules.due(facts, probe))
                        .or(() -> HoldRules.routing(facts))
                        .or(() -> ConfirmedRules.store(facts))
                        .or(() -> ReplicaIdRules.addHeard(facts));
    }

    /**
     * Probes the master and asks the members. If the master has provably ended and the group has at most two replicas,
     * no member can know of a better successor, so the members' replies are not awaited.
     */
    private CompletionStage<Probe> confirm(GroupFacts facts) {
        FailoverGroup row = facts.row();
        boolean closed = facts.contact(facts.master())
                .filter(ReplicaContact::isDisconnected)
                .isPresent();
        CompletionStage<Void> asked = observer.askMembers(List.of(row.name()));
        return row.masterAddress()
                .filter(address -> !row.isHeld())
                .map(probes::probe)
                .orElseGet(() -> CompletableFuture.completedStage(Probe.NOT_PROBED))
                .thenCompose(probe -> closed && probe.isGone() && row.replicas().size() <= 2
                        ? CompletableFuture.completedStage(probe)
                        : asked.thenApply(all -> probe));
    }

    private CompletionStage<Void> commitIfDue(FailoverGroup probed, Probe probe, Term term) {
        GroupFacts facts = observer.facts(probed.name());
        Optional<FailoverChange> change = due(facts, probe);
        if (change.isEmpty() || facts.row().revision() != probed.revision()) {
            return CompletableFuture.completedStage(null);
        }
        Predicate<Long> notified =
                id -> id == facts.master() ? probe == Probe.ANSWERS && isStillAtItsAddress(facts) : facts.isRunning(id);
        return leader.commit(facts, change.get(), "node " + ports.self(), term, notified)
                .thenAccept(outcome -> {
                    if (!outcome.isSuccess()) {
                        LOG.info("a change of the failover group {} is tried again: {}", probed.name(), outcome);
                    }
                });
    }

    /** A master whose controller heartbeats have timed out keeps a verified address until its lease ends. */
    private boolean isStillAtItsAddress(GroupFacts facts) {
        long master = facts.master();
        return !facts.isStarting(master)
                && !facts.hasLostAddress(master)
                && facts.contact(master).filter(ReplicaContact::isDisconnected).isEmpty()
                && ports.addresses()
                        .isVerified(
                                ports.views().view(),
                                facts.row().name(),
                                facts.row().masterAddress().orElseThrow());
    }
}
