package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.request.BrokerSender;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts each broker's requests of one kind that are in flight, and defers actions until they have finished.
 * Thread-safe. Deferred actions run outside the lock, on the thread that finishes the last request.
 */
final class InFlightRequests {
    private final Map<BrokerSender, Requests> requests = new HashMap<>(); // guarded by this

    /** Records the start of a request. {@link #ends} must follow in all cases. */
    synchronized void begins(BrokerSender broker) {
        requests.computeIfAbsent(broker, any -> new Requests()).count++;
    }

    void ends(BrokerSender broker) {
        List<Runnable> released = List.of();
        synchronized (this) {
            Requests pending = requests.get(broker);
            pending.count--;
            if (pending.count == 0) {
                requests.remove(broker);
                released = pending.waiting;
            }
        }
        released.forEach(Runnable::run);
    }

    /** Runs the action once the broker has no request in flight, which may be at once. */
    void after(BrokerSender broker, Runnable action) {
        if (!deferIfAny(broker, action)) {
            action.run();
        }
    }

    /** Defers the action if the broker has requests in flight. Otherwise returns false and does not run it. */
    synchronized boolean deferIfAny(BrokerSender broker, Runnable action) {
        Requests pending = requests.get(broker);
        if (pending == null) {
            return false;
        }
        pending.waiting.add(action);
        return true;
    }

    /** The list of actions is bounded by the request limits of the connections that they come from. */
    private static final class Requests {
        private final List<Runnable> waiting = new ArrayList<>();
        private int count;
    }
}
