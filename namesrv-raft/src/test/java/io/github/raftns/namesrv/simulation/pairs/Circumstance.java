package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.failover.ModelBroker;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists what holds on raftns's side during a finding, and a {@link KnownException} may depend on. They are read from
 * the brokers, the links, the nodes' processes and the winners of elections, and never from the nodes' SyncStateSet.
 */
enum Circumstance {
    /** No leader can commit without delay. */
    WITHOUT_QUORUM,
    /** A connection to the broker's address does not show whether it runs. */
    ADDRESS_SHOWS_NOTHING,
    /** A link of the broker is cut, or was just now. */
    LINK_IS_CUT,
    /** Only this broker's link is cut, and it leads to the leader, or another node is disturbed too. */
    ITS_LINK_TO_LEADER_IS_CUT,
    /** The nodes' disks are slow, or were just now. */
    DISK_IS_SLOW,
    /** A node is down, paused or has a slow disk, or was just now. */
    NODE_IS_DISTURBED,
    /** The broker works, but has not registered since it lost its connections to the nodes. */
    NOT_REGISTERED,
    /** The same, of a master or of a slave that a master with a fixed role may wait for. */
    SENDS_NEED_ITS_REGISTRATION,
    /** The broker has resumed while an entry could already be on its way. */
    JUST_RESUMED,
    /** The broker is dead, and every node that had a registration of its last process has restarted. */
    NO_NODE_SAW_ITS_END,
    /** The broker has died while a node was paused, and that node has resumed. */
    ENDED_DURING_A_PAUSE,
    /** The broker has died after it closed its connections, and before it registered again. */
    ENDED_WITHOUT_CONNECTION,
    /** The same, at an address that has answered the nodes since that close. */
    ENDED_AFTER_AN_ANSWER,
    /** The broker has ended while it hung, within seconds of taking a role, or after a link of it was once cut. */
    ENDED_UNPROBED,
    /** The broker is down, hangs, lags or shuts down, or did just now. It is a slave, or others wait for a role. */
    REPLICA_IS_ABSENT,
    /** The broker is a slave that hangs, under a master that was not the first. */
    SLAVE_HANGS_AFTER_FAILOVER,
    /** The broker works and waits for a role. */
    HAS_NO_ROLE,
    /**
     * The broker has worked with an empty log for longer than a timeout, or its name has had no master since a slave cut
     * its log.
     */
    LOG_HAS_SHRUNK,
    /**
     * The broker works, its name has no working master, and a replica that is down may have confirmed messages which it
     * lacks.
     */
    LACKS_CONFIRMED_MESSAGES,
    /** The broker has just started or resumed, and only its heartbeats show whether it runs. */
    HEARTBEATS_ARE_NEW,
    /**
     * The broker has won the last election, which was not the first, and does not work. No slave is in sync with it.
     */
    WINNER_IS_DOWN,

    /** A master was replaced while it was down, hung, shut down or had not yet reached a controller. */
    REPLACED_WHILE_DOWN,
    /** The same, in a case in which stock's controller found no successor. */
    REPLACED_WHERE_STOCK_COULD_NOT,
    /** A master was replaced while it worked, because a link of it was cut or the election was committed late. */
    REPLACED_WHILE_WORKING,
    /** A master was replaced while it hung and a link of it was cut, so it may resume and not learn of that. */
    REPLACED_WHILE_HUNG_AND_CUT_OFF,
    /** A restarted master lost an election because its log was shorter, though the winner may just have cut its own. */
    REPLACED_BY_LONGER_LOG,
    /** A master that had lost the end of its log was elected again while a slave with a longer one was down. */
    SHORTER_LOG_ELECTED,
    /** A slave has deleted messages, to match the shorter log of its restarted master. */
    SLAVE_COPIED_SHORTER_LOG;

    /** The nodes distrust closes and short gaps between heartbeats for about this long after a fault. */
    private static final long RECENT_MILLIS = 13_000;

    private static final long COMMIT_MILLIS = 100;

    /** Adds those that hold for this broker now. */
    static void collect(Side side, BrokerHost host, Set<Circumstance> into) {
        for (Circumstance each : values()) {
            if (!into.contains(each) && each.holds(side, host)) {
                into.add(each);
            }
        }
    }

