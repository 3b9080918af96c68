package io.github.raftns.namesrv.request;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which brokers have requests of one kind that are not decided yet, and what waits until they are. Any thread; what
 * waits runs on the thread that ends the last of them, outside the lock.
 */
public final class InFlightRequests {
    private final Map<BrokerSender, Requests> requests = new HashMap<>(); // guarded by this

    /** {@link #ends} must follow, whatever becomes of the request. */
    public synchronized void begins(BrokerSender broker) {
        requests.computeIfAbsent(broker, any -> new Requests()).count++;
    }

    public void ends(BrokerSender broker) {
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

    /** Those that have some under way now. */
    synchronized Set<BrokerSender> senders() {
        return Set.copyOf(requests.keySet());
    }

    public synchronized boolean any(BrokerSender broker) {
        return requests.containsKey(broker);
    }

    /** Runs the action once none is under way: in this call, when there is none. */
    public void after(BrokerSender broker, Runnable action) {
        if (!deferIfAny(broker, action)) {
            action.run();
        }
    }

    /** Keeps the action until none is under way; false, and it is not kept, when there is none now. */
    public synchronized boolean deferIfAny(BrokerSender broker, Runnable action) {
        Requests pending = requests.get(broker);
        if (pending == null) {
            return false;
        }
        pending.waiting.add(action);
        return true;
    }

    /** Bounded by the requests of the channels that they came by. */
    private static final class Requests {
        private final List<Runnable> waiting = new ArrayList<>();
        private int count;
    }
}
