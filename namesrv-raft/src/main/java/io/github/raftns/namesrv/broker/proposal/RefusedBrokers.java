package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.StockTiming;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the brokers whose registrations the {@link StorageQuota} is refusing, for {@code ns status} and {@code ns
 * explain}. A refusal ends when a topic that was missing is routed, when the broker unregisters, or when nothing was
 * refused for {@link #CURRENT_FOR}, in which time the broker has sent all its topics again. Thread-safe.
 */
final class RefusedBrokers {
    /** A stock broker registers at least once a minute. */
    static final Duration CURRENT_FOR = StockTiming.LONGEST_UNTIL_DECIDED;

    static final int NAMED_MAX = 10;
    private static final int BROKERS_MAX = 4_096;

    /** Limits the missing topics that are remembered for all brokers together, to about half a million. */
    private static final int TOPIC_BYTES_MAX = 16 << 20;

    /**
     * @param missing a topic of the refused registration that had no route; null if there was none
     * @param allMissing all such topics, also of the broker's earlier refusals, which may have been other chunks
     */
    private record Refused(BrokerIdentity broker, String detail, TopicName missing, TopicSet allMissing, long nanos) {}

    private final MonotonicClock clock;
    private final Map<BrokerSender, Refused> brokers = new LinkedHashMap<>();

    RefusedBrokers(MonotonicClock clock) {
        this.clock = clock;
    }

    synchronized void refused(RouteView view, Registration registration, String detail) {
        BrokerIdentity broker = registration.broker();
        TopicSet missing = registration.table().topics().missingFrom(view.topicsOf(broker.name()));
        removeEnded(view);
        Refused before = brokers.get(BrokerSender.of(broker));
        if (before != null || brokers.size() < BROKERS_MAX) {
            TopicSet all = before == null ? TopicSet.EMPTY : before.allMissing();
            long kept = brokers.values().stream()
                    .mapToLong(refused -> refused.allMissing().bytes())
                    .sum();
            if (kept + missing.bytes() <= TOPIC_BYTES_MAX) {
                all = missing.over(all);
            }
            TopicName first =
                    missing.stream().findFirst().map(ReportedTopic::name).orElse(null);
            brokers.put(BrokerSender.of(broker), new Refused(broker, detail, first, all, clock.nanoTime()));
        }
    }

    /** Ends a refusal only if no topic was missing, since an accepted chunk or update may lack the missing topics. */
    synchronized void accepted(Registration registration) {
        brokers.computeIfPresent(
                BrokerSender.of(registration.broker()),
                (broker, refused) -> refused.missing() == null ? null : refused);
    }

    synchronized void unregistered(BrokerSender broker) {
        brokers.remove(broker);
    }

    /** Returns a line for each of the first brokers that are refused now, and one that counts the others. */
    synchronized List<String> troubles(RouteView view) {
        List<Refused> current = current(view);
        List<String> lines = new ArrayList<>();
        for (Refused refused : current.subList(0, Math.min(NAMED_MAX, current.size()))) {
            lines.add("the table is full: " + Printable.of(refused.detail())
                    + "; raise it on all nodes, or delete topics");
        }
        if (current.size() > NAMED_MAX) {
            lines.add("the table is full: " + (current.size() - NAMED_MAX) + " more brokers are refused");
        }
        return lines;
    }

    /** Returns the brokers that are refused now, and whose report of this topic has not been stored. */
    synchronized List<BrokerIdentity> reporting(RouteView view, TopicName topic) {
        return current(view).stream()
                .filter(refused -> refused.allMissing().contains(topic))
                .map(Refused::broker)
                .filter(broker -> view.topic(broker.name(), topic) == null)
                .toList();
    }

    private List<Refused> current(RouteView view) {
        removeEnded(view);
        return List.copyOf(brokers.values());
    }

    private void removeEnded(RouteView view) {
        long now = clock.nanoTime();
        brokers.values()
                .removeIf(refused -> now - refused.nanos() > CURRENT_FOR.toNanos()
                        || (refused.missing() != null
                                && view.topic(refused.broker().name(), refused.missing()) != null));
    }
}
