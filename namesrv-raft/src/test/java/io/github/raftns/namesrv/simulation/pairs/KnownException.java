package io.github.raftns.namesrv.simulation.pairs;

import static io.github.raftns.namesrv.simulation.pairs.Circumstance.ADDRESS_SHOWS_NOTHING;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.DISK_IS_SLOW;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.ENDED_AFTER_AN_ANSWER;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.ENDED_DURING_A_PAUSE;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.ENDED_UNPROBED;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.ENDED_WITHOUT_CONNECTION;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.HAS_NO_ROLE;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.HEARTBEATS_ARE_NEW;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.ITS_LINK_TO_LEADER_IS_CUT;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.JUST_RESUMED;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.LACKS_CONFIRMED_MESSAGES;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.LINK_IS_CUT;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.LOG_HAS_SHRUNK;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.NODE_IS_DISTURBED;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.NOT_REGISTERED;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.NO_NODE_SAW_ITS_END;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.REPLACED_BY_LONGER_LOG;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.REPLACED_WHERE_STOCK_COULD_NOT;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.REPLACED_WHILE_DOWN;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.REPLACED_WHILE_HUNG_AND_CUT_OFF;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.REPLACED_WHILE_WORKING;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.REPLICA_IS_ABSENT;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.SENDS_NEED_ITS_REGISTRATION;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.SHORTER_LOG_ELECTED;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.SLAVE_COPIED_SHORTER_LOG;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.SLAVE_HANGS_AFTER_FAILOVER;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.WINNER_IS_DOWN;
import static io.github.raftns.namesrv.simulation.pairs.Circumstance.WITHOUT_QUORUM;
import static io.github.raftns.namesrv.simulation.pairs.Finding.Kind.DEAD_BROKER_ROUTED;
import static io.github.raftns.namesrv.simulation.pairs.Finding.Kind.HEARD_BROKER_DROPPED;
import static io.github.raftns.namesrv.simulation.pairs.Finding.Kind.LIVE_BROKER_NOT_ROUTED;
import static io.github.raftns.namesrv.simulation.pairs.Finding.Kind.LIVE_MASTER_DEPOSED;
import static io.github.raftns.namesrv.simulation.pairs.Finding.Kind.MESSAGES_LOST;
import static io.github.raftns.namesrv.simulation.pairs.Finding.Kind.METADATA_LOST;
import static io.github.raftns.namesrv.simulation.pairs.Finding.Kind.NO_SENDS;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * Lists the findings that do not fail the test. Each entry says why raftns is worse than stock, by how much at most
 * beyond the margin of its {@link Finding.Kind}, and in how many cases of a full run.
 * docs/reference/guarantees.md has them too, and docs/design/limitations.md leads to the rare ones.
 *
 * <p>An entry applies if one of its circumstances held. The amounts of several that apply add up, in the order of this
 * list, and the finding counts for the last one that it needs.
 */
@SuppressWarnings("ImmutableEnumChecker") // the sets are immutable
enum KnownException {
    /**
     * Routes and elections are writes, so they wait for as long as no leader can commit. Stock's routes need no quorum.
     */
    NO_QUORUM(Set.of(NO_SENDS, DEAD_BROKER_ROUTED, LIVE_BROKER_NOT_ROUTED), Set.of(WITHOUT_QUORUM), 0, 2_280),

    /**
     * Unless its port refuses, a broker that has closed its connections has a grace in which to answer a probe. So has
     * one that the leader has not yet probed, or is just fencing. Stock removes a broker at any close, live or not.
     */
    GRACE(Set.of(DEAD_BROKER_ROUTED), Set.of(ADDRESS_SHOWS_NOTHING, ENDED_UNPROBED), 3_000, 7_600),

    /** A live broker also closes its connection to a node that is slow, so the nodes then wait for 10 s of silence. */
    CLOSE_DOES_NOT_COUNT(Set.of(DEAD_BROKER_ROUTED), Set.of(NODE_IS_DISTURBED, ENDED_WITHOUT_CONNECTION), 11_000, 476),

