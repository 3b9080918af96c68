package io.github.raftns.namesrv.view;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.util.Arrays;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Holds what each broker name reports of one topic, sorted by broker name. It omits the topic's name, so that the
 * thousands of topics of one registration, which are mostly alike, share one instance.
 *
 * <p>A topic whose route was asked for has {@linkplain #ofOne() its own}, with the bodies encoded from it. They are a
 * cache, not state: they remember the group summaries and options they were encoded from, and a reader takes them only
 * when its own view has those. So readers of different views may overwrite each other's cache, and each still gets what
 * its view says.
 */
final class TopicRows {
    private final BrokerName[] brokers;
    private final TopicSettings[] settings;
    private final boolean shared;
    private volatile RouteBodies bodies; // never of shared ones

    private TopicRows(BrokerName[] brokers, TopicSettings[] settings, boolean shared) {
        this.brokers = brokers;
        this.settings = settings;
        this.shared = shared;
    }

    /** For any number of topics. Takes the arrays over; they are sorted by broker name and not empty. */
    static TopicRows of(BrokerName[] brokers, TopicSettings[] settings) {
        return new TopicRows(brokers, settings, true);
    }

    /** The same for one topic alone, which may remember its bodies. */
    TopicRows ofOne() {
        return shared ? new TopicRows(brokers, settings, false) : this;
    }

    boolean isShared() {
        return shared;
    }

    int size() {
        return brokers.length;
    }

    BrokerName broker(int index) {
        return brokers[index];
    }

    TopicSettings settings(int index) {
        return settings[index];
    }

    boolean has(BrokerName broker) {
        return Arrays.binarySearch(brokers, broker) >= 0;
    }

    /** Of the topic that has these rows; null when the broker name does not have it. */
    ReportedTopic report(TopicName topic, BrokerName broker) {
        int index = Arrays.binarySearch(brokers, broker);
        return index < 0 ? null : settings[index].of(topic);
    }

    void forEach(TopicName topic, BiConsumer<BrokerName, ReportedTopic> action) {
        for (int i = 0; i < brokers.length; i++) {
            action.accept(brokers[i], settings[i].of(topic));
        }
    }

    /** Whether clients of this view see the topic at all. */
    boolean isRouted(RouteView view) {
        return firstRouted(view) >= 0;
    }

    /** The first row whose broker name has a live member; -1 when there is none. */
    int firstRouted(RouteView view) {
        for (int i = 0; i < brokers.length; i++) {
            if (view.summary(brokers[i]) != null) {
                return i;
            }
        }
        return -1;
    }

    boolean hasAnyOf(Set<BrokerName> names) {
        for (BrokerName broker : brokers) {
            if (names.contains(broker)) {
                return true;
            }
        }
        return false;
    }

    /**
     * The bodies that this view may give out.
     *
     * @param topic whose {@linkplain #ofOne() own} rows these are
     */
    RouteBodies bodies(TopicName topic, RouteView view) {
        RouteBodies known = bodies;
        if (known != null && known.holdFor(topic, this, view)) {
            return known;
        }
        RouteBodies fresh =
                new RouteBodies(summaries(view), view.configuration().routeOptions(topic), view.routeBasis());
        bodies = fresh;
        return fresh;
    }

    /** Whether they say the same; of how many topics does not matter. */
    @Override
    public boolean equals(Object other) {
        return other instanceof TopicRows that
                && Arrays.equals(brokers, that.brokers)
                && Arrays.equals(settings, that.settings);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(brokers) + Arrays.hashCode(settings);
    }

    /** By row; null where the broker name has no live member. */
    BrokerGroupSummary[] summaries(RouteView view) {
        BrokerGroupSummary[] summaries = new BrokerGroupSummary[brokers.length];
        for (int i = 0; i < brokers.length; i++) {
            summaries[i] = view.summary(brokers[i]);
        }
        return summaries;
    }
}
