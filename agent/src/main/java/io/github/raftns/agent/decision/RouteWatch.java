package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.Reply;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Keeps a watch of an instance's topics on the connection that its lookups use, so the node that pushes a change also
 * answers the lookup that follows. A watch on a new connection starts with a full list.
 *
 * <p>A node sends a message at least every 5 s. A watch without messages is begun again, however it ended. Only {@link
 * #received} may be called by any thread.
 */
@SuppressWarnings("ReferenceEquality") // a watch belongs to one connection
final class RouteWatch {
    private static final Duration SILENCE_MAX = Duration.ofSeconds(7);
    private static final Duration RETRY_AFTER_REFUSAL = Duration.ofSeconds(5);

    private final Consumer<String> changed;
    private final BackgroundTask task;
    private final AgentLog log;
    private final LongSupplier nanoClock;

    private volatile Watch current; // null while there is none
    private volatile boolean hasLoggedRefusal;

    /** @param changed gets each topic whose route may have changed, on any thread */
    RouteWatch(Consumer<String> changed, BackgroundTask task, AgentLog log, LongSupplier nanoClock) {
        this.changed = changed;
        this.task = task;
        this.log = log;
        this.nanoClock = nanoClock;
    }

    boolean isActiveOn(Connection connection) {
        Watch watch = current;
        return watch != null && watch.connection == connection && watch.isActive();
    }

    /** @param topics must not change afterwards */
    void poll(Connection connection, boolean acceptsWatches, Set<String> topics) {
        if (current != null && current.connection != connection) {
            stop();
        }
        if (!task.isIdle()) {
            return;
        }
        Watch watch = current == null ? new Watch(connection) : current;
        current = watch;
        if (watch.connection == connection && acceptsWatches && watch.isDue(topics)) {
            task.start(() -> watch.begin(topics));
        }
    }

    void stop() {
        Watch former = current;
        if (former != null && task.isIdle()) {
            current = null;
            task.run(former::end);
        }
    }

    void received(Connection connection, byte[] body) {
        Watch watch = current;
        if (watch != null && watch.connection == connection) {
            log.guard("read a pushed change", () -> watch.received(WatchProtocol.decodeChanges(body)));
        }
    }

    /** Holds the state of the watch on one connection. */
    private final class Watch {
        final Connection connection;
        private final Deadline retry = new Deadline(nanoClock);
        private volatile Set<String> requested; // null before the first request
        private volatile Set<String> accepted; // null unless the node accepted the latest answered request
        private volatile long index;
        private volatile long heardAtNanos;

        Watch(Connection connection) {
            this.connection = connection;
        }

        boolean isActive() {
            return accepted != null && nanoClock.getAsLong() - heardAtNanos < SILENCE_MAX.toNanos();
        }

        boolean isDue(Set<String> topics) {
            return isActive() ? !topics.equals(accepted) : retry.hasPassed();
        }

        boolean begin(Set<String> topics) {
            long afterIndex = isActive() ? index : 0;
            requested = topics;
            Optional<Reply> reply =
                    connection.request(WatchProtocol.WATCH, WatchProtocol.encodeWatch(topics, afterIndex));
            if (!reply.filter(Reply::isSuccess).isPresent()) {
                accepted = null;
                reply.ifPresent(this::refused);
                return false;
            }
            if (afterIndex != 0) {
                // A newly added topic may have changed between the client's lookup and afterIndex.
                topics.stream().filter(topic -> !accepted.contains(topic)).forEach(changed);
            }
            heardAtNanos = nanoClock.getAsLong();
            accepted = topics;
            hasLoggedRefusal = false;
            return true;
        }

        private void refused(Reply reply) {
            retry.reset(RETRY_AFTER_REFUSAL);
            if (!hasLoggedRefusal) {
                hasLoggedRefusal = true;
                log.write("polls for routes until NameServer " + connection.address() + " accepts a watch: " + reply);
            }
        }

        void received(WatchProtocol.Changes changes) {
            Set<String> topics = requested;
            if (topics != null) {
                // A topic without a route needs no lookup, because the client keeps its last route in any case.
                changes.routedTopics.stream().filter(topics::contains).forEach(changed);
                index = changes.index;
                heardAtNanos = nanoClock.getAsLong();
            }
        }

        /** Ends the watch, because the node's messages would keep an unused connection from becoming idle. */
        void end() {
            if (requested != null && connection.isOpen()) {
                connection.sendOneway(WatchProtocol.END_WATCH, WatchProtocol.encodeEnd());
            }
        }
    }
}
