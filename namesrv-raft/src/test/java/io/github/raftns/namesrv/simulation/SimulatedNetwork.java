package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.rpc.model.BrokerName;
import java.util.HashMap;
import java.util.Map;

/**
 * Simulates the network as one-way links. Nodes have the places 0, 1, 2 and so on, and brokers those from
 * {@link #BROKERS} on. Messages may overtake each other, and those in flight on a link that is cut are lost.
 */
public final class SimulatedNetwork {
    private static final long SLOW = 20 * EventScheduler.MILLI;
    public static final int BROKERS = 100;

    private record Way(int from, int to) {}

    private final EventScheduler world;
    private final Map<Way, Integer> cuts = new HashMap<>();
    private final Map<Way, Long> openSince = new HashMap<>();
    private final Map<BrokerName, Long> lateRegistrations = new HashMap<>();
    private double loss;
    private long lossChanged;
    private long slowUntil = -1;
    private long delayMax = 3 * EventScheduler.MILLI;

    public SimulatedNetwork(EventScheduler world) {
        this.world = world;
    }

    /** Cuts a link in one direction. A link that was cut several times opens when every cut is healed. */
    void cut(int from, int to) {
        cuts.merge(new Way(from, to), 1, Integer::sum);
    }

    void heal(int from, int to) {
        Way way = new Way(from, to);
        cuts.computeIfPresent(way, (same, count) -> count == 1 ? null : count - 1);
        if (!cuts.containsKey(way)) {
            openSince.put(way, world.now());
        }
    }

    /** Sets the share of the messages between nodes that are lost from now on. */
    void lose(double part) {
        loss = part;
        lossChanged = world.now();
    }

    /** When messages last began or ceased to be lost. */
    long lossChangedAt() {
        return lossChanged;
    }

    boolean isLossy() {
        return loss > 0;
    }

    /** Returns whether the network has been so slow since that time that a few round trips take seconds. */
    boolean wereSlowSince(long at) {
        return delayMax >= SLOW || slowUntil > at;
    }

    void delayUpTo(long nanos) {
        if (delayMax >= SLOW) {
            slowUntil = world.now();
        }
        delayMax = nanos;
    }

    boolean isOpen(int from, int to) {
        return cuts.isEmpty() || !cuts.containsKey(new Way(from, to));
    }

    boolean areOpen(int one, int other) {
        return isOpen(one, other) && isOpen(other, one);
    }

    /** Returns since when both directions have been open. The result is valid only while they are. */
    long openSince(int one, int other) {
        return Math.max(
                openSince.getOrDefault(new Way(one, other), 0L), openSince.getOrDefault(new Way(other, one), 0L));
    }

    long delay() {
        return world.between(EventScheduler.MILLI / 5, delayMax);
    }

    /** Delivers a message after a delay, if the link is open both now and then. Between nodes, some are lost. */
    public void send(int from, int to, Runnable delivery) {
        boolean lost = from < BROKERS && to < BROKERS && loss > 0 && world.chance(loss);
        if (from == to) {
            world.after(0, delivery);
        } else if (isOpen(from, to) && !lost) {
            world.after(delay(), () -> {
                if (isOpen(from, to)) {
                    delivery.run();
                }
            });
        }
    }

    /** Delays the next registration of that broker between two nodes, while other messages overtake it. */
    void delayNextRegistration(BrokerName broker, long nanos) {
        lateRegistrations.put(broker, nanos);
    }

    /** Returns how much longer than other messages this request to the leader takes. */
    long takeDelayOf(LeaderRequest request) {
        Long delay = request instanceof LeaderRequest.Register register
                ? lateRegistrations.remove(register.registration().broker().name())
                : null;
        return delay == null ? 0 : delay;
    }

    /** Ends the delays that no registration has taken. */
    void delayNoRegistration() {
        lateRegistrations.clear();
    }

    public Stream stream(int from, int to) {
        return new Stream(from, to);
    }

    /** Simulates one direction of a connection. Data arrives in order, and none arrives after a part was lost. */
    public final class Stream {
        private final int from;
        private final int to;
        private long lastArrival;
        private boolean broken;

        private Stream(int from, int to) {
            this.from = from;
            this.to = to;
        }

        /** Nothing that is sent from now on arrives within that time. */
        public void stall(long nanos) {
            lastArrival = Math.max(lastArrival, world.now() + nanos);
        }

        /** Whether a part of it was lost, so that nothing arrives any more. */
        boolean isBroken() {
            return broken;
        }

        public void send(Runnable delivery) {
            if (!isOpen(from, to)) {
                broken = true;
            }
            if (broken) {
                return;
            }
            lastArrival = Math.max(lastArrival + 1, world.now() + delay());
            world.after(lastArrival - world.now(), () -> {
                if (!isOpen(from, to)) {
                    broken = true;
                }
                if (!broken) {
                    delivery.run();
                }
            });
        }
    }
}
