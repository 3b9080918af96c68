package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.EventPages;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.EventQuery;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects a page of the history of events. */
public final class EventSearch {
    private final EventQuery query;

    /** Null for any. */
    private final BrokerName broker;

    /** Null for any. */
    private final TopicName topic;

    /** @throws IllegalArgumentException when the query has a name that no broker or topic can have */
    public EventSearch(EventQuery query) {
        this.query = query;
        this.broker = query.getBroker().isEmpty() ? null : new BrokerName(query.getBroker());
        this.topic = query.getTopic().isEmpty() ? null : new TopicName(query.getTopic());
    }

    public EventPage page(RouteView view, EventHistory history) {
        int limit = query.getLimit() <= 0 ? EventPages.SIZE_MAX : Math.min(EventPages.SIZE_MAX, query.getLimit());
        LogIndex upTo = view.at().index();
        Stream<Event> events =
                history.newestFirst(upTo).takeWhile(event -> event.sequence() > query.getAfterSequence());
        if (topic != null) {
            events = events.filter(affectingTopic(view));
        }
        events = events.filter(event -> event.origin().timeMillis() >= query.getSinceMillis())
                .filter(event -> broker == null || event.change().brokers().contains(broker));
        if (query.getNewest()) {
            events = events.limit(limit + 1L);
        }
        List<Event> found = events.collect(Collectors.toCollection(ArrayList::new));
        Collections.reverse(found);
        int size = Math.min(limit, found.size());
        int from = query.getNewest() ? found.size() - size : 0;
        return EventPage.newBuilder()
                .addAllEvents(found.subList(from, from + size).stream()
                        .map(EventText::toWire)
                        .toList())
                .setMore(found.size() > size)
                .setOldestSequence(history.oldest())
                .setNewestSequence(history.newestFirst(upTo)
                        .findFirst()
                        .map(Event::sequence)
                        .orElse(0L))
                .build();
    }

    /**
     * Returns a stateful filter for the events that affect the topic. It must see every event, the newest first. A
     * broker name's events count if the name has the topic now, or if a newer event has named the topic on it.
     */
    private Predicate<Event> affectingTopic(RouteView view) {
        Set<BrokerName> holders = new HashSet<>(view.brokersOf(topic));
        return event -> {
            Event.Change change = event.change();
            if (change.topics().contains(topic)) {
                holders.addAll(change.brokers());
                return true;
            }
            return change.brokers().stream().anyMatch(holders::contains)
                    && (!change.kind().isAboutTopicsOnly() || change.topics().isIncomplete());
        };
    }
}
