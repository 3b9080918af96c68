package io.github.raftns.rpc.codec;

/**
 * Holds the length and checksum of each topic's JSON in a registration, in order. A broker with thousands of topics
 * changes few at a time and writes the others as before, so that those need not be read again
 * ({@link RegistrationBodyDecoder#decodeChanges}). Twelve bytes a topic. Immutable.
 *
 * <p>The checksum is CRC-32 and CRC-32C together: a changed topic is taken for an unchanged one in one of 2^64 cases. A
 * broker that sets out to deceive it deceives its own registration alone.
 */
public final class TopicChecksums {
    /** Of no table: nothing is known. */
    static final TopicChecksums NONE = new TopicChecksums(new int[0], new long[0]);

    private final int[] lengths;
    private final long[] sums;

    /** Takes the arrays over. */
    TopicChecksums(int[] lengths, long[] sums) {
        this.lengths = lengths;
        this.sums = sums;
    }

    /** How many topics it knows. */
    public int size() {
        return lengths.length;
    }

    int length(int topic) {
        return lengths[topic];
    }

    long sum(int topic) {
        return sums[topic];
    }
}
