package io.github.raftns.namesrv.request;

import io.github.raftns.namesrv.registration.FingerprintCache;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The registrations of one broker in the order in which one connection brought them. A broker that sends its table
 * whole repeats itself until the table changes, and never says again what it said before a change, since its data
 * version is another then. One that sends it in chunks comes back to each chunk after the others: from the first time
 * on it is known for that, and nothing it repeats is taken for a whole table, even when the other chunks get lost.
 *
 * <p>Event loop of the connection only.
 */
final class RegistrationHistory {
    /** Chunks that are recognised when they come back; as many as {@link FingerprintCache#PER_BROKER_MAX}. */
    private static final int EARLIER_MAX = HandlerLimits.CHUNKS_MAX;

    private final Set<RegistrationFingerprint> earlier = new LinkedHashSet<>();
    private RegistrationFingerprint last;
    private boolean inChunks;

    /** Whether it is the very same as the one before it, from a broker that does not send chunks. */
    boolean recordAndCheckRepeat(RegistrationFingerprint arrived) {
        if (arrived.equals(last)) {
            return !inChunks;
        }
        inChunks |= earlier.contains(arrived);
        if (inChunks) {
            earlier.clear();
        } else if (last != null) {
            earlier.add(last);
            if (earlier.size() > EARLIER_MAX) {
                earlier.remove(earlier.iterator().next());
            }
        }
        last = arrived;
        return false;
    }
}
