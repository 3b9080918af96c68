package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.HeartbeatSender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Sends a heartbeat to each master of a client's routes that has not accepted one for the present producer groups on the
 * present connection. A broker checks a transaction only with a producer that it knows from a heartbeat, and discards the
 * message after a number of attempts. The client's own next heartbeat may be 30 s away. {@link ConsumerController}
 * announces the consumers.
 *
 * <p>The heartbeat is written without the client's lock, so one hung broker delays no other. It names no consumers,
 * since it could register one again after its shutdown. As with stock, producers send none to slaves.
 */
final class BrokerHeartbeats {
    /** Each heartbeat in flight takes a thread, and a hung broker keeps it for 3 s. */
    static final int IN_FLIGHT_MAX = 4;

    private static final long BACKOFF_MAX_SECONDS = 30;

    /**
     * A new master is dialled for this long at most. By then the client's own heartbeat has begun to dial it, and a master
     * that is gone may stay in the route of a deleted topic for ever.
     */
    private static final Duration DIAL_FOR = Duration.ofMinutes(1);

    private final HeartbeatSender sender;
    private final LongSupplier nanoClock;
    private final Supplier<BackgroundTask> newTask;

    /** The broker that was tried last comes last, so those that fail cannot keep the others waiting. */
    private final Map<String, Broker> brokers = new LinkedHashMap<>();

    BrokerHeartbeats(HeartbeatSender sender, Supplier<BackgroundTask> newTask, LongSupplier nanoClock) {
        this.sender = sender;
        this.nanoClock = nanoClock;
        this.newTask = newTask;
    }

    /** Finds the masters of these topics, and forgets former masters. */
    void scan(Set<String> topics) {
        Map<String, Set<String>> wanted = sender.groupsByMaster(topics);
        brokers.keySet().retainAll(wanted.keySet());
        if (!sender.connectsForNewGroups()) {
            brokers.values().removeIf(broker -> !broker.groups.equals(wanted.get(broker.address)));
        }
        wanted.forEach((address, groups) -> brokers.computeIfAbsent(address, Broker::new).groups = groups);
    }

    /** Lets the next scan dial a master again, such as one that has restarted. */
    void treatAsNew(String address) {
        brokers.remove(address);
    }

    /** Starts the heartbeats that are due. */
    void poll() {
        long inFlight = brokers.values().stream()
                .filter(broker -> !broker.task.isIdle())
                .count();
        for (Broker broker : new ArrayList<>(brokers.values())) {
            if (inFlight < IN_FLIGHT_MAX && broker.isDue()) {
                broker.startHeartbeat();
                inFlight++;
                brokers.remove(broker.address);
                brokers.put(broker.address, broker);
            }
        }
    }

    /** Holds the state of the heartbeat to one master. */
    private final class Broker {
        final String address;
        final BackgroundTask task = newTask.get();
        Set<String> groups = Collections.emptySet();
        private Set<String> sentGroups = Collections.emptySet();
        private final Deadline endOfDials = new Deadline(nanoClock);
        private final Deadline nextAttempt = new Deadline(nanoClock);
        private Optional<Connection> acceptedOn = Optional.empty();
        private Optional<Connection> failedOn = Optional.empty();
        private long backoffSeconds;

        Broker(String address) {
            this.address = address;
            endOfDials.reset(DIAL_FOR);
        }

        /**
         * A broker forgets a client whose connection closes. The agent leaves it to the client to open another, because
         * recent clients send a heartbeat of their own on each new connection, also to a hung broker. A new producer
         * group waits for that connection too, since a producer's start opens one.
         */
        boolean isDue() {
            if (!task.isIdle() || groups.isEmpty()) {
                return false;
            }
            Optional<Connection> open = sender.connection(address);
            if (!open.isPresent()) {
                return !endOfDials.hasPassed() && nextAttempt.hasPassed();
            }
            return !groups.equals(sentGroups)
                    || (!open.equals(acceptedOn) && (!open.equals(failedOn) || nextAttempt.hasPassed()));
        }

        void startHeartbeat() {
            sentGroups = groups;
            acceptedOn = Optional.empty(); // stays empty if the work throws or is rejected
            task.run(() -> {
                acceptedOn = sender.send(address, sentGroups);
                if (acceptedOn.isPresent()) {
                    endOfDials.reset(Duration.ZERO);
                    backoffSeconds = 0;
                } else {
                    backOff(); // the task's own backoff would count as in flight
                }
            });
        }

        private void backOff() {
            backoffSeconds = Math.min(Math.max(1, 2 * backoffSeconds), BACKOFF_MAX_SECONDS);
            failedOn = sender.connection(address);
            nextAttempt.reset(Duration.ofSeconds(backoffSeconds));
        }
    }
}
