package io.github.raftns.agent;

import io.github.raftns.agent.stock.BrokerRole;
import io.github.raftns.agent.stock.HeartbeatSender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Sends a heartbeat to each broker of a client's routes that has had none in its present role and on its present
 * connection. A broker checks a transaction only with a producer that it knows from a heartbeat, and discards the message
 * after a number of attempts. The client's own next heartbeat may be 30 s away.
 */
final class BrokerHeartbeats {
    /** Each heartbeat in flight takes a thread, and a hung broker keeps it for 3 s. */
    static final int IN_FLIGHT_MAX = 4;

    /** A slave checks no transactions, and a firewall may keep clients from it for good. */
    private static final Duration SLAVE_RETRY_INTERVAL = Duration.ofSeconds(30);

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

    /** Finds the brokers of these topics, and forgets the heartbeats of those that have left or changed their role. */
    void scan(Set<String> topics) {
        Map<String, BrokerRole> routed = sender.brokers(topics);
        brokers.values().removeIf(broker -> routed.get(broker.address) != broker.role);
        routed.forEach((address, role) -> brokers.computeIfAbsent(address, absent -> new Broker(address, role)));
    }

    /** Starts the heartbeats that are due. */
    void poll() {
        long inFlight = brokers.values().stream()
                .filter(broker -> !broker.task.isIdle())
                .count();
        for (Broker broker : new ArrayList<>(brokers.values())) {
            if (inFlight < IN_FLIGHT_MAX && broker.isDue()) {
                broker.task.start(broker::sendHeartbeat);
                inFlight++;
                brokers.remove(broker.address);
                brokers.put(broker.address, broker);
            }
        }
    }

    /** Holds the state of the heartbeat to one address in one role. */
    private final class Broker {
        final String address;
        final BrokerRole role;
        final BackgroundTask task = newTask.get();
        private final Deadline nextAttempt = new Deadline(nanoClock);
        private Optional<?> connectionOfHeartbeat = Optional.empty();

        Broker(String address, BrokerRole role) {
            this.address = address;
            this.role = role;
        }

        boolean isDue() {
            return task.isIdle()
                    && nextAttempt.hasPassed()
                    && (!connectionOfHeartbeat.isPresent() || hasNewConnection());
        }

        /**
         * A broker forgets a client whose connection closes. The agent leaves it to the client to open another, because
         * recent clients send a heartbeat of their own on each new connection, also to a hung broker.
         */
        private boolean hasNewConnection() {
            Optional<?> present = sender.connection(address);
            return present.isPresent() && !present.equals(connectionOfHeartbeat);
        }

        boolean sendHeartbeat() {
            Optional<?> connection = sender.send(address);
            if (connection.isPresent()) {
                connectionOfHeartbeat = connection;
            } else if (role == BrokerRole.SLAVE) {
                nextAttempt.reset(SLAVE_RETRY_INTERVAL);
            }
            return connection.isPresent();
        }
    }
}