    private boolean holds(Side side, BrokerHost host) {
        long now = side.millis();
        ModelBroker broker = host.broker;
        return switch (this) {
            case ADDRESS_SHOWS_NOTHING -> side.links.dials != Setup.Dials.DIRECT || host.hasLostAddress;
            case LINK_IS_CUT -> recentCuts(side, host).findAny().isPresent();
            case ITS_LINK_TO_LEADER_IS_CUT ->
                recentCuts(side, host)
                        .anyMatch(cut ->
                                (cut.servers().test(side.servers.leader()) || NODE_IS_DISTURBED.holds(side, host))
                                        && !side.hosts.stream().allMatch(cut.brokers()));
            case NODE_IS_DISTURBED -> side.serversDisturbedUntilMillis > now - RECENT_MILLIS;
            case NOT_REGISTERED ->
                host.works() && broker.hasRole() && host.client.registeredAt().isEmpty();
            case SENDS_NEED_ITS_REGISTRATION ->
                (broker.isMaster() || broker.group.hasFixedRoles) && NOT_REGISTERED.holds(side, host);
            case JUST_RESUMED -> host.resumedMillis > now - COMMIT_MILLIS;
            case NO_NODE_SAW_ITS_END -> host.isDead() && host.witnesses.isEmpty();
            case ENDED_DURING_A_PAUSE ->
                host.isDead()
                        && host.changedMillis < side.serverPausedUntilMillis
                        && side.serverPausedUntilMillis <= now;
            case ENDED_WITHOUT_CONNECTION -> host.isDead() && host.endedWithoutConnection;
            case ENDED_AFTER_AN_ANSWER ->
                ENDED_WITHOUT_CONNECTION.holds(side, host)
                        && side.links.dials.reachBrokers()
                        && !host.witnesses.isEmpty();
            case ENDED_UNPROBED ->
                host.isDead()
                        && (host.endedHungOrNew
                                || side.links.cutsSince(host, 0).findAny().isPresent());
            case DISK_IS_SLOW -> side.disksSlowUntilMillis > now - RECENT_MILLIS;
            case REPLICA_IS_ABSENT ->
                (!host.works() || broker.copiesNothing || host.resumedMillis > now - RECENT_MILLIS)
                        && !broker.group.hasFixedRoles
                        && isAwaited(side, host);
            case SLAVE_HANGS_AFTER_FAILOVER -> host.hangs() && !host.wasMaster && broker.epoch() > 1;
            case HAS_NO_ROLE -> host.works() && !broker.hasRole() && !broker.group.hasFixedRoles;
            case LOG_HAS_SHRUNK -> hasStayedEmpty(host, now) || broker.group.lacksMasterSinceCut;
            case LACKS_CONFIRMED_MESSAGES ->
                broker.group == side.group
                        && !broker.group.hasFixedRoles
                        && host.works()
                        && side.master().isEmpty()
                        && !side.replicas().stream().allMatch(BrokerHost::works)
                        && ((host.hasLostMessages && !broker.hasRole())
                                || broker.group.messagesMissingAt(List.of(broker)) > 0);
            case HEARTBEATS_ARE_NEW ->
                ADDRESS_SHOWS_NOTHING.holds(side, host) && host.returnedMillis > now - RECENT_MILLIS;
            case WINNER_IS_DOWN -> !host.works() && isSoleWinner(broker, side.servers.election(broker.group.name));
            default -> false; // their observers add the others
        };
    }

    /** A broker that has just resumed has not noticed the time since it began to hang. */
    private static Stream<BrokerLinks.Cut> recentCuts(Side side, BrokerHost host) {
        long recently = side.millis() - RECENT_MILLIS;
        return side.links.cutsSince(
                host, host.resumedMillis > recently ? Math.min(host.hungMillis, recently) : recently);
    }

    private static boolean hasStayedEmpty(BrokerHost host, long nowMillis) {
        return host.works()
                && !host.broker.group.hasFixedRoles
                && host.broker.logLength() == 0
                && host.returnedMillis < nowMillis - RECENT_MILLIS;
    }

    private static boolean isSoleWinner(ModelBroker broker, Servers.Election election) {
        return election.epoch() > 1 && election.winner() == broker.id && !broker.hadSlaveInSync(election.epoch());
    }

    /** A master that is absent keeps only those replicas waiting that have no role. */
    private static boolean isAwaited(Side side, BrokerHost host) {
        return !host.wasMaster || side.replicas().stream().anyMatch(each -> HAS_NO_ROLE.holds(side, each));
    }

    /** Describes the election that was just committed. It is empty if no reason for a change of master shows. */
    static Optional<Circumstance> ofElection(Side side, BrokerHost former, BrokerHost winner) {
        if (winner == former) {
            return Optional.of(SHORTER_LOG_ELECTED)
                    .filter(any -> winner.hasLostMessages
                            && side.replicas().stream()
                                    .anyMatch(other ->
                                            !other.works() && other.broker.logLength() > winner.broker.logLength()));
        }
        if (!former.works() || !former.broker.hasReachedController()) {
            return Optional.of(REPLACED_WHILE_DOWN);
        }
        if (Stream.of(LINK_IS_CUT, DISK_IS_SLOW, JUST_RESUMED).anyMatch(each -> each.holds(side, former))) {
            return Optional.of(REPLACED_WHILE_WORKING);
        }
        return former.broker.logLength() < winner.broker.logLength() || winner.broker.group.lacksMasterSinceCut
                ? Optional.of(REPLACED_BY_LONGER_LOG)
                : Optional.empty();
    }
}
