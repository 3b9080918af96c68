package io.github.raftns.namesrv.replication.config;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Holds the timeouts and intervals of replication.
 *
 * @param electionTimeout silence of the leader after which a follower stands for election
 * @param electionDelayMax the longest random delay that is added to the election timeout
 * @param connectTimeout how long a forwarded write or a liveness message waits for a connection
 * @param rpcTimeout the timeout of a request to a peer, excluding the time for the peer's disk syncs
 * @param proposalTimeout after which the outcome of a proposal is reported as unknown. For a registration or an
 *     election it starts when JRaft gets the entry, and grows by the {@link #transferTime} of all that JRaft holds
 * @param stallTimeout how long one write of the log, or the applying of one entry, may take a leader while proposals
 *     wait
 * @param snapshotInterval the time between periodic snapshots
 */
public record ReplicationTiming(
        Duration electionTimeout,
        Duration electionDelayMax,
        Duration connectTimeout,
        Duration rpcTimeout,
        Duration proposalTimeout,
        Duration stallTimeout,
        Duration snapshotInterval) {
    /** The slowest disk sync that the timeouts of writes and elections allow for. */
    private static final Duration SYNC_MAX = Duration.ofSeconds(2);

    /** How long a disk may delay the reply to an append, which may wait for an earlier sync and then its own. */
    public static final Duration APPEND_MAX = SYNC_MAX.multipliedBy(2);

    /** How long a disk may delay a vote: one sync of the log, and two each for saving the term and the vote. */
    public static final Duration VOTE_MAX = SYNC_MAX.multipliedBy(5);

    /** The slowest link between two nodes that the timeouts allow for: 1 Mbit/s. */
    private static final long LINK_BYTES_PER_SECOND_MIN = 125_000;

    public static final ReplicationTiming DEFAULT = electing(Duration.ofSeconds(1));

    /** @throws IllegalArgumentException naming the first wait that makes no sense */
    public ReplicationTiming {
        positive("electionTimeout", electionTimeout);
        positive("electionDelayMax", electionDelayMax);
        positive("connectTimeout", connectTimeout);
        positive("rpcTimeout", rpcTimeout);
        positive("proposalTimeout", proposalTimeout);
        positive("stallTimeout", stallTimeout);
        positive("snapshotInterval", snapshotInterval);
        if (snapshotInterval.toSeconds() < 1) {
            throw new IllegalArgumentException("snapshotInterval " + snapshotInterval + " is less than a second");
        }
    }

    /** Derives all waits from an election timeout. */
    public static ReplicationTiming electing(Duration electionTimeout) {
        return new ReplicationTiming(
                electionTimeout,
                electionTimeout.dividedBy(2),
                electionTimeout.dividedBy(5),
                electionTimeout.multipliedBy(3),
                Collections.max(List.of(electionTimeout.multipliedBy(5), APPEND_MAX.plusSeconds(1))),
                electionTimeout.multipliedBy(2),
                Duration.ofMinutes(20));
    }

    /** Returns how long this many bytes of entries may need to reach a follower. */
    public static Duration transferTime(long bytes) {
        return Duration.ofMillis(bytes * 1_000 / LINK_BYTES_PER_SECOND_MIN);
    }

    /**
     * Returns how many heartbeats a leader sends within one election timeout. Heartbeats are most of an idle node's
     * work. But a longer interval shortens the pause that an idle leader survives, so a short timeout gets more.
     */
    public int heartbeatsPerElectionTimeout() {
        return electionTimeout.compareTo(DEFAULT.electionTimeout) < 0 ? 10 : 5;
    }

    public ReplicationTiming withSnapshotInterval(Duration interval) {
        return new ReplicationTiming(
                electionTimeout, electionDelayMax, connectTimeout, rpcTimeout, proposalTimeout, stallTimeout, interval);
    }

    private static void positive(String name, Duration value) {
        if (value.isNegative() || value.toMillis() == 0) {
            throw new IllegalArgumentException(name + " " + value + " is less than a millisecond");
        }
    }
}
