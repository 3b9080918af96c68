package io.github.raftns.client;

import io.github.raftns.client.api.ClientStatistics;
import io.github.raftns.client.api.ClusterView;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.RouteListener;
import io.github.raftns.client.api.RouteWatch;
import io.github.raftns.client.proxy.NameServerProxy;
import io.github.raftns.client.registration.BrokerProfile;
import io.github.raftns.client.registration.BrokerRegistration;
import io.github.raftns.client.registration.RegistrationStatus;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Connects an application to one raftns cluster. Create one for a process and share it between threads.
 *
 * <pre>{@code
 * try (NameServerClient client = NameServerClient.connect("ns-1:9876;ns-2:9876;ns-3:9876")) {
 *     client.lookup("TopicTest").value().ifPresent(route -> route.groups().forEach(System.out::println));
 * }
 * }</pre>
 *
 * <p>The client owns its connections, one event loop thread, one timer thread, a few threads that resolve host names,
 * and the virtual threads on which listeners and callbacks run. Those may block, and do not share the common pool.
 */
public final class NameServerClient extends NameServer implements AutoCloseable {
    private final ClientComponents components;
    private final AtomicBoolean closed = new AtomicBoolean();

    NameServerClient(ClientComponents components) {
        super(components.async());
        this.components = components;
    }

    /**
     * Starts a client with the default options, and returns at once, whether or not a node can be reached.
     *
     * @param addresses {@code host:port;host:port}, {@code dns:///name:port} or {@code http://host:port/path}
     * @throws IllegalArgumentException when they have another form
     */
    public static NameServerClient connect(String addresses) {
        return start(ClientOptions.of(addresses));
    }

    /** Starts a client with these options, and returns at once. */
    public static NameServerClient start(ClientOptions options) {
        return new NameServerClient(ClientComponents.started(options));
    }

    /**
     * Registers a broker and keeps it registered until the registration or this client is closed; returns at once.
     *
     * @param topics all that the broker holds
     * @param listener receives each change of the registration's status; see {@link ClientOptions#callbacks}
     * @throws IllegalStateException when this client has registered that broker already
     * @throws NameServerException when the client was closed; starting a watch or a proxy then throws it too
     */
    public BrokerRegistration register(
            BrokerProfile broker, Collection<ReportedTopic> topics, Consumer<RegistrationStatus> listener) {
        return open().register(broker, topics, listener);
    }

    /**
     * Starts a proxy for stock RocketMQ clients in any language. A program that uses this address as its NameServer
     * gets the cluster's answers, and the proxy handles node failures for it.
     *
     * @return to be closed before this client
     * @throws IOException when the address cannot be bound
     */
    public NameServerProxy serveStockClients(InetSocketAddress address) throws IOException {
        return serveStockClients(List.of(address));
    }

    /** Starts one proxy on several addresses. If one of them cannot be bound, it listens on none. */
    public NameServerProxy serveStockClients(List<InetSocketAddress> addresses) throws IOException {
        return open().serveStockClients(addresses);
    }

    /** Returns what the client knows of the cluster now: its nodes, their health and progress, and the leader. */
    public ClusterView cluster() {
        return components.cluster().view();
    }

    /**
     * Delivers the routes of these topics to the listener, and then every change of them in order. All watches of a
     * client share one connection.
     *
     * @param topics at least one; they need not exist
     * @return close it to end the watch; otherwise it lasts until the client is closed
     */
    public RouteWatch watch(Collection<String> topics, RouteListener listener) {
        return open().watches().watch(named(topics), listener);
    }

    /** Starts the same watch, but calls the listener on this executor instead of a thread of its own. */
    public RouteWatch watch(Collection<String> topics, RouteListener listener, Executor executor) {
        return open().watches().watch(named(topics), listener, executor);
    }

    /**
     * Watches all or some of the names that {@link #topics} has returned.
     *
     * @param topics at least one, each a {@link TopicName} or a {@code String}
     */
    public RouteWatch watch(Iterable<?> topics, RouteListener listener) {
        return open().watches().watch(named(topics), listener);
    }

    /** Starts the same watch, but calls the listener on this executor instead of a thread of its own. */
    public RouteWatch watch(Iterable<?> topics, RouteListener listener, Executor executor) {
        return open().watches().watch(named(topics), listener, executor);
    }

    /** Watches all topics, including those created later. */
    public RouteWatch watchAll(RouteListener listener) {
        return open().watches().watch(null, listener);
    }

    /** Starts the same watch, but calls the listener on this executor instead of a thread of its own. */
    public RouteWatch watchAll(RouteListener listener, Executor executor) {
        return open().watches().watch(null, listener, executor);
    }

    /** Rejects a closed client, on which a watch, a registration or a proxy would silently do nothing. */
    private ClientComponents open() {
        if (closed.get()) {
            throw new NameServerException(NameServerException.Reason.CLOSED, "the client was closed", false, List.of());
        }
        return components;
    }

    private static Set<TopicName> named(Iterable<?> topics) {
        Set<TopicName> names = AsyncNameServer.topicNames(topics);
        if (names.isEmpty()) {
            throw new IllegalArgumentException("no topic to watch; see watchAll");
        }
        return names;
    }

    /** What the client has done so far; for Micrometer see {@code ClientMeters}. */
    public ClientStatistics statistics() {
        return components.statistics();
    }

    /**
     * Unregisters all brokers of this client in parallel, waiting up to {@link BrokerRegistration#UNREGISTER_TIMEOUT}.
     * Then it fails the calls in flight, which takes up to a second. Listeners and callbacks on the client's threads
     * get up to another second to finish, and are then interrupted. They may call this method themselves, unless their
     * executor is {@code Runnable::run}.
     */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        components.close();
    }
}
