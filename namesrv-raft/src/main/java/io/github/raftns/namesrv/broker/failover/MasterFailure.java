package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.state.row.FailoverGroup;
import java.util.Optional;

/**
 * Says why a group needs a new master.
 *
 * @param reason the part of a sentence after "because"
 * @param ageMillis for how long, at least, the master has counted as failed. A replica's heartbeat from before that may
 *     not show all its messages
 * @param restarted whether the master is asking for a role, and so is a candidate itself
 */
record MasterFailure(String reason, long ageMillis, boolean restarted) {
    /** No broker has its store open sooner than this after its former process ended. */
    static final long START_MILLIS = 1_000;

    /**
     * A master still takes messages while it unregisters. Its log counts as complete only after it has not grown for
     * this long.
     */
    private static final long IDLE_MILLIS = 500;

    /** Allows for jitter, or five heartbeat gaps of just under a second would make an election wait for a sixth. */
    private static final long JITTER_MILLIS = 250;

    /** What a probe has found at the master's address. */
    enum Probe {
        ANSWERS,
        /** Its host refuses connections, and it has answered since this node's start. */
        REFUSED,
        /** The same, but it has answered only before this node's restart, so a new firewall may be what refuses. */
        REFUSED_BUT_ANSWERED_BEFORE_RESTART,
        /** Connecting fails without a refusal, and the master has answered since this node's start. */
        UNREACHABLE,
        SILENT,
        NOT_PROBED;

        boolean isGone() {
            return this == REFUSED || this == UNREACHABLE;
        }

        boolean showsNothing() {
            return this == SILENT || this == REFUSED_BUT_ANSWERED_BEFORE_RESTART;
        }
    }

    /**
     * Returns the failure of the group's master, if it has failed.
     *
     * @param successor the replica that would be elected
     * @param witnessMillis how long a possible successor has been heard without a break
     */
    static Optional<MasterFailure> of(GroupFacts facts, Probe probe, long successor, long witnessMillis) {
        long master = facts.master();
        if (master == FailoverGroup.NO_MASTER) {
            return Optional.of(new MasterFailure("the former master's id was cleaned", Long.MAX_VALUE, false));
        }
        if (facts.isStarting(master)) {
            return facts.start(master)
                    .filter(StartingReplicas.Start::repeated)
                    .map(start -> new MasterFailure("the master restarted", start.sinceMillis() + START_MILLIS, true));
        }
        boolean witnessed = isSilenceCredible(facts.timeoutMillis(master), witnessMillis);
        return closed(facts, probe, witnessed)
                .or(() -> shuttingDown(facts, probe, successor))
                .or(() -> endedUnheard(facts, probe)
                        .filter(failure -> witnessed)
                        .or(() -> timedOut(facts, probe, witnessMillis))
                        .filter(failure -> !UnheardMasterRules.replicatesToASlave(facts)));
    }

    /** A live broker also closes its connection, as does a proxy that reloads, so a close needs a second sign. */
    private static Optional<MasterFailure> closed(GroupFacts facts, Probe probe, boolean witnessed) {
        return facts.contact(facts.master())
                .filter(ReplicaContact::isDisconnected)
                .filter(contact -> hasUnregistered(facts)
                        || !UnheardMasterRules.mayReplicateAfterClose(facts, contact, probe == Probe.REFUSED))
                .flatMap(contact -> {
                    long closedMillis = contact.disconnectedMillis().orElseThrow();
                    return signOfEnd(facts, probe, closedMillis, witnessed)
                            .map(sign -> failure(facts, "closed its connection and " + sign, closedMillis));
                });
    }

    private static Optional<String> signOfEnd(GroupFacts facts, Probe probe, long closedMillis, boolean witnessed) {
        if (facts.hasLostAddress(facts.master())) {
            return Optional.of("another broker has its address");
        }
        if (probe.isGone()) {
            return Optional.of("refuses new ones");
        }
        if (!probe.showsNothing() || !witnessed) {
            return Optional.empty();
        }
        if (hasUnregistered(facts)) {
            return Optional.of("has unregistered");
        }
        // A long gap of a slave counts too, because whatever delayed it may still delay the master.
        long gapMillis = facts.row().roles().inSync().stream()
                .flatMap(id -> facts.contact(id).stream())
                .mapToLong(ReplicaContact::gapMillis)
                .max()
                .orElseThrow();
        return closedMillis >= 2 * gapMillis ? Optional.of("missed two heartbeats") : Optional.empty();
    }

