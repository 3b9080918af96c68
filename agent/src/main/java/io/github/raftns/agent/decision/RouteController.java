package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.Part;
import io.github.raftns.agent.client.Routes;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Keeps the routes of a client current, by a watch or else by polls, and its producers known to their masters. */
final class RouteController implements PartController {
    private final AgentState agent;
    private final Routes routes;
    private final ServerSelector selector;
    private final Supplier<Set<Part>> activeParts;
    private final RouteWatch watch;
    private final RouteFilter filter = new RouteFilter();
    private final RouteRefresher refresher;
    private final BrokerHeartbeats heartbeats;
    private final Deadline nextRoutePoll;
    private Set<String> topics = Collections.emptySet();
    private Set<String> subscribedTopics = Collections.emptySet();
    private long returnedMasters;
    private volatile boolean isPushed;

    RouteController(PartContext part, ServerSelector selector, Supplier<Set<Part>> activeParts) {
        this.agent = part.agent;
        this.selector = selector;
        this.activeParts = activeParts;
        // RocketMQ throws when a server fails or one route is malformed. That is logged, but is no fault of this part.
        routes = part.client.routes(part.log::guard);
        Executor lookups = part.log.guarding("look up a route", part.workers);
        refresher = new RouteRefresher(part.client, routes, filter, lookups, agent.nanoClock);
        watch = new RouteWatch(this::routePushed, part.task("watch routes"), part.log, agent.nanoClock);
        heartbeats =
                new BrokerHeartbeats(routes.heartbeatSender(), () -> part.task("send a heartbeat"), agent.nanoClock);
        nextRoutePoll = new Deadline(agent.nanoClock);
        nextRoutePoll.reset(agent.options().pollInterval());
        selector.servers.receive(WatchProtocol.ROUTES_CHANGED, part.workers, watch::received);
    }

    @Override
    public void scan() {
        Set<String> all = routes.requestedTopics();
        subscribedTopics = routes.subscribedTopics();
        if (activeParts.get().contains(Part.CONSUMERS)) {
            all.addAll(subscribedTopics);
        } else {
            all.removeAll(subscribedTopics); // without that part, a pushed route can make a consumer skip messages
        }
        all.removeIf(topic -> !agent.serves(topic));
        topics = all.equals(topics) ? topics : all; // each poll compares the set, which is quick for the same object
        routes.scan(topics);
        refresher.retain(topics);
        filter.retain(topics);
        heartbeats.scan(topics);
    }

    @Override
    public void poll() {
        // From 4.9.1 on, a client closes the connection of a lookup that times out, and repeats the sends that wait on
        // it.
        isPushed = selector.connection()
                .filter(connection -> !connection.carriesMessages())
                .filter(this::updateRoutes)
                .isPresent();
        for (String address : filter.takeReturnedMasters()) {
            heartbeats.treatAsNew(address);
            returnedMasters++;
        }
        heartbeats.poll();
    }

    @Override
    public void stop() {
        isPushed = false;
        watch.stop();
    }

    boolean isPushed() {
        return isPushed;
    }

    Set<String> subscribedTopics() {
        return subscribedTopics;
    }

    /** Counts the masters that have returned while the client's routes did not show their absence. */
    long returnedMasters() {
        return returnedMasters;
    }

    private void routePushed(String topic) {
        agent.count(Metric.PUSHED_ROUTES);
        refresher.markStale(topic);
    }

    /** Returns whether the server pushes routes. */
    private boolean updateRoutes(Connection connection) {
        ServerState state = selector.stateOf(connection.address());
        watch.poll(connection, state == ServerState.HAS_LEADER, topics);
        boolean pushed = watch.isActiveOn(connection);
        if (!pushed && nextRoutePoll.hasPassed()) {
            nextRoutePoll.reset(agent.options().pollInterval());
            topics.forEach(refresher::markStale);
        }
        // A lookup holds a lock that sends may need. A silent server would prolong that, and so would a node that has
        // been without a leader for long enough to end its watches, since it delays lookups of unknown topics.
        if (state.isGood() || (state == ServerState.NO_LEADER && pushed)) {
            refresher.poll(connection, topics::contains);
        } else if (state == ServerState.NO_LEADER) { // the node may have provisional routes
            refresher.poll(
                    connection,
                    topic -> topics.contains(topic) && routes.hasRoute(topic) && !routes.hasDefaultRoute(topic));
        }
        return pushed && state != ServerState.SILENT;
    }
}