    /**
     * A node whose link to the dead broker is cut still has its connection, or gets heartbeats after its death. That
     * keeps it in the routes of all nodes. Under stock, only that one server keeps it.
     */
    DEATH_ON_CUT_LINK(Set.of(DEAD_BROKER_ROUTED), Set.of(LINK_IS_CUT), 55_000, 26),

    /**
     * A broker died before it had found restarted nodes, or they restarted within its grace. It stays for its time to
     * reconnect, unless its port refuses. Stock forgets all brokers when it restarts, live or not.
     */
    DEATH_THAT_NO_NODE_SAW(Set.of(DEAD_BROKER_ROUTED), Set.of(NO_NODE_SAW_ITS_END), 70_000, 240),

    /**
     * A broker gave up on a slow node, answered a probe, and died before it registered again. It closes nothing then,
     * so it looks hung and stays readable for its lease. Stock has dropped it at the first close, although it was
     * alive.
     */
    DEATH_BEFORE_NEXT_REGISTRATION(Set.of(DEAD_BROKER_ROUTED), Set.of(ENDED_AFTER_AN_ANSWER), 120_000, 1),

    /** A paused node resumes just before a dead broker's fence, and takes the heartbeats that it then reads for new. */
    DELAYED_HEARTBEAT(Set.of(DEAD_BROKER_ROUTED), Set.of(ENDED_DURING_A_PAUSE), 10_000, 1),

    /**
     * Where no probe shows a death, the nodes elect after two missed heartbeats, and a winner that gets no notice may
     * then wait 5 s for its next poll. Stock elects at the close, and so also deposes a live master whose proxy reloads.
     */
    TWO_HEARTBEATS(Set.of(NO_SENDS), Set.of(ADDRESS_SHOWS_NOTHING), 5_000, 2_060),

    /** A starting replica is elected only in the reply to a request of its own, which it repeats every 5 s. */
    NEXT_REQUEST(Set.of(NO_SENDS), Set.of(HAS_NO_ROLE), 4_000, 100),

    /**
     * A replica in sync that is silent may have the longest log, so it is awaited for its timeout. Stock waits for
     * none.
     */
    ABSENT_REPLICA(Set.of(NO_SENDS), Set.of(REPLICA_IS_ABSENT), 10_000, 149),

    /**
     * A live master that was removed returns at its next registration that gets through. Stock drops it too, but also
     * holds an election, after which the brokers register at once. The nodes hold none while it replicates to a slave.
     * Likewise, a slave whose registration found no quorum learns its master's address only at the next one.
     */
    NEXT_REGISTRATION(Set.of(NO_SENDS), Set.of(SENDS_NEED_ITS_REGISTRATION), 50_000, 389),

    /**
     * Just after a fault of a node, a link or a replica, the nodes take a master for dead only after its whole timeout.
     * Stock elects at the close, or at its first scan.
     */
    WHOLE_TIMEOUT(Set.of(NO_SENDS), Set.of(NODE_IS_DISTURBED, LINK_IS_CUT, HEARTBEATS_ARE_NEW), 13_000, 186),

    /**
     * The brokers' links are cut while the nodes still wait for evidence, so the election waits until they return.
     * Stock has elected at the close.
     */
    CUT_BEFORE_ELECTION(Set.of(NO_SENDS), Set.of(LINK_IS_CUT), 25_000, 7),

    /**
     * A slave that fails around its election, or is shutting down then, is the whole SyncStateSet. The group waits for
     * it, since no controller knows whether it has acknowledged a message. Stock does the same, but elects at other
     * times.
     */
    WINNER_FAILS(Set.of(NO_SENDS), Set.of(WINNER_IS_DOWN), Integer.MAX_VALUE, 51),

    /**
     * A replica whose log was wiped or cut waits for the others or for an operator. Stock elects it, and loses
     * messages.
     */
    SHRUNK_LOG(Set.of(NO_SENDS), Set.of(LOG_HAS_SHRUNK), Integer.MAX_VALUE, 88),

    /**
     * So does a replica that lags, or has lost the end of its log. Stock elects it, and the other replicas delete the
     * messages that it lacks.
     */
    SHORTER_LOG(Set.of(NO_SENDS), Set.of(LACKS_CONFIRMED_MESSAGES), Integer.MAX_VALUE, 35),

