package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.broker.failover.ElectionRules.MasterProbe;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.state.command.FailoverGroup;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the elections, holds and adoptions that are due, on the leader. Each check derives them afresh from the rows
 * and the heartbeats, so one that failed is simply due again. Failover thread only.
 */
final class MasterWatch {
    private static final Logger LOG = LoggerFactory.getLogger(MasterWatch.class);

    /** After this much silence of a master, the other members are asked for its heartbeats. */
    private static final long SUSPECT_AFTER_MILLIS = 1_500;

    private final FailoverService.Ports ports;
    private final FailoverLeader leader;
    private final AddressProbes probes;
    private final Set<BrokerName> changing = new HashSet<>();
    private boolean asking;

    MasterWatch(FailoverService.Ports ports, FailoverLeader leader, AddressProbes probes) {
        this.ports = ports;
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
                .map(row -> leader.facts(row.name()))
                .toList();
        List<BrokerName> suspects = groups.stream()
                .filter(MasterWatch::isSuspect)
                .map(facts -> facts.row().name())
                .toList();
        if (!asking && !suspects.isEmpty()) {
            asking = true;
            leader.askMembers(suspects).whenCompleteAsync((asked, fault) -> asking = false, ports::execute);
        }
        for (GroupFacts facts : groups) {
            BrokerName name = facts.row().name();
            if (due(facts, MasterProbe.REFUSES).isPresent() && changing.add(name)) {
                confirm(facts.row())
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

    private static boolean isSuspect(GroupFacts facts) {
        return facts.row().isHeld()
                || facts.contact(facts.row().roles().master())
                        .filter(master -> !master.disconnected() && master.ageMillis() < SUSPECT_AFTER_MILLIS)
                        .isEmpty();
    }

    private static Optional<GroupChange> due(GroupFacts facts, MasterProbe probe) {
        return AdoptionRules.due(facts).or(() -> ElectionRules.afterFailure(facts, probe));
    }

    /** Probes the master and asks the members. A master that has provably ended need not wait for a silent member. */
    private CompletionStage<MasterProbe> confirm(FailoverGroup row) {
        CompletionStage<Void> asked = leader.askMembers(List.of(row.name()));
        return row.routedMaster()
                .map(master -> probes.probe(master.address()))
                .orElseGet(() -> CompletableFuture.completedStage(MasterProbe.SILENT))
                .thenCompose(probe -> probe == MasterProbe.REFUSES
                        ? CompletableFuture.completedStage(probe)
                        : asked.thenApply(all -> probe));
    }

    private CompletionStage<Void> commitIfDue(FailoverGroup probed, MasterProbe probe, Term term) {
        GroupFacts facts = leader.facts(probed.name());
        Optional<GroupChange> change = due(facts, probe);
        if (change.isEmpty() || facts.row().revision() != probed.revision()) {
            return CompletableFuture.completedStage(null);
        }
        Predicate<Long> notified =
                id -> id == probed.roles().master() ? probe == MasterProbe.ANSWERS : facts.isAlive(id);
        return leader.commit(facts, change.get(), "node " + ports.self(), term, notified)
                .thenAccept(outcome -> {
                    if (!outcome.isSuccess()) {
                        LOG.info("a change of the failover group {} is tried again: {}", probed.name(), outcome);
                    }
                });
    }
}
