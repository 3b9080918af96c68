package io.github.raftns.namesrv.request;

import io.github.raftns.rpc.codec.RegistrationFingerprint;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Tracks the order of one broker's registrations on one connection, to tell a full topic table from the chunks of a
 * split one. A broker that sends its full table repeats the same registration until the table changes, and never
 * returns to an earlier one, because its data version has moved on. A broker that sends chunks returns to each chunk
 * after the others. Once that has been seen, none of its repeats is taken for a full table, even if the other chunks
 * are lost.
 *
 * <p>Confined to the connection's event loop.
 */
final class RegistrationHistory {
    /** How many earlier registrations are recognised when they return. */
    private static final int EARLIER_MAX = HandlerLimits.CHUNKS_MAX;

    private final Set<RegistrationFingerprint> earlier = new LinkedHashSet<>();
    private RegistrationFingerprint last;
    private boolean inChunks;

    /** Records a registration, and returns whether it equals the previous one and the broker does not send chunks. */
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
