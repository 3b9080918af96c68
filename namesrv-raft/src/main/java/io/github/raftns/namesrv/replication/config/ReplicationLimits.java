package io.github.raftns.namesrv.replication.config;

/**
 * Holds the limits that bound the memory of replication.
 *
 * @param entryBytesMax the size of one proposed command, such as a broker's first registration; a larger one is refused
 * @param frameBytesMax the size of one message between nodes, such as a forwarded registration or a batch of entries
 * @param proposalsInFlightMax the proposals that have neither been applied nor failed
 * @param unappliedBytesMax the size of the proposals that JRaft holds at once, as {@code LogProposer} counts them
 * @param forwardsInFlightMax the writes that were forwarded to the leader and are not yet answered
 * @param waitersMax reads waiting for an index
 * @param batchEntriesMax entries applied as one write to the store
 * @param batchBytesMax a batch ends with the entry that brings it to this size. It is small, because an entry becomes
 *     visible, and is answered, only when its batch ends
 * @param logBytesInMemoryMax the size of the entries kept in memory until they are applied and replicated to all
 * @param ringEntriesMax slots of each of JRaft's queues, a power of two
 * @param replayEntriesMax this many entries since the last snapshot trigger a new one, before the interval ends
 */
public record ReplicationLimits(
        int entryBytesMax,
        int frameBytesMax,
        int proposalsInFlightMax,
        int unappliedBytesMax,
        int forwardsInFlightMax,
        int waitersMax,
        int batchEntriesMax,
        int batchBytesMax,
        long logBytesInMemoryMax,
        int ringEntriesMax,
        int replayEntriesMax) {
    public static final ReplicationLimits DEFAULT = new ReplicationLimits(
            16 << 20, 32 << 20, 4_096, 3 << 20, 4_096, 16_384, 512, 64 << 10, 256L << 20, 8_192, 50_000);

    /** @throws IllegalArgumentException naming the first limit that makes no sense */
    public ReplicationLimits {
        positive("entryBytesMax", entryBytesMax);
        positive("proposalsInFlightMax", proposalsInFlightMax);
        positive("unappliedBytesMax", unappliedBytesMax);
        positive("forwardsInFlightMax", forwardsInFlightMax);
        positive("waitersMax", waitersMax);
        positive("batchEntriesMax", batchEntriesMax);
        positive("batchBytesMax", batchBytesMax);
        positive("logBytesInMemoryMax", logBytesInMemoryMax);
        positive("ringEntriesMax", ringEntriesMax);
        positive("replayEntriesMax", replayEntriesMax);
        if (Integer.bitCount(ringEntriesMax) != 1) {
            throw new IllegalArgumentException("ringEntriesMax " + ringEntriesMax + " is not a power of two");
        }
        if (frameBytesMax < 2L * entryBytesMax) {
            throw new IllegalArgumentException(
                    "frameBytesMax " + frameBytesMax + " is less than twice entryBytesMax " + entryBytesMax);
        }
    }

    private static void positive(String name, long value) {
        if (value <= 0) {
            throw new IllegalArgumentException(name + " " + value + " is not positive");
        }
    }
}
