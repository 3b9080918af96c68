package io.github.raftns.namesrv.simulation.pairs;

import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Lists what can happen to brokers, servers and the links between them. "Master" and "slave" are the roles in the first
 * broker name before the first event. The seed of the run chooses how long an event lasts.
 */
enum PairEvent {
    MASTER_KILLED(ofMaster((host, random) -> host.kill())),
    MASTER_KILLED_WITH_ADDRESS(ofMaster((host, random) -> host.killWithAddress())),
    MASTER_HANGS(ofMaster(BrokerHost::hang)),
    MASTER_STOPS(ofMaster(BrokerHost::stop)),
    MASTER_RESTARTS(ofMaster(BrokerHost::restart)),
    MASTER_RESTARTS_EMPTY(ofMaster(BrokerHost::restartWithEmptyStore)),
    MASTER_LOSES_END_OF_LOG(PairFaults::cutPowerOfMaster),
    SLAVE_KILLED(ofSlave((host, random) -> host.kill())),
    SLAVE_KILLED_WITH_ADDRESS(ofSlave((host, random) -> host.killWithAddress())),
    SLAVE_HANGS(ofSlave(BrokerHost::hang)),
    SLAVE_LAGS(ofSlave(BrokerHost::lag)),
    SLAVE_STOPS(ofSlave(BrokerHost::stop)),
    SLAVE_RESTARTS(ofSlave(BrokerHost::restart)),
    SLAVE_RESTARTS_EMPTY(ofSlave(BrokerHost::restartWithEmptyStore)),
    MOST_BROKERS_KILLED_WITH_ADDRESSES(PairFaults::killMostBrokersWithAddresses),

    EVERYTHING_REBOOTS(PairFaults::rebootEverything),
    EVERYTHING_LOSES_POWER(PairFaults::cutPower),

    NODE_PAUSES(PairFaults::pauseOneServer),
    LEADER_KILLED(PairFaults::killLeader),
    ALL_RESTART(PairFaults::restartAllServers),
    /** The nodes have stored that the brokers answer, and now find their connections rejected. */
    ALL_RESTART_BEHIND_FIREWALL(faults -> {
        faults.side.links.dials = Setup.Dials.REJECTED;
        faults.restartAllServers();
    }),
    QUORUM_LOST(PairFaults::killMajority),
    DISK_SLOW(PairFaults::slowDownDisks),

    BROKERS_REFUSED(faults -> faults.cutAllLinks(BrokerLinks.Fault.REFUSED)),
    BROKERS_CUT_OFF(faults -> faults.cutAllLinks(BrokerLinks.Fault.DROPPED)),
    MASTER_CUT_OFF(faults -> faults.cutOffMaster(BrokerLinks.Fault.DROPPED)),
    /** Its closes arrive, and it goes on replicating to its slaves. */
    MASTER_REFUSED(faults -> faults.cutOffMaster(BrokerLinks.Fault.REFUSED)),
    MASTER_CUT_FROM_ONE_NODE(faults -> faults.cutOneLinkOfMaster(BrokerLinks.Fault.DROPPED)),
    MASTER_REJECTED_AT_ONE_NODE(faults -> faults.cutOneLinkOfMaster(BrokerLinks.Fault.REJECTED));

    final Consumer<PairFaults> action;

    PairEvent(Consumer<PairFaults> action) {
        this.action = action;
    }

    private static Consumer<PairFaults> ofMaster(BiConsumer<BrokerHost, Random> action) {
        return faults -> action.accept(faults.side.firstMaster(), faults.random);
    }

    private static Consumer<PairFaults> ofSlave(BiConsumer<BrokerHost, Random> action) {
        return faults -> action.accept(faults.side.nextSlave(), faults.random);
    }

    boolean affectsBrokerProcesses() {
        return compareTo(NODE_PAUSES) < 0;
    }

    boolean damagesALog() {
        return this == MASTER_RESTARTS_EMPTY
                || this == MASTER_LOSES_END_OF_LOG
                || this == SLAVE_RESTARTS_EMPTY
                || this == EVERYTHING_LOSES_POWER;
    }
}
