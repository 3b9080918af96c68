package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.HeartbeatSender;
import io.github.raftns.agent.client.RouteSummary;
import io.github.raftns.agent.client.Routes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/** Has a producer of {@code orders} and a consumer of {@code payments}, and records lookups. */
final class FakeRoutes implements Routes, HeartbeatSender {
    final Set<String> requested = new HashSet<>(Set.of("orders", "TBW102"));
    final Set<String> subscribed = new HashSet<>(Set.of("payments"));
    final Set<String> withoutRoute = new HashSet<>();
    final Set<String> withDefaultRoute = new HashSet<>();
    final List<String> lookups = new ArrayList<>();
    final List<String> heartbeats = new ArrayList<>();
    Map<String, Set<String>> groupsByMaster = Map.of();
    Runnable duringLookup = () -> {};
    boolean hasProducers = true;
    RouteSummary cached = new RouteSummary("");
    RouteSummary atServer = cached;

    @Override
    public Set<String> requestedTopics() {
        return new HashSet<>(requested);
    }

    @Override
    public Set<String> subscribedTopics() {
        return new HashSet<>(subscribed);
    }

    @Override
    public boolean hasRoute(String topic) {
        return !withoutRoute.contains(topic);
    }

    @Override
    public boolean hasDefaultRoute(String topic) {
        return withDefaultRoute.contains(topic);
    }

    @Override
    public boolean hasProducers() {
        return hasProducers;
    }

    @Override
    public boolean updateRoute(String topic, BiPredicate<RouteSummary, RouteSummary> withholds) {
        lookups.add(topic);
        duringLookup.run();
        if (!withholds.test(cached, atServer)) {
            cached = atServer;
        }
        return false;
    }

    @Override
    public HeartbeatSender heartbeatSender() {
        return this;
    }

    @Override
    public Map<String, Set<String>> groupsByMaster(Set<String> topics) {
        return groupsByMaster;
    }

    @Override
    public Optional<Connection> connection(String address) {
        return Optional.empty();
    }

    @Override
    public Optional<Connection> send(String address, Set<String> groups) {
        heartbeats.add(address);
        return Optional.empty();
    }
}
