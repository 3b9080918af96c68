package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.wire.BrokerApplications;
import io.github.raftns.rpc.wire.ClientList;
import io.github.raftns.rpc.wire.ClientQuery;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.rpc.wire.RouteEntry;
import io.github.raftns.rpc.wire.TopicExplanation;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Adds up which brokers the agents at all nodes avoid, and words that for {@code ns} and the console. */
public final class AvoidedBrokers {
    /** The smallest query that gives the sums. */
    public static final ClientQuery QUERY =
            ClientQuery.newBuilder().setWithoutGroups(true).build();

    private AvoidedBrokers() {}

    /** Returns the sums for every broker name that an application uses, sorted by name. */
    public static List<BrokerApplications> sum(Collection<ClientList> ofNodes) {
        SortedMap<String, BrokerApplications> sums = new TreeMap<>();
        ofNodes.stream()
                .flatMap(list -> list.getBrokersList().stream())
                .forEach(broker -> sums.merge(
                        broker.getBroker(),
                        broker,
                        (one, other) -> one.toBuilder()
                                .setApplications(one.getApplications() + other.getApplications())
                                .setAvoiding(one.getAvoiding() + other.getAvoiding())
                                .build()));
        return List.copyOf(sums.values());
    }

    /** Returns a finding for each broker that is avoided. */
    public static List<Finding> findings(Collection<ClientList> ofNodes) {
        return sum(ofNodes).stream()
                .filter(broker -> broker.getAvoiding() > 0)
                .map(AvoidedBrokers::finding)
                .toList();
    }

    /** Adds the findings about the brokers of the route. */
    public static TopicExplanation addTo(TopicExplanation explanation, Collection<ClientList> ofNodes) {
        Set<String> routed =
                explanation.getRouteList().stream().map(RouteEntry::getBroker).collect(Collectors.toSet());
        return explanation.toBuilder()
                .addAllFindings(findings(ofNodes).stream()
                        .filter(finding -> routed.contains(finding.getBroker()))
                        .toList())
                .build();
    }

    private static Finding finding(BrokerApplications broker) {
        boolean byMost = 2L * broker.getAvoiding() >= broker.getApplications();
        return Finding.newBuilder()
                .setCause("avoided")
                .setBroker(broker.getBroker())
                .setDetail(broker.getBroker() + " is avoided by " + broker.getAvoiding() + " of "
                        + broker.getApplications()
                        + (broker.getApplications() == 1 ? " application." : " applications."))
                .setAdvice((byMost
                                ? "Check the broker's disk, load and log."
                                : "Check the network between it and the hosts that \"ns clients\" marks.")
                        + " Avoiding changes no route, and the agents use it again when it has recovered.")
                .build();
    }
}
