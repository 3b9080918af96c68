package io.github.raftns.client;

import io.github.raftns.client.api.ClientStatistics;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.call.Calls;
import io.github.raftns.client.call.SessionCaller;
import io.github.raftns.client.cluster.AddressText;
import io.github.raftns.client.cluster.Cluster;
import io.github.raftns.client.cluster.ClusterLimits;
import io.github.raftns.client.cluster.Dialer;
import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.client.proxy.NameServerProxy;
import io.github.raftns.client.registration.BrokerProfile;
import io.github.raftns.client.registration.BrokerRegistration;
import io.github.raftns.client.registration.RegistrationStatus;
import io.github.raftns.client.registration.RegistrationStatus.Phase;
import io.github.raftns.client.route.Routes;
import io.github.raftns.client.watch.RouteWatches;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.ClientSecurity;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.WebClient;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.tls.TlsFault;
import io.github.raftns.rpc.tls.TlsOptions;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Builds the components and threads of one client, and closes them in order. Any thread. */
final class ClientComponents {
    /** The timeout for closing the write sessions. A failure does no harm. */
    private static final Duration SESSION_CLOSE_TIMEOUT = Duration.ofMillis(500);

    private static final Duration TLS_RELOAD_INTERVAL = Duration.ofSeconds(1);

    private final ClientOptions options;
    private final ApplicationExecutors executors;
    private final Observers observers;
    private final EventLoops loops;
    private final SystemTime time;
    private final RpcClient rpc;
    private final AddressSource source;
    private final Cluster cluster;
    private final Calls calls;
    private final SessionCaller changes;
    private final Routes routes;
    private final RouteWatches watches;
    private final Set<BrokerRegistration> registrations = ConcurrentHashMap.newKeySet();
    private final Set<NameServerProxy> proxies = ConcurrentHashMap.newKeySet();

    private ClientComponents(
            ClientOptions options, SystemTime time, Timers clusterTimers, MonotonicClock clusterClock) {
        this.options = options;
        this.time = time;
        Optional<ClientTls> tls = options.tls().map(this::loadTls);
        loops = EventLoops.start("raftns-client", 1);
        rpc = new RpcClient(loops, time, ClientLimits.defaults(), ClientSecurity.of(tls, options.credentials(), time));
        tls.ifPresent(loaded -> time.every(TLS_RELOAD_INTERVAL, loaded::reload));
        executors = new ApplicationExecutors(options.callbacks());
        observers = new Observers(options.listeners(), executors.listeners(), time, this::startAnew);
        source = source();
        cluster = new Cluster(
                Dialer.over(rpc),
                source,
                ClusterLimits.of(options.timeout(), options.ageMax()),
                clusterTimers,
                clusterClock,
                observers);
        calls = new Calls(cluster, time, time, options.callsMax());
        changes = new SessionCaller(calls, time, time);
        routes = new Routes(calls, time, options.cacheBytesMax());
        watches = new RouteWatches(new RouteWatches.Ports(
                cluster.connections(), routes::lookUp, time, cluster.awake(), executors.listeners()));
    }

    static ClientComponents started(ClientOptions options) {
        SystemTime time = new SystemTime("raftns-client-timer");
        return started(options, time, time, time);
    }

    /** Takes over {@code time}, and runs discovery and node health on the given timers and clock. */
    static ClientComponents started(
            ClientOptions options, SystemTime time, Timers clusterTimers, MonotonicClock clusterClock) {
        ClientComponents components = new ClientComponents(options, time, clusterTimers, clusterClock);
        components.cluster.start(components.calls::wakeWaiting);
        return components;
    }

    /** Runs before anything but the timer has been made, so nothing else needs closing if it fails. */
    private ClientTls loadTls(TlsOptions wanted) {
        try {
            return new ClientTls(wanted);
        } catch (TlsFault wrong) {
            time.close();
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
    }

    private AddressSource source() {
        return options.source() != null
                ? new CustomAddressSource(options.source(), executors.listeners())
                : AddressText.source(options.addresses(), rpc.resolver(), new WebClient(loops, time, rpc.resolver()));
    }

    Cluster cluster() {
        return cluster;
    }

    RouteWatches watches() {
        return watches;
    }

    AsyncNameServer async() {
        return new AsyncNameServer(
                new AsyncNameServer.Backends(calls, changes, routes),
                Freshness.seen(),
                options.timeout(),
                executors.callbacks());
    }

    BrokerRegistration register(
            BrokerProfile broker, Collection<ReportedTopic> topics, Consumer<RegistrationStatus> listener) {
        BrokerKey key = broker.identity().key();
        // a registration that has just ended may still be in the set
        if (registrations.stream()
                .anyMatch(other -> other.broker().equals(key) && other.status().phase() != Phase.LEFT)) {
            throw new IllegalStateException(
                    key + " is registered by this client already: update or close that registration");
        }
        BrokerRegistration registration = BrokerRegistration.begin(
                new BrokerRegistration.Ports(
                        calls.unlimited(), time, time, time, executors.statusListeners(), executors.callbacks()),
                broker,
                topics,
                listener);
        registrations.add(registration);
        registration.onEnd(() -> registrations.remove(registration));
        return registration;
    }

    NameServerProxy serveStockClients(List<InetSocketAddress> addresses) throws IOException {
        NameServerProxy proxy = NameServerProxy.start(
                addresses, new NameServerProxy.Ports(calls, changes, time, loops, options.timeout()));
        proxies.add(proxy);
        proxy.onEnd(() -> proxies.remove(proxy));
        return proxy;
    }

    /** Resets all that depends on the former cluster, because one with an unrelated history has replaced it. */
    private void startAnew() {
        routes.forget();
        changes.forget();
        watches.startAnew();
        registrations.forEach(BrokerRegistration::startAnew);
        proxies.forEach(NameServerProxy::forget);
    }

    ClientStatistics statistics() {
        return new ClientStatistics(
                calls.counters().calls(),
                calls.counters().attempts(),
                calls.counters().hedges(),
                calls.counters().hedgesWon(),
                calls.counters().failures(),
                observers.nodesLeft(),
                observers.leaderChanges(),
                routes.served(),
                routes.keptFor());
    }

    /** Unregisters brokers and closes sessions first, then the connections and threads that carry those requests. */
    @SuppressWarnings("FutureReturnValueIgnored") // closing the registrations waits for the result
    void close() {
        registrations.forEach(registration -> registration.leave(BrokerRegistration.UNREGISTER_TIMEOUT));
        registrations.forEach(BrokerRegistration::close);
        watches.close();
        changes.close(SESSION_CLOSE_TIMEOUT).join();
        calls.close();
        try {
            source.close(); // the application's own source may throw
        } finally {
            closeThreads();
        }
    }

    /**
     * Closes the timer first, because its tasks need the other threads. The application's executors come last, because
     * they report the calls that fail here.
     */
    private void closeThreads() {
        time.close();
        rpc.close();
        loops.close();
        executors.close();
    }
}
