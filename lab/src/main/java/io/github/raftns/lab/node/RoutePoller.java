package io.github.raftns.lab.node;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.lab.traffic.RouteText;
import io.github.raftns.rpc.message.RouteGroup;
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

/**
 * Polls every node for one topic's route, as a client would, and records when each broker enters and leaves it. A master
 * also counts as out while a fence has taken its write permission. A node that does not answer changes nothing. A
 * thread for each node writes; the test thread reads.
 */
public final class RoutePoller implements AutoCloseable {
    private static final int ROUTE_OF_TOPIC = 105;
    private static final int CODE_NO_SUCH_TOPIC = 17;
    /** Between two lookups at one node, and so the precision of the recorded times. */
    private static final Duration PERIOD = Duration.ofMillis(25);

    private static final int TIMEOUT_MILLIS = 1_000;
    private static final Duration POLL = Duration.ofMillis(10);

    /**
     * A broker came in or went out.
     *
     * @param node where
     * @param atNanos when the first answer without it or with it was there, by {@link System#nanoTime()}
     */
    public record Change(int node, String broker, boolean in, long atNanos) {}

    private final List<NodePoller> pollers;
    private final ScheduledExecutorService threads;
    private final List<Future<?>> looks = new ArrayList<>();

    private RoutePoller(List<NodePoller> eyes) {
        this.pollers = eyes;
        this.threads = Executors.newScheduledThreadPool(eyes.size());
    }

    public static RoutePoller begin(RaftnsCluster cluster, String topic) {
        byte[] question = RawClient.frame(ROUTE_OF_TOPIC, Map.of("topic", topic));
        RoutePoller watch = new RoutePoller(cluster.nodes().stream()
                .map(node -> new NodePoller(node.id(), node.address(), question))
                .toList());
        for (NodePoller poller : watch.pollers) {
            watch.looks.add(
                    watch.threads.scheduleWithFixedDelay(poller::poll, 0, PERIOD.toMillis(), TimeUnit.MILLISECONDS));
        }
        return watch;
    }

    /** Waits until every node has all of these. */
    public void awaitIn(Collection<String> brokers, Duration timeout) {
        await(brokers + " in all routes; they hold " + this)
                .atMost(timeout)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .until(() -> pollers.stream().allMatch(poller -> poller.present.containsAll(brokers)));
    }

    /** Waits until no node has any of these. */
    public void awaitOut(Collection<String> brokers, Duration timeout) {
        await(brokers + " out of all routes; they hold " + this)
                .atMost(timeout)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .until(() ->
                        pollers.stream().noneMatch(poller -> brokers.stream().anyMatch(poller.present::contains)));
    }

    /** All changes of that moment and later. */
    public List<Change> since(long nanos) {
        if (looks.stream().anyMatch(Future::isDone)) {
            throw new AssertionError("polling has stopped for a node of " + this);
        }
        List<Change> all = new ArrayList<>();
        pollers.forEach(poller -> poller.changes.stream()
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
                throw new IllegalStateException("still polling " + this);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        pollers.forEach(NodePoller::disconnect);
    }

    @Override
    public String toString() {
        Map<Integer, Set<String>> held = new HashMap<>();
        pollers.forEach(poller -> held.put(poller.node, poller.present));
        return held.toString();
    }

    /** Polls one node. */
    private static final class NodePoller {
        private final int node;
        private final HostPort address;
        private final byte[] question;
        private final List<Change> changes = new CopyOnWriteArrayList<>();
        private volatile Set<String> present = Set.of();
        private Optional<Socket> connection = Optional.empty();

        NodePoller(int node, HostPort address, byte[] question) {
            this.node = node;
            this.address = address;
            this.question = question;
        }

        void poll() {
            try {
                Socket socket = connected();
                socket.getOutputStream().write(question);
                RawResponse answer = RawClient.read(socket);
                if (answer.code() == 0 || answer.code() == CODE_NO_SUCH_TOPIC) {
                    note(answer.code() == 0 ? addressesIn(answer.body()) : Set.of(), System.nanoTime());
                }
            } catch (IOException silentOrGone) {
                disconnect();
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

        private void disconnect() {
            try {
                if (connection.isPresent()) {
                    connection.get().close();
                }
            } catch (IOException alreadyGone) {
                // nothing more was wanted of it
            }
            connection = Optional.empty();
        }

        private static Set<String> addressesIn(String route) {
            List<String> writable = RouteText.writableNames(route);
            Set<String> found = new HashSet<>();
            for (RouteGroup group : RouteText.parse(route).groups()) {
                // An acting master has id 0 and never the write permission.
                boolean masterIsOut =
                        !group.actingMaster() && !writable.contains(group.name().value());
                group.addresses().forEach((id, replica) -> {
                    if (!id.isMaster() || !masterIsOut) {
                        found.add(replica.value());
                    }
                });
            }
            return found;
        }

        private void note(Set<String> found, long nanos) {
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
