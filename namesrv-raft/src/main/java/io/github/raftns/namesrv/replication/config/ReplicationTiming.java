package io.github.raftns.namesrv.replication.config;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Holds the timeouts and intervals of replication.
 *
 * @param electionTimeout silence of the leader after which a follower stands for election
 * @param electionDelayMax the random part on top of it
 * @param connectTimeout how long a forwarded write or a liveness message waits for a connection
 * @param rpcTimeout of a message to a peer, without the syncs that its answer waits for
 * @param proposalTimeout after which the outcome of a proposal is reported as unknown. For a registration or an
 *     election it starts when JRaft gets the entry, and grows by the {@link #transferTime} of all that JRaft holds
 * @param stallTimeout how long one write of the log, or the applying of one entry, may take a leader while proposals
 *     wait
 * @param snapshotInterval between snapshots taken by the clock
 */
public record ReplicationTiming(
        Duration electionTimeout,
        Duration electionDelayMax,
        Duration connectTimeout,
        Duration rpcTimeout,
        Duration proposalTimeout,
        Duration stallTimeout,
        Duration snapshotInterval) {
    /** The longest time for one sync of a disk with which writes and elections succeed. */
    private static final Duration SYNC_MAX = Duration.ofSeconds(2);

    /** How long the disk may delay the answer to an append: the entries may wait for the sync before their own. */
    public static final Duration APPEND_MAX = SYNC_MAX.multipliedBy(2);

    /** The same for a vote. The voter finishes a write to its log, and saves the term and the vote with two syncs each. */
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
     * Returns how many heartbeats a leader sends within one election timeout. They are most of an idle node's work. But
     * their interval shortens the pause that an idle leader survives, and a short timeout has no time to spare.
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
