package io.github.raftns.bench.lab.node;

import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.lab.traffic.RawClient;
import io.github.raftns.bench.lab.traffic.RawResponse;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks every node for one topic's route over and over, as a client would, and keeps when which broker came into it and
 * went out of it. A node that does not answer changes nothing. A thread for each node writes; the test thread reads.
 */
public final class RoutePoller implements AutoCloseable {
    private static final int ROUTE_OF_TOPIC = 105;
    private static final int CODE_NO_SUCH_TOPIC = 17;
    /** Between two questions to one node: what is measured is so exact. */
    private static final Duration PERIOD = Duration.ofMillis(25);

    private static final int TIMEOUT_MILLIS = 1_000;
    private static final Duration POLL = Duration.ofMillis(10);
    private static final Pattern ADDRESS = Pattern.compile("\"\\d+\":\"([0-9.]+:\\d+)\"");

    /**
     * A broker came in or went out.
     *
     * @param node where
     * @param atNanos when the first answer without it or with it was there, by {@link System#nanoTime()}
     */
    public record Change(int node, String broker, boolean in, long atNanos) {}

    private final List<Eye> eyes;
    private final ScheduledExecutorService threads;
    private final List<Future<?>> looks = new ArrayList<>();

    private RoutePoller(List<Eye> eyes) {
        this.eyes = eyes;
        this.threads = Executors.newScheduledThreadPool(eyes.size());
    }

    public static RoutePoller begin(RaftnsCluster cluster, String topic) {
        byte[] question = RawClient.frame(ROUTE_OF_TOPIC, Map.of("topic", topic));
        RoutePoller watch = new RoutePoller(cluster.nodes().stream()
                .map(node -> new Eye(node.id(), node.address(), question))
                .toList());
        for (Eye eye : watch.eyes) {
            watch.looks.add(
                    watch.threads.scheduleWithFixedDelay(eye::look, 0, PERIOD.toMillis(), TimeUnit.MILLISECONDS));
        }
        return watch;
    }

    /** Waits until every node has all of these. */
    public void awaitIn(Collection<String> brokers, Duration timeout) {
        await(brokers + " in all routes; they hold " + this)
                .atMost(timeout)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .until(() -> eyes.stream().allMatch(eye -> eye.present.containsAll(brokers)));
    }

    /** Waits until no node has any of these. */
    public void awaitOut(Collection<String> brokers, Duration timeout) {
        await(brokers + " out of all routes; they hold " + this)
                .atMost(timeout)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .until(() -> eyes.stream().noneMatch(eye -> brokers.stream().anyMatch(eye.present::contains)));
    }

    /** All changes of that moment and later. */
    public List<Change> since(long nanos) {
        if (looks.stream().anyMatch(Future::isDone)) {
            throw new AssertionError("nobody looks any more at one of " + this);
        }
        List<Change> all = new ArrayList<>();
        eyes.forEach(eye -> eye.changes.stream()
                .filter(change -> change.atNanos() - nanos >= 0)
                .forEach(all::add));
        return all;
    }

    /** How long after that moment the last node had its first change of that kind for the broker. */
    public Duration latest(String broker, boolean in, long sinceNanos) {
        Map<Integer, Long> first = new HashMap<>();
        since(sinceNanos).stream()
                .filter(change -> change.broker().equals(broker) && change.in() == in)
                .forEach(change -> first.merge(change.node(), change.atNanos(), Math::min));
        long latest =
                first.values().stream().mapToLong(at -> at - sinceNanos).max().orElse(0);
        return Duration.ofNanos(latest);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(10L * TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("still looking at " + this);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        eyes.forEach(Eye::hangUp);
    }

    @Override
    public String toString() {
        Map<Integer, Set<String>> held = new HashMap<>();
        eyes.forEach(eye -> held.put(eye.node, eye.present));
        return held.toString();
    }

    /** On one node. */
    private static final class Eye {
        private final int node;
        private final HostPort address;
        private final byte[] question;
        private final List<Change> changes = new CopyOnWriteArrayList<>();
        private volatile Set<String> present = Set.of();
        private Optional<Socket> connection = Optional.empty();

        Eye(int node, HostPort address, byte[] question) {
            this.node = node;
            this.address = address;
            this.question = question;
        }

        void look() {
            try {
                Socket socket = connected();
                socket.getOutputStream().write(question);
                RawResponse answer = RawClient.read(socket);
                if (answer.code() == 0 || answer.code() == CODE_NO_SUCH_TOPIC) {
                    note(answer.body(), System.nanoTime());
                }
            } catch (IOException silentOrGone) {
                hangUp();
            }
        }

        private Socket connected() throws IOException {
            if (connection.isEmpty()) {
                Socket socket = new Socket();
                connection = Optional.of(socket);
                socket.setTcpNoDelay(true);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                socket.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
            }
            return connection.get();
        }

        private void hangUp() {
            try {
                if (connection.isPresent()) {
                    connection.get().close();
                }
            } catch (IOException alreadyGone) {
                // nothing more was wanted of it
            }
            connection = Optional.empty();
        }

        private void note(String body, long nanos) {
            Set<String> found = new HashSet<>();
            Matcher each = ADDRESS.matcher(body);
            while (each.find()) {
                found.add(each.group(1));
            }
            Set<String> before = present;
            found.stream()
                    .filter(broker -> !before.contains(broker))
                    .forEach(broker -> changes.add(new Change(node, broker, true, nanos)));
            before.stream()
                    .filter(broker -> !found.contains(broker))
                    .forEach(broker -> changes.add(new Change(node, broker, false, nanos)));
            present = Set.copyOf(found);
        }
    }
}
