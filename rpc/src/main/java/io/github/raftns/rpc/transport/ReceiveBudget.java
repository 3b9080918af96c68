package io.github.raftns.rpc.transport;

import io.github.raftns.rpc.codec.FrameLimits;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits the memory that the unfinished frames of all channels of one server or client hold together. A frame reserves
 * its whole length at once, so frames that have memory can always finish. The others wait in arrival order,
 * except that a frame whose host holds its whole share lets those of other hosts pass. Thread-safe.
 */
public final class ReceiveBudget {
    private final long bytesMax;
    private final HostShares shares;
    private final Set<Reservation> waiting = new LinkedHashSet<>(); // guarded by this
    private long bytesHeld; // guarded by this

    public ReceiveBudget(FrameLimits limits) {
        this(limits, HostShares.WHOLE_PERCENT);
    }

    /** Gives each host at least one largest frame, and raises the budget if needed to leave one more for others. */
    public ReceiveBudget(FrameLimits limits, int hostSharePercent) {
        shares = HostShares.percentOf(limits.unfinishedBytesMax(), hostSharePercent, limits.frameBytesMax());
        bytesMax = hostSharePercent == HostShares.WHOLE_PERCENT
                ? limits.unfinishedBytesMax()
                : Math.max(limits.unfinishedBytesMax(), shares.share() + limits.frameBytesMax());
    }

    /** Represents the memory of one frame, which is either granted or waited for. */
    static final class Reservation {
        private final String host;
        private final int bytes;
        private final Runnable onGrant;
        private volatile boolean granted;

        private Reservation(String host, int bytes, Runnable onGrant) {
            this.host = host;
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
    synchronized Reservation reserve(String host, int bytes, Runnable onGrant) {
        Reservation reservation = new Reservation(host, bytes, onGrant);
        if (waiting.stream().anyMatch(this::isWithinShare) || !tryGrant(reservation)) {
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
                shares.release(reservation.host, reservation.bytes);
            }
            for (Iterator<Reservation> queue = waiting.iterator(); queue.hasNext(); ) {
                Reservation next = queue.next();
                if (!isWithinShare(next)) {
                    continue;
                }
                if (!tryGrant(next)) {
                    break;
                }
                queue.remove();
                notifications.add(next.onGrant);
            }
        }
        notifications.forEach(Runnable::run);
    }

    private boolean isWithinShare(Reservation reservation) {
        return shares.allows(reservation.host, reservation.bytes);
    }

    private boolean tryGrant(Reservation reservation) {
        if (bytesHeld + reservation.bytes > bytesMax || !shares.tryTake(reservation.host, reservation.bytes)) {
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
