package io.github.raftns.rpc.model;

/**
 * Holds the version that a broker stamps on its topic table.
 *
 * @param stateVersion 0 unless the broker runs under a controller (then its master epoch); absent in 4.9, read as 0
 * @param timestamp milliseconds since 1970 on the broker's clock
 * @param counter the number of changes to the table
 */
public record DataVersion(long stateVersion, long timestamp, long counter) {
    /** The version of a registration without a body. */
    public static final DataVersion INITIAL = new DataVersion(0, 0, 0);

    /**
     * Returns whether this version may be later than the other: it has a later state version or, with an equal one, a
     * later timestamp or a higher counter. The counter still rises when the clock is set back, and the timestamp when
     * the store is wiped. After either event, each of the two versions is newer than the other.
     */
    public boolean isNewerThan(DataVersion other) {
        if (stateVersion != other.stateVersion) {
            return stateVersion > other.stateVersion;
        }
        return timestamp > other.timestamp || counter > other.counter;
    }

    /**
     * Returns whether this version is before the other: it has a lower counter, and neither a later timestamp nor a
     * later state version. Chunks that share a version are not older than each other. Nor are two versions between
     * which the store was wiped or the clock set back, as their order is unknown.
     */
    public boolean isOlderThan(DataVersion other) {
        return counter < other.counter && timestamp <= other.timestamp && stateVersion <= other.stateVersion;
    }
}