    /**
     * A master waits 15 s for a hung slave of its SyncStateSet under any controller. After a failover, that slave may
     * have rejoined only under the nodes. This adds to {@link #ABSENT_REPLICA}.
     */
    HUNG_SLAVE_HAD_REJOINED(Set.of(NO_SENDS), Set.of(SLAVE_HANGS_AFTER_FAILOVER), 3_000, 1),

    /**
     * As in {@link #NEXT_REGISTRATION}, for any broker and a topic that other names have too. It may miss a
     * registration.
     */
    NOT_ROUTED_UNTIL_REGISTRATION(
            Set.of(LIVE_BROKER_NOT_ROUTED), Set.of(NOT_REGISTERED, LINK_IS_CUT, DISK_IS_SLOW), 60_000, 942),

    /**
     * Each change of master loses what the winner has not yet copied. The nodes replace a hung master up to 5 s sooner
     * than stock's scan, a dead one in cases where stock has no successor, and one whose log is shorter than its
     * slave's.
     */
    CHANGE_OF_MASTER(Set.of(METADATA_LOST), Set.of(REPLACED_WHILE_DOWN, REPLACED_BY_LONGER_LOG), 25, 911),

    /**
     * A working master goes on after it was replaced, under any controller, until it hears of that. Stock replaces one
     * that is cut off up to 5 s later, or not at all if it has no slave in sync. The amount is the longest cut, the
     * period of the slave's copies and that of the master's polls.
     */
    WORKING_MASTER_REPLACED(
            Set.of(METADATA_LOST, MESSAGES_LOST),
            Set.of(REPLACED_WHILE_WORKING, REPLACED_WHILE_HUNG_AND_CUT_OFF),
            30 + 12 + 5,
            151),

    /**
     * A hung master that was replaced acknowledges a message when it resumes, under any controller. Stock keeps that
     * message if it had no successor, and so accepted no sends during the hang.
     */
    RESUMED_MASTER(Set.of(MESSAGES_LOST), Set.of(REPLACED_WHERE_STOCK_COULD_NOT), 1, 2),

    /**
     * A master that has lost the end of its log is back before its slave has taken over, or the slave dies first. The
     * slave then cuts its log to match. This holds under any controller, but behind a firewall the nodes elect later.
     */
    END_OF_LOG(Set.of(MESSAGES_LOST), Set.of(SLAVE_COPIED_SHORTER_LOG, SHORTER_LOG_ELECTED), 3, 74),

    /**
     * A master counts as dead if the leader has its close and its port refuses the leader, whatever other nodes hear.
     * An election can also be under way when its link returns. Stock elects at the close, and so does the same.
     */
    MASTER_ON_CUT_LINK(Set.of(LIVE_MASTER_DEPOSED), Set.of(ITS_LINK_TO_LEADER_IS_CUT), 1, 104),

    /** A fence or an election is committed after its broker is back, above all on slow disks. */
    LATE_ENTRY(Set.of(HEARD_BROKER_DROPPED, LIVE_MASTER_DEPOSED), Set.of(DISK_IS_SLOW, JUST_RESUMED), 1, 3);

    /** The number of cases of {@link PairSimulationE2E} that need it, on average. */
    final int cases;

    private final Set<Finding.Kind> kinds;
    private final Set<Circumstance> circumstances;
    private final long amount;

    /** @param amount in milliseconds, or in the unit of the loss */
    KnownException(Set<Finding.Kind> kinds, Set<Circumstance> circumstances, long amount, int cases) {
        this.kinds = kinds;
        this.circumstances = circumstances;
        this.amount = amount;
        this.cases = cases;
    }

    static Optional<KnownException> of(Finding finding) {
        long unexplained = finding.excess();
        for (KnownException known : values()) {
            if (known.kinds.contains(finding.kind())
                    && !Collections.disjoint(known.circumstances, finding.circumstances())) {
                unexplained -= known == NO_QUORUM ? finding.withoutQuorumMillis() : known.amount;
                if (unexplained <= 0) {
                    return Optional.of(known);
                }
            }
        }
        return Optional.empty();
    }
}
