package io.github.raftns.namesrv.request.admission;

/**
 * Holds the limits on what may be in flight at once on one node.
 *
 * @param registrations unanswered {@code REGISTER_BROKER} requests (code 103) that are not known to be unchanged
 * @param registrationBytes their memory: the bodies as received, and the tables decoded from them
 * @param controls unregister requests and admin writes
 * @param listings replies that list the state and that a worker must encode; low, as they delay the registrations
 *     behind them
 * @param natives native requests
 * @param reads native reads that wait until this node is fresh enough for them, and at the outer port also
 *     watches that wait to begin
 * @param retainedBytes the memory that waiting reads may hold. Admin writes have a separate budget of the same size
 */
public record AdmissionLimits(
        int registrations,
        long registrationBytes,
        int controls,
        int listings,
        int natives,
        int reads,
        long retainedBytes) {

    public static final AdmissionLimits DEFAULT = new AdmissionLimits(4_096, 256L << 20, 4_096, 32, 256, 4_096);

    /**
     * Registrations may take a fifth of the heap. With 4 GB, that holds the 510 MB that wait for a worker when 300
     * brokers with 10,000 topics start at once. A rejected broker would try again only after 30 s.
     */
    private static final int HEAP_SHARE = 5;

    private static final long REGISTRATION_BYTES_MIN = 8L << 20;

    /** Brokers that are registered already have a reserve of another eighth, both of slots and of bytes. */
    private static final int RESERVE_SHARE = 8;

    /** Waiting reads may hold an eighth of the bytes that registrations may, and so may admin writes. */
    private static final int RETAINED_SHARE = 8;

    /** The minimum of {@code retainedBytes}, which is enough for a lookup of one thousand topics. */
    private static final long RETAINED_BYTES_MIN = 2L << 20;

    /** The outer port gets an eighth of each limit that its requests can reach. */
    private static final int OUTER_SHARE = 8;

    /** @param heapBytes the maximum heap size */
    public static AdmissionLimits forHeap(long heapBytes) {
        return new AdmissionLimits(
                DEFAULT.registrations,
                Math.max(REGISTRATION_BYTES_MIN, heapBytes / HEAP_SHARE),
                DEFAULT.controls,
                DEFAULT.listings,
                DEFAULT.natives,
                DEFAULT.reads);
    }

    public AdmissionLimits {
        if (registrations < 1 || registrationBytes < 1 || controls < 1 || listings < 1 || natives < 1 || reads < 1) {

            throw new IllegalArgumentException("every limit must be at least 1");
        }
    }

    /** Derives the bytes of waiting reads and admin writes from those of registrations. */
    public AdmissionLimits(
            int registrations, long registrationBytes, int controls, int listings, int natives, int reads) {
        this(
                registrations,
                registrationBytes,
                controls,
                listings,
                natives,
                reads,
                Math.max(RETAINED_BYTES_MIN, registrationBytes / RETAINED_SHARE));
    }

    /** Returns the outer port's share of these limits. That port refuses all registrations. */
    public AdmissionLimits outerShare() {
        return new AdmissionLimits(
                1,
                1,
                controls / OUTER_SHARE,
                listings / OUTER_SHARE,
                natives / OUTER_SHARE,
                reads / OUTER_SHARE,
                retainedBytes / OUTER_SHARE);
    }

    /** Returns what is left for the main port of a node that has an outer port. */
    public AdmissionLimits withoutOuterShare() {
        AdmissionLimits outer = outerShare();
        return new AdmissionLimits(
                registrations,
                registrationBytes,
                controls - outer.controls,
                listings - outer.listings,
                natives - outer.natives,
                reads - outer.reads,
                retainedBytes - outer.retainedBytes);
    }

    int reservedRegistrations() {
        return registrations / RESERVE_SHARE;
    }

    long reservedRegistrationBytes() {
        return registrationBytes / RESERVE_SHARE;
    }
}
