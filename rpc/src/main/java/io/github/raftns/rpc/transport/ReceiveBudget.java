package io.github.raftns.rpc.transport;

import io.github.raftns.rpc.codec.FrameLimits;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits the memory that the unfinished frames of all channels of one server or client hold together. A frame reserves
 * its whole length at once, so frames that have memory can always finish. The others wait in arrival order.
 * Thread-safe.
 */
public final class ReceiveBudget {
    private final long bytesMax;
    private final Set<Reservation> waiting = new LinkedHashSet<>(); // guarded by this
    private long bytesHeld; // guarded by this

    public ReceiveBudget(FrameLimits limits) {
        bytesMax = limits.unfinishedBytesMax();
    }

    /** The memory of one frame, granted or still waited for. */
    static final class Reservation {
        private final int bytes;
        private final Runnable onGrant;
        private volatile boolean granted;

        private Reservation(int bytes, Runnable onGrant) {
            this.bytes = bytes;
            this.onGrant = onGrant;
        }

        boolean isGranted() {
            return granted;
        }
    }

    /**
     * Returns a reservation that the caller must {@link #release} once.
     *
     * @param onGrant runs on any thread when the memory is granted, unless that happens at once
     */
    synchronized Reservation reserve(int bytes, Runnable onGrant) {
        Reservation reservation = new Reservation(bytes, onGrant);
        if (!waiting.isEmpty() || !tryGrant(reservation)) {
            waiting.add(reservation);
        }
        return reservation;
    }

    /** Gives the memory back, or stops waiting for it. */
    void release(Reservation reservation) {
        List<Runnable> notifications = new ArrayList<>(0);
        synchronized (this) {
            if (!waiting.remove(reservation)) {
                bytesHeld -= reservation.bytes;
            }
            for (Iterator<Reservation> queue = waiting.iterator(); queue.hasNext(); ) {
                Reservation next = queue.next();
                if (!tryGrant(next)) {
                    break;
                }
                queue.remove();
                notifications.add(next.onGrant);
            }
        }
        notifications.forEach(Runnable::run);
    }

    private boolean tryGrant(Reservation reservation) {
        if (bytesHeld + reservation.bytes > bytesMax) {
            return false;
        }
        bytesHeld += reservation.bytes;
        reservation.granted = true;
        return true;
    }

    synchronized long bytesHeld() {
        return bytesHeld;
    }
}
