package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.state.command.FailoverGroup;
import java.util.Optional;

/**
 * Says why a group needs a new master.
 *
 * @param reason the part of a sentence after "because"
 * @param ageMillis for how long the master has certainly been taken for failed. A replica's heartbeat from before that
 *     may not show all its messages
 * @param restarted whether the master is asking for a role, and so is a candidate itself
 */
record MasterFailure(String reason, long ageMillis, boolean restarted) {
    /** No broker has its store open sooner than this after its former process ended. */
    private static final long START_MILLIS = 1_000;

    /** What a probe has found at the master's address. */
    enum Probe {
        ANSWERS,
        /** Nothing accepts a connection there, and it has answered this node before. */
        GONE,
        SILENT
    }

    /**
     * Returns the failure of the group's master, if it has failed.
     *
     * @param witnessMillis how long a possible successor has been heard without a break
     */
    static Optional<MasterFailure> of(GroupFacts facts, Probe probe, long witnessMillis) {
        long master = facts.master();
        if (master == FailoverGroup.NO_MASTER) {
            return Optional.of(new MasterFailure("the former master's id was cleaned", Long.MAX_VALUE, false));
        }
        if (facts.isStarting(master)) {
            return facts.start(master)
                    .filter(StartingReplicas.Start::repeated)
                    .map(start -> new MasterFailure("the master restarted", start.sinceMillis() + START_MILLIS, true));
        }
        String former = "the former master " + facts.row().masterAddress().orElseThrow();
        Optional<Contact> contact = facts.contact(master);
        boolean disconnected = contact.filter(Contact::isDisconnected).isPresent();
        boolean lostAddress = facts.hasLostAddress(master);
        if (disconnected && (probe == Probe.GONE || lostAddress)) {
            return Optional.of(new MasterFailure(
                    former + " closed its connection and "
                            + (lostAddress ? "another broker has its address" : "refuses new ones"),
                    contact.get().disconnectedMillis().orElseThrow(),
                    false));
        }
        // Its heartbeats may be waiting behind its registrations, with which they share threads.
        boolean stillWorks = probe == Probe.ANSWERS && !disconnected && !lostAddress;
        long allowedMillis = facts.timeoutMillis(master) * (stillWorks ? 2 : 1);
        long silentMillis = silentMillis(facts, master, witnessMillis);
        // One that an operator has just chosen may not have asked for its role yet.
        boolean justChosen = Math.abs(facts.nowMillis() - facts.row().status().sinceMillis()) < allowedMillis;
        return !justChosen && hasTimedOut(facts, master, allowedMillis, witnessMillis)
                ? Optional.of(new MasterFailure(
                        former + " sent no heartbeat for " + silentMillis / 1_000 + " s",
                        silentMillis - allowedMillis,
                        false))
                : Optional.empty();
    }

    /**
     * Returns whether a replica has been silent for this long. That counts only if another one has been heard for half
     * the time. Otherwise the nodes may have been paused, restarted or cut off themselves, and the other replica is
     * merely the first to get through again.
     */
    static boolean hasTimedOut(GroupFacts facts, long id, long allowedMillis, long witnessMillis) {
        return silentMillis(facts, id, witnessMillis) >= allowedMillis && witnessMillis >= allowedMillis / 2;
    }

    /** One that was never heard has been silent only for as long as the nodes could certainly have heard it. */
    private static long silentMillis(GroupFacts facts, long id, long witnessMillis) {
        return facts.contact(id).map(Contact::ageMillis).orElse(witnessMillis);
    }
}
