package io.github.raftns.agent;

import io.github.raftns.agent.stock.Client;
import io.github.raftns.agent.stock.ClientInstance;
import io.github.raftns.agent.stock.Connection;
import io.github.raftns.agent.stock.RemotingClient;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;

/**
 * Keeps one client instance or proxy on a good NameServer, its routes current, its consumers balanced and its sends away
 * from sick brokers. Each poll compares what the instance has with what it should have, so a step that failed is simply
 * due again.
 */
final class ManagedInstance {
    /** How often the instance is asked for new topics and producers. */
    private static final Duration SCAN_INTERVAL = Duration.ofMillis(500);

    /** Producers list this topic, but look it up afresh whenever they need it. */
    private static final String DEFAULT_TOPIC = "TBW102";

    private final Agent agent;
    private final AgentLog log;
    private final Client instance;
    private final ExecutorService workers;
    private final RemotingClient remoting;
    private final List<RemotingClient> senders;
    private final ServerSelector selector;
    private final RouteWatch watch;
    private final RouteRefresher refresher;
    private final BrokerHeartbeats heartbeats;
    private final ClosedConnections closedConnections;
    private final Optional<ProducersAndConsumers> producersAndConsumers;
    private final Deadline nextScan;
    private final Deadline nextRoutePoll;

    private Set<String> topics = Collections.emptySet();
    private Optional<BrokerAvoidance> avoidance = Optional.empty();
    private Optional<Connection> connectionToNode = Optional.empty();
    private boolean isPushed;

    ManagedInstance(Agent agent, AgentLog log, Client instance, ExecutorService workers) {
        this.agent = agent;
        this.log = log;
        this.instance = instance;
        this.workers = workers;
        Map<String, String> extensions = new HashMap<>();
        extensions.put("raftns", "1");
        extensions.put("raftnsAgent", Agent.VERSION);
        remoting = instance.newRemotingClient(extensions);
        senders = instance.senders(remoting);
        selector = new ServerSelector(
                remoting,
                this::stateOf,
                task("connect to a NameServer"),
                log,
                () -> agent.status.count(Metric.NAMESERVER_MOVES));
        refresher = new RouteRefresher(instance, task("look up a route"), agent.nanoClock);
        watch = new RouteWatch(this::routePushed, task("watch routes"), log, agent.nanoClock);
        heartbeats = new BrokerHeartbeats(
                instance.newHeartbeatSender(remoting), () -> task("send a heartbeat"), agent.nanoClock);
        closedConnections = new ClosedConnections(senders, task("fail the requests on a closed connection"));
        producersAndConsumers = instance instanceof ClientInstance
                ? Optional.of(new ProducersAndConsumers(agent, (ClientInstance) instance, remoting, this::task))
                : Optional.empty();
        nextScan = new Deadline(agent.nanoClock);
        nextRoutePoll = new Deadline(agent.nanoClock);
        nextRoutePoll.reset(agent.options().pollInterval());
        remoting.receive(WatchProtocol.ROUTES_CHANGED, workers, watch::received);
    }

    /** Does the part of a poll that comes before the {@link BrokerMonitor} judges the brokers. */
    void observe(Duration interval) {
        if (nextScan.hasPassed()) {
            nextScan.reset(SCAN_INTERVAL);
            scan();
        }
        avoidance.ifPresent(present -> present.observe(interval));
    }

    /** Does the rest of the poll. */
    void act() {
        avoidance.ifPresent(present -> present.act(this::isServed));
        if (agent.options().avoids()) {
            closedConnections.poll();
        }
        selector.poll();
        connectionToNode = Optional.empty();
        isPushed = false;
        remoting.chosenServer().flatMap(remoting::connection).ifPresent(this::updateRoutes);
        heartbeats.poll();
        producersAndConsumers.ifPresent(ProducersAndConsumers::poll);
    }

    /** Gives the client back what the agent has changed for a while. */
    void close() {
        avoidance.ifPresent(BrokerAvoidance::close);
        producersAndConsumers.ifPresent(ProducersAndConsumers::close);
    }

    Set<String> nameServers() {
        return new TreeSet<>(remoting.servers());
    }

    /** Returns the connection that lookups use, if a raftns node answers on it. */
    Optional<Connection> connectionToNode() {
        return connectionToNode;
    }

    boolean isPushed() {
        return isPushed;
    }

    boolean hasNoNameServer() {
        return selector.noServerAnswers();
    }

    Stream<BrokerHealth> brokers() {
        return avoidance.map(present -> present.brokers().stream()).orElseGet(Stream::empty);
    }

    private void scan() {
        Set<String> all = instance.requestedTopics();
        producersAndConsumers.ifPresent(present -> {
            present.scan();
            all.addAll(present.subscribedTopics());
        });
        all.removeIf(topic -> !isServed(topic));
        topics = all;
        instance.evictEmptyRoutes(topics);
        heartbeats.scan(topics);
        if (!agent.options().avoids()) {
            avoidance.ifPresent(BrokerAvoidance::close);
            avoidance = Optional.empty();
        } else if (!avoidance.isPresent()) {
            avoidance = Optional.of(new BrokerAvoidance(agent, log, instance, senders, executor("probe a broker")));
        }
        avoidance.ifPresent(present -> present.scan(this::isServed));
    }

    private boolean isServed(String topic) {
        return !topic.equals(DEFAULT_TOPIC) && !agent.options().excludes(topic);
    }

    private void routePushed(String topic) {
        agent.status.count(Metric.PUSHED_ROUTES);
        refresher.markStale(topic);
    }

    private void updateRoutes(Connection connection) {
        ServerState state = stateOf(connection.address());
        if (state == ServerState.HAS_LEADER || state == ServerState.NO_LEADER) {
            connectionToNode = Optional.of(connection);
        }
        watch.poll(connection, state == ServerState.HAS_LEADER, topics);
        boolean pushed = watch.isActiveOn(connection);
        isPushed = pushed && state != ServerState.SILENT;
        if (!pushed && nextRoutePoll.hasPassed()) {
            nextRoutePoll.reset(agent.options().pollInterval());
            topics.forEach(refresher::markStale);
        }
        // A lookup holds a lock that sends may need. A silent server would prolong that, and so would a node that has
        // been without a leader for long enough to end its watches, since it delays lookups of unknown topics.
        if (state.isGood() || (state == ServerState.NO_LEADER && pushed)) {
            refresher.poll(connection, topics);
        } else if (state == ServerState.NO_LEADER) {
            refresher.poll(connection, routedTopics()); // the node may have provisional routes
        }
    }

    private Set<String> routedTopics() {
        Set<String> routed = new HashSet<>(topics);
        routed.removeIf(topic -> !instance.route(topic).isPresent() || instance.hasDefaultRoute(topic));
        return routed;
    }

    private ServerState stateOf(String address) {
        // A server may answer only with TLS or only without, so the two kinds of instance cannot share a check.
        String key = remoting.usesTls() ? "tls:" + address : address;
        return agent.servers.state(key, executor("check a NameServer"), last -> {
            ServerState state = ServerCheck.run(remoting, address, last);
            return instance.isRunning() ? state : ServerState.UNKNOWN;
        });
    }

    private BackgroundTask task(String action) {
        return new BackgroundTask(executor(action), agent.nanoClock);
    }

    private Executor executor(String action) {
        return work -> workers.execute(() -> log.guard(action, work));
    }
}
