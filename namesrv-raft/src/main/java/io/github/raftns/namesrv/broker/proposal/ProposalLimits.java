package io.github.raftns.namesrv.broker.proposal;

/**
 * Limits what the {@link ProposalManager} accepts.
 *
 * @param registrationBytes the memory of all registrations that are queued or running; a larger one is accepted alone
 * @param tableBytesMax {@code raft.tableBytesMax}
 */
public record ProposalLimits(long registrationBytes, long tableBytesMax) {
    /**
     * Registrations may take an eighth of the heap. With 4 GB, that holds the 360 MB that 300 brokers with 10,000
     * topics send through three nodes at once.
     */
    private static final int HEAP_SHARE = 8;

    public static ProposalLimits forHeap(long heapBytes, long tableBytesMax) {
        return new ProposalLimits(heapBytes / HEAP_SHARE, tableBytesMax);
    }
}
