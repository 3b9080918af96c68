package io.github.raftns.namesrv.broker.failover;

import static io.github.raftns.namesrv.broker.failover.RequestResult.changed;
import static io.github.raftns.namesrv.broker.failover.RequestResult.refused;

import io.github.raftns.namesrv.state.command.EventKind;
import io.github.raftns.namesrv.state.command.FailoverGroup;
import io.github.raftns.namesrv.state.command.FailoverGroup.Roles;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides when a group that is not held gets a new master, and which. Stateless. */
final class ElectionRules {
    /** The newest epoch wins, then the longest commit log, then the lowest priority and id. */
    private static final Comparator<FailoverHeartbeat> BEST_FIRST = Comparator.comparingInt(FailoverHeartbeat::getEpoch)
            .thenComparingLong(FailoverHeartbeat::getMaxOffset)
            .reversed()
            .thenComparingInt(FailoverHeartbeat::getPriority)
            .thenComparingLong(FailoverHeartbeat::getId);

    /** What a probe has found at the master's address. */
    enum MasterProbe {
        ANSWERS,
        /** It refuses connections, and has answered this node before. */
        REFUSES,
        SILENT
    }

    private ElectionRules() {}

    /**
     * Returns the election that is due because the master has failed. Without a successor there is none, so a master
     * that only paused just goes on.
     *
     * <p>Silence counts only if the successor has been heard steadily for a part of it. Otherwise the nodes may have
     * been paused, restarted or cut off themselves, and the successor is merely the first to get through again.
     */
    static Optional<GroupChange> afterFailure(GroupFacts facts, MasterProbe probe) {
        FailoverGroup row = facts.row();
        if (row.isHeld() || row.roles().inSync().isEmpty()) {
            return Optional.empty();
        }
        Predicate<Long> isSlave = id -> id != row.roles().master();
        return best(facts, row.roles().inSync().stream().filter(isSlave))
                .or(() -> best(
                        facts,
                        row.replicas().keySet().stream().filter(id -> facts.uncleanAllowed() && isSlave.test(id))))
                .flatMap(successor -> whyMasterFailed(facts, successor, probe)
                        .map(why -> elect(facts, successor.heartbeat().getId(), why)));
    }

    private static Optional<String> whyMasterFailed(GroupFacts facts, Contact successor, MasterProbe probe) {
        if (facts.row().roles().master() == FailoverGroup.NO_MASTER) {
            return Optional.of("the former master's id was cleaned");
        }
        String former = "the former master " + facts.row().masterAddress().orElseThrow();
        Optional<Contact> master = facts.contact(facts.row().roles().master());
        if (probe == MasterProbe.REFUSES && master.filter(Contact::disconnected).isPresent()) {
            return Optional.of(former + " closed its connection and refuses new ones");
        }
        long allowedMillis =
                master.orElse(successor).heartbeat().getTimeoutMillis() * (probe == MasterProbe.ANSWERS ? 2 : 1);
        long silentMillis = master.map(Contact::ageMillis).orElse(successor.steadyMillis());
        // One that an operator has just chosen may not have asked for its role yet.
        boolean justChosen = Math.abs(facts.nowMillis() - facts.row().status().sinceMillis()) < allowedMillis;
        return !justChosen && silentMillis >= allowedMillis && successor.steadyMillis() >= allowedMillis / 2
                ? Optional.of(former + " sent no heartbeat for " + silentMillis / 1_000 + " s")
                : Optional.empty();
    }

