package io.github.raftns.e2e.applications;

import io.github.raftns.lab.comparison.BrokerPair;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Records how both servers show the brokers, for a topic with default settings and for one that is named as unordered.
 * That proves that the event has happened and that no other has.
 */
final class RouteLog {
    static final String UNORDERED_TOPIC = "unordered";
    static final List<String> TOPICS = List.of("plain", UNORDERED_TOPIC);

    private static final long REGISTRATION_INTERVAL_MILLIS = 10_000;

    private record Entry(Side.Server server, String topic, String broker) {
        List<Listing> expected(Event event) {
            return broker.equals(BrokerPair.HEALTHY)
                    ? List.of(Listing.WRITABLE)
                    : event.listings(server == Side.Server.RAFTNS && topic.equals(UNORDERED_TOPIC));
        }

        @Override
        public String toString() {
            return "%s shows %s for the %s topic".formatted(server, broker, topic);
        }
    }

    private record Change(Entry entry, Listing listing, long millis) {}

    private final Map<Entry, Listing> latest = new LinkedHashMap<>();
    private final List<Change> changes = new ArrayList<>();

    void look(Deployment deployment) throws IOException {
        for (Side.Server server : Side.Server.values()) {
            for (String topic : TOPICS) {
                String route = deployment.route(server, topic);
                for (String broker : List.of(BrokerPair.HEALTHY, BrokerPair.AFFECTED)) {
                    Entry entry = new Entry(server, topic, broker);
                    Listing listing = Listing.of(broker, route);
                    if (latest.put(entry, listing) != listing) {
                        changes.add(new Change(entry, listing, System.currentTimeMillis()));
                    }
                }
            }
        }
    }

    boolean anyServerListsAffected() {
        return latest.keySet().stream()
                .anyMatch(entry -> entry.broker().equals(BrokerPair.AFFECTED) && latest.get(entry) != Listing.ABSENT);
    }

    List<String> failures(Event event, Timeline timeline) {
        return latest.keySet().stream()
                .filter(entry -> !listings(entry).equals(entry.expected(event)))
                .filter(entry -> event != Event.PAUSE || !isDroppedOnlyAsItResumes(entry, timeline))
                .map(entry -> "%s as %s instead of %s".formatted(entry, listings(entry), entry.expected(event)))
                .toList();
    }

    /**
     * A resumed broker closes the connection of a registration that was under way, and stock drops it until it has
     * registered again.
     */
    private boolean isDroppedOnlyAsItResumes(Entry entry, Timeline timeline) {
        return entry.server() == Side.Server.STOCK
                && entry.broker().equals(BrokerPair.AFFECTED)
                && listings(entry).equals(List.of(Listing.WRITABLE, Listing.ABSENT, Listing.WRITABLE))
                && changes.stream()
                        .filter(change -> change.entry().equals(entry))
                        .skip(1)
                        .mapToLong(change -> change.millis() - timeline.eventEndMillis())
                        .allMatch(millis -> millis >= 0 && millis < REGISTRATION_INTERVAL_MILLIS);
    }

    /** Leaves out how the routes began. */
    List<String> describe(Timeline timeline) {
        return changes.stream()
                .skip(latest.size())
                .map(change -> "At %s s, %s as %s."
                        .formatted(timeline.sinceEvent(change.millis()), change.entry(), change.listing()))
                .toList();
    }

    private List<Listing> listings(Entry entry) {
        return changes.stream()
                .filter(change -> change.entry().equals(entry))
                .map(Change::listing)
                .toList();
    }
}
