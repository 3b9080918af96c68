package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.failover.ModelBroker;
import io.github.raftns.namesrv.simulation.failover.ModelGroup;
import io.github.raftns.namesrv.simulation.pairs.Finding.Kind;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Measures the outages of one side as a client sees them. That client polls one NameServer without delay, turns to the
 * next when that one does not answer, and keeps a route while its topic is unknown.
 *
 * <p>Sends go to a topic that only one broker name has. Whether a broker is routed shows in a topic that all have.
 */
final class Observer {
    /** Names what is measured of one broker name. The worst of its brokers counts. */
    record Measure(Kind kind, String subject) {}

    private record Watch(Measure measure, List<BrokerHost> hosts, BooleanSupplier isWrong, Outage outage) {}

    private final Side side;
    private final BooleanSupplier hasQuorum;
    private final List<Watch> watches = new ArrayList<>();
    private final Map<TopicName, Map<String, Servers.Listing>> routes = new HashMap<>();
    private int server;

    Observer(Side side, BooleanSupplier hasQuorum) {
        this.side = side;
        this.hasQuorum = hasQuorum;
        routes.put(ModelGroup.TOPIC, Map.of());
        for (ModelGroup name : side.names) {
            TopicName topic = new TopicName(name.name.value());
            routes.put(topic, Map.of());
            List<BrokerHost> hosts = side.hosts.stream()
                    .filter(host -> host.broker.group == name)
                    .toList();
            watch(Kind.NO_SENDS, topic.value(), hosts, () -> !takesSends(name, topic));
        }
        for (BrokerHost host : side.hosts) {
            String name = host.broker.group.name.value();
            watch(Kind.DEAD_BROKER_ROUTED, name, List.of(host), () -> host.isDead() && listingOf(host) != null);
            watch(Kind.LIVE_BROKER_NOT_ROUTED, name, List.of(host), () -> host.works() && isMissing(host));
        }
    }

    private void watch(Kind kind, String subject, List<BrokerHost> hosts, BooleanSupplier isWrong) {
        watches.add(new Watch(new Measure(kind, subject), hosts, isWrong, new Outage()));
    }

    /** Counts the present state for the time since the last call. */
    void observe(long stepMillis) {
        poll();
        for (Watch watch : watches) {
            boolean isWrong = watch.isWrong().getAsBoolean();
            if (watch.measure().kind() == Kind.NO_SENDS
                    && isWrong != watch.outage().isGoingOn()) {
                side.tell(() -> "sends to " + watch.measure().subject() + (isWrong ? " fail" : " succeed"));
            }
            if (isWrong) {
                watch.outage().goesOn(stepMillis, !hasQuorum.getAsBoolean(), side, watch.hosts());
            } else {
                watch.outage().ends();
            }
        }
    }

    /** Returns whether an outage is going on that the other side does not have. */
    boolean isWorseThan(Observer other) {
        return !other.presentOutages().containsAll(presentOutages());
    }

    Set<Measure> presentOutages() {
        return watches.stream()
                .filter(watch -> watch.outage().isGoingOn())
                .map(Watch::measure)
                .collect(Collectors.toSet());
    }

    /** Returns the longest period of each measure since the last call. */
    Map<Measure, Outage.Period> takeLongest() {
        Map<Measure, Outage.Period> longest = new LinkedHashMap<>();
        watches.forEach(watch -> longest.merge(
                watch.measure(),
                watch.outage().takeLongest(),
                BinaryOperator.maxBy(Comparator.comparingLong(Outage.Period::millis))));
        return longest;
    }

    private void poll() {
        for (int tried = 0; tried < side.setup.nodes(); tried++) {
            if (side.servers.answers(server)) {
                routes.replaceAll((topic, known) -> {
                    Map<String, Servers.Listing> route = side.servers.route(server, topic);
                    return route.isEmpty() ? known : route;
                });
                return;
            }
            server = (server + 1) % side.setup.nodes();
        }
    }

    private boolean takesSends(ModelGroup name, TopicName topic) {
        Map<String, Servers.Listing> route = routes.get(topic);
        for (ModelBroker broker : name.brokers) {
            if (route.get(broker.address) == Servers.Listing.WRITABLE_MASTER) {
                return broker.takesMessages();
            }
        }
        return false;
    }

    private boolean isMissing(BrokerHost host) {
        return !Servers.Listing.isUsable(listingOf(host)) && host.hasCurrentRole();
    }

    private Servers.Listing listingOf(BrokerHost host) {
        return routes.get(ModelGroup.TOPIC).get(host.broker.address);
    }
}
