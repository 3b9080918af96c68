package io.github.raftns.e2e.applications;

import io.github.raftns.lab.comparison.BrokerPair;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Records how both servers show the brokers, which proves that the event has happened and that no other has. */
final class RouteLog {
    private record Change(Side.Server server, String broker, Listing listing, long millis) {}

    private final List<Change> changes = new ArrayList<>();

    void look(Deployment deployment) throws IOException {
        for (Side.Server server : Side.Server.values()) {
            String route = deployment.route(server, Feed.BUSY_TOPIC);
            for (String broker : List.of(BrokerPair.HEALTHY, BrokerPair.AFFECTED)) {
                Listing listing = Listing.of(broker, route);
                if (!shows(server, broker, listing)) {
                    changes.add(new Change(server, broker, listing, System.currentTimeMillis()));
                }
            }
        }
    }

    boolean anyServerListsAffected() {
        return Stream.of(Side.Server.values()).anyMatch(server -> !shows(server, BrokerPair.AFFECTED, Listing.ABSENT));
    }

    List<String> failures(Event event) {
        List<String> failures = new ArrayList<>();
        for (Side.Server server : Side.Server.values()) {
            Map.of(BrokerPair.HEALTHY, List.of(Listing.WRITABLE), BrokerPair.AFFECTED, event.listings(server))
                    .forEach((broker, expected) -> {
                        List<Listing> shown = listings(server, broker);
                        if (!shown.equals(expected)) {
                            failures.add("%s showed %s as %s instead of %s".formatted(server, broker, shown, expected));
                        }
                    });
        }
        return failures;
    }

    List<String> describe(Timeline timeline) {
        return changes.stream()
                .map(change -> "At %s s, %s shows %s as %s."
                        .formatted(
                                timeline.sinceEvent(change.millis()),
                                change.server(),
                                change.broker(),
                                change.listing()))
                .toList();
    }

    private boolean shows(Side.Server server, String broker, Listing listing) {
        List<Listing> shown = listings(server, broker);
        return !shown.isEmpty() && shown.get(shown.size() - 1) == listing;
    }

    private List<Listing> listings(Side.Server server, String broker) {
        return changes.stream()
                .filter(change -> change.server() == server && change.broker().equals(broker))
                .map(Change::listing)
                .toList();
    }
}