    /** Decides the request of a broker that has started and has no role. */
    static RequestResult askedBy(GroupFacts facts, long id) {
        FailoverGroup row = facts.row();
        Roles roles = row.roles();
        if (!row.replicas().containsKey(id)) {
            return refused(ControllerCode.ELECT_MASTER_FAILED, RequestRules.noSuchId(row, id));
        }
        if (roles.inSync().isEmpty()) {
            return changed(facts, elect(facts, id, "it was the first to ask"));
        }
        if (roles.master() != id && roles.master() != FailoverGroup.NO_MASTER) {
            return masterStays(facts); // even a failed one: only with a role does the broker send steady heartbeats
        }
        if (!isEligible(facts, id)) {
            return notInSync(facts, id);
        }
        if (runsAsMaster(facts, id)) {
            return refused(
                    ControllerCode.ELECT_MASTER_FAILED,
                    "replica " + id + " has its role, so this request is an old one");
        }
        if (roles.inSync().stream()
                .anyMatch(other -> other != id
                        && !facts.isCurrent(other)
                        && (facts.isAlive(other) || !facts.listenedLongEnough()))) {
            return refused(
                    ControllerCode.ELECT_MASTER_FAILED,
                    "a replica that may have more messages has yet to be heard; try again");
        }
        // A restarted master may have lost messages, so it is ranked like the others, and last without a heartbeat.
        long winner = best(facts, roles.inSync().stream())
                .map(contact -> contact.heartbeat().getId())
                .orElse(id);
        return changed(
                facts, elect(facts, winner, roles.master() == id ? "the master restarted" : "there was no master"));
    }

    /** A broker without a role sends a heartbeat only with each attempt, every 5 s. */
    private static boolean runsAsMaster(GroupFacts facts, long id) {
        return facts.contact(id)
                .filter(contact -> contact.isCurrent() && contact.steadyMillis() > 0)
                .flatMap(contact -> facts.registeredMaster()
                        .filter(master -> master.address().equals(contact.address())))
                .isPresent();
    }

    static RequestResult designate(GroupFacts facts, long id) {
        FailoverGroup row = facts.row();
        if (!row.replicas().containsKey(id)) {
            return refused(ControllerCode.ELECT_MASTER_FAILED, RequestRules.noSuchId(row, id));
        }
        if (!facts.isCurrent(id)) {
            return refused(
                    ControllerCode.ELECT_MASTER_FAILED,
                    "replica " + id + " of " + row.name() + " sends no heartbeats; start it first");
        }
        if (id == row.roles().master()) {
            return masterStays(facts); // a new epoch for a running master would break its replication
        }
        return isEligible(facts, id) ? changed(facts, elect(facts, id, "an operator chose it")) : notInSync(facts, id);
    }

    private static boolean isEligible(GroupFacts facts, long id) {
        Set<Long> inSync = facts.row().roles().inSync();
        return facts.uncleanAllowed() || inSync.isEmpty() || inSync.contains(id);
    }

    private static RequestResult notInSync(GroupFacts facts, long id) {
        FailoverGroup row = facts.row();
        Set<Long> inSync = row.roles().inSync();
        String advice = inSync.stream().anyMatch(facts::isAlive)
                ? "wait until it is in sync"
                : "start replica " + inSync.stream().map(String::valueOf).collect(Collectors.joining(" or "));
        return refused(
                ControllerCode.ELECT_MASTER_FAILED,
                "replica " + id + " of " + row.name() + " is not in sync and may lack messages; " + advice
                        + ", or accept the loss with enableElectUncleanMaster=true");
    }

    private static RequestResult masterStays(GroupFacts facts) {
        return RequestResult.unchanged(facts)
                .withCode(
                        ControllerCode.MASTER_STILL_EXIST,
                        "replica " + facts.row().roles().master() + " is the master of "
                                + facts.row().name() + " already");
    }

    private static Optional<Contact> best(GroupFacts facts, Stream<Long> ids) {
        return ids.flatMap(id -> facts.contact(id).stream())
                .filter(Contact::isCurrent)
                .min(Comparator.comparing(Contact::heartbeat, BEST_FIRST));
    }

    private static GroupChange elect(GroupFacts facts, long winner, String why) {
        FailoverGroup row = facts.row();
        Roles roles = row.roles();
        boolean unclean = !roles.inSync().isEmpty() && !roles.inSync().contains(winner);
        return new GroupChange(
                EventKind.MASTER_ELECTED,
                row.with(Roles.alone(winner, roles.masterEpoch() + 1, roles.inSyncEpoch() + 1))
                        .with(new FailoverGroup.Status(
                                false,
                                row.status().adopted(),
                                why + (unclean ? "; it was not in sync" : ""),
                                facts.nowMillis())));
    }
}
