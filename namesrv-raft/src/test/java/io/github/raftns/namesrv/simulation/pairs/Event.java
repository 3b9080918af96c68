package io.github.raftns.namesrv.simulation.pairs;

import java.util.function.Consumer;

/**
 * Lists what can happen to a broker or to the servers. "Master" and "slave" are the roles before the first event. The
 * seed of the run chooses how long an event lasts.
 */
enum Event {
    MASTER_KILLED(run -> run.firstMaster().kill()),
    MASTER_KILLED_WITH_ADDRESS(run -> run.firstMaster().killWithAddress()),
    MASTER_HANGS(run -> run.firstMaster().hang()),
    MASTER_STOPS(run -> run.firstMaster().stop()),
    MASTER_RESTARTS(run -> run.firstMaster().restart()),
    MASTER_RESTARTS_EMPTY(run -> run.firstMaster().restartWithEmptyStore()),
    SLAVE_KILLED(run -> run.nextSlave().kill()),
    SLAVE_KILLED_WITH_ADDRESS(run -> run.nextSlave().killWithAddress()),
    SLAVE_HANGS(run -> run.nextSlave().hang()),
    SLAVE_STOPS(run -> run.nextSlave().stop()),
    SLAVE_RESTARTS(run -> run.nextSlave().restart()),
    SLAVE_RESTARTS_EMPTY(run -> run.nextSlave().restartWithEmptyStore()),

    NODE_PAUSES(run -> run.servers.pauseOne()),
    LEADER_KILLED(run -> run.servers.killLeader()),
    ALL_RESTART(run -> run.servers.restartAll()),
    /** The nodes have stored that the brokers answer, and now find their connections rejected. */
    ALL_RESTART_BEHIND_FIREWALL(run -> {
        run.addresses.dials = Setup.Dials.REJECTED;
        run.servers.restartAll();
    }),
    QUORUM_LOST(run -> run.servers.killMajority()),
    DISK_SLOW(run -> run.servers.slowDownDisk()),
    /** A proxy before the nodes ends the brokers' connections, and refuses new ones. */
    BROKERS_REFUSED(run -> run.servers.refuseBrokers()),
    /** The brokers' packets to the nodes are dropped, and TCP delivers them later. */
    BROKERS_CUT_OFF(run -> run.servers.cutOffBrokers());

    final Consumer<PairSimulation> action;

    Event(Consumer<PairSimulation> action) {
        this.action = action;
    }

    boolean isOfServers() {
        return compareTo(NODE_PAUSES) >= 0;
    }
}
