package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.TopicTable;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows the registrations of a stock master until they add up to its whole topic table, and finds the topics that
 * the table omits. A request does not say whether it is a whole table, a chunk or an update of some topics.
 *
 * <p>Every broker has some <em>own topics</em>: those named after it and its cluster, and two system topics. It sends
 * each of them once with every whole table, split or not. So a round begins with an own topic and is over when that
 * comes again. If chunks came in between, it takes one more time, since the broker may cut them differently. A round
 * without chunks proves nothing about a broker that is known to send them, because they may have been lost. Used by one
 * thread at a time.
 */
final class TableRound {
    private static final List<TopicName> SYSTEM_TOPICS =
            List.of(new TopicName("SELF_TEST_TOPIC"), new TopicName("OFFSET_MOVED_EVENT"));

    private final BrokerIdentity broker;
    private final TopicName first;
    private final Set<TopicName> ownReported = new HashSet<>();
    private TopicSet unreported;
    private int tables; // those that held the first own topic
    private boolean inChunks;
    private boolean surelyInChunks; // a single topic may also be a topic that was created again

    private TableRound(BrokerIdentity broker, TopicName first, TopicSet unreported) {
        this.broker = broker;
        this.first = first;
        this.unreported = unreported;
    }

    /** Begins a round with this registration, or returns empty if it cannot be the start of one. */
    static Optional<TableRound> begin(RouteView view, Registration registration) {
        BrokerIdentity broker = registration.broker();
        TopicTable table = registration.table();
        return firstOwnTopic(registration).map(first -> {
            TableRound round = new TableRound(broker, first, view.topicsOf(broker.name()));
            round.add(table);
            return round;
        });
    }

    void add(TopicTable table) {
        boolean hasFirst = table.topics().contains(first);
        int before = unreported.size();
        unreported = unreported.missingFrom(table.topics());
        ownTopics(broker, table).forEach(ownReported::add);
        tables += hasFirst && table.topics().size() > 1 ? 1 : 0;
        // An update names only topics that are new or were in the table before it.
        inChunks |= !hasFirst && unreported.size() < before;
        surelyInChunks |=
                !hasFirst && unreported.size() < before && table.topics().size() > 1;
    }

    /** Returns whether the broker is known to split its table, given what was known before this round. */
    boolean splitsTable(boolean before) {
        return surelyInChunks || (before && !unreported.isEmpty());
    }

    /** Returns whether more registrations could not change the result. */
    boolean isOver() {
        return unreported.isEmpty() || tables >= (inChunks ? 3 : 2);
    }

    /** Returns whether several tables, none of them a chunk, have together reported every topic. */
    boolean foundNothingInSeveralTables() {
        return tables > 1 && !inChunks && unreported.isEmpty();
    }

    /** Returns the omitted topics of a round that is over, or empty if it has shown no whole table. */
    Optional<TopicSet> omitted(boolean splitsTable) {
        boolean hasOwnTopics = ownReported.containsAll(namedTopics(broker)) || ownReported.containsAll(SYSTEM_TOPICS);
        boolean whole = unreported.isEmpty() || (hasOwnTopics && (inChunks || !splitsTable));
        return whole ? Optional.of(unreported) : Optional.empty();
    }

    /** Returns whether the registration has several topics, one of them an own topic, as no update has. */
    static boolean couldBeWhole(Registration registration) {
        return firstOwnTopic(registration).isPresent();
    }

    private static Optional<TopicName> firstOwnTopic(Registration registration) {
        return registration.table().topics().size() > 1
                ? ownTopics(registration.broker(), registration.table()).min(Comparator.naturalOrder())
                : Optional.empty();
    }

    private static List<TopicName> namedTopics(BrokerIdentity broker) {
        return List.of(
                new TopicName(broker.name().value()),
                new TopicName(broker.cluster().value()));
    }

    /** Returns the broker's own topics that the table has. */
    private static Stream<TopicName> ownTopics(BrokerIdentity broker, TopicTable table) {
        return Stream.concat(namedTopics(broker).stream(), SYSTEM_TOPICS.stream())
                .filter(table.topics()::contains);
    }
}