    /**
     * A master that shuts down unregisters and closes its port at once, but sends heartbeats and replicates to its
     * slaves for some seconds more. It counts as failed as soon as the successor has all its messages. No other slave
     * can then have more, so none is awaited. The successor must have been heard since about when the master
     * unregistered, because a hung slave's log looks complete while the master is idle.
     */
    private static Optional<MasterFailure> shuttingDown(GroupFacts facts, Probe probe, long successor) {
        boolean handedOver = probe == Probe.REFUSED
                && hasUnregistered(facts)
                && facts.isInService(successor)
                && facts.contact(successor).orElseThrow().ageMillis() <= idleUnregisteredMillis(facts)
                && facts.offset(successor) >= facts.offset(facts.master());
        return handedOver
                ? Optional.of(failure(facts, "has unregistered and closed its port", Long.MAX_VALUE))
                : Optional.empty();
    }

    /**
     * Returns whether the master has unregistered and takes no more messages. A slave must still be registered, because
     * the brokers may otherwise just have moved to other NameServers.
     */
    private static boolean hasUnregistered(GroupFacts facts) {
        return idleUnregisteredMillis(facts) >= IDLE_MILLIS
                && facts.runningSlaves().anyMatch(facts::isRegistered);
    }

    private static long idleUnregisteredMillis(GroupFacts facts) {
        return facts.contact(facts.master())
                .map(contact -> contact.history().idleUnregisteredMillis())
                .orElse(0L);
    }

    /**
     * Finds a master that ended while the nodes were down. This applies only to one with a single slave in sync, since
     * several are compared by their heartbeats after the failure, whose time is not known here.
     */
    private static Optional<MasterFailure> endedUnheard(GroupFacts facts, Probe probe) {
        return (probe == Probe.REFUSED || probe == Probe.REFUSED_BUT_ANSWERED_BEFORE_RESTART)
                        && facts.contact(facts.master()).isEmpty()
                        && facts.row().roles().inSync().size() == 2
                        && facts.runningSlaves().findAny().isPresent()
                ? Optional.of(failure(facts, "has not been heard, and refuses connections", 0))
                : Optional.empty();
    }

    private static Optional<MasterFailure> timedOut(GroupFacts facts, Probe probe, long witnessMillis) {
        long master = facts.master();
        boolean disconnected =
                facts.contact(master).filter(ReplicaContact::isDisconnected).isPresent();
        // The master's heartbeats may be waiting behind its registrations, with which they share threads.
        boolean stillWorks = probe == Probe.ANSWERS && !disconnected && !facts.hasLostAddress(master);
        long allowedMillis = facts.timeoutMillis(master) * (stillWorks ? 2 : 1);
        long silentMillis = silentMillis(facts, master, witnessMillis);
        // A master that an operator has just chosen may not have asked for its role yet.
        boolean justChosen = Math.abs(facts.nowMillis() - facts.row().status().sinceMillis()) < allowedMillis;
        return !justChosen && hasTimedOut(facts, master, allowedMillis, witnessMillis)
                ? Optional.of(failure(
                        facts, "sent no heartbeat for " + silentMillis / 1_000 + " s", silentMillis - allowedMillis))
                : Optional.empty();
    }

    private static MasterFailure failure(GroupFacts facts, String what, long ageMillis) {
        return new MasterFailure(
                "the former master " + facts.row().masterAddress().orElseThrow() + " " + what, ageMillis, false);
    }

    /** Returns whether a replica has been silent for this long, while the nodes could have heard it. */
    static boolean hasTimedOut(GroupFacts facts, long id, long allowedMillis, long witnessMillis) {
        return silentMillis(facts, id, witnessMillis) >= allowedMillis
                && isSilenceCredible(allowedMillis, witnessMillis);
    }

    /**
     * A replica's silence counts only if another one has been heard for half the timeout. Otherwise the nodes may have
     * been paused, restarted or cut off themselves, and the other replica is merely the first to get through again.
     */
    private static boolean isSilenceCredible(long timeoutMillis, long witnessMillis) {
        return witnessMillis + JITTER_MILLIS >= timeoutMillis / 2;
    }

    /**
     * Returns for how long a replica has been silent. If it was never heard, only the time counts in which the nodes
     * could certainly have heard it.
     */
    private static long silentMillis(GroupFacts facts, long id, long witnessMillis) {
        return facts.contact(id).map(ReplicaContact::ageMillis).orElse(witnessMillis);
    }
}
