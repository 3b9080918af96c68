package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.SkippedTopic;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Gathers what a node knows about one topic from its view and, in one pass, from its history of events. */
public final class TopicFacts {
    /** These events leave a fence, write mask or tombstone in the state, which stores their index but no origin. */
    private static final Set<EventKind> KINDS_WITH_ORIGIN =
            Set.of(EventKind.BROKER_FENCED, EventKind.BROKER_DRAINED, EventKind.WRITE_WIPED, EventKind.TOPIC_DELETED);

    final RouteView view;
    final TopicName topic;
    /** The client's zone, or null if it has none. */
    final String zone;

    final List<BrokerIdentity> refused;
    final List<ConflictingBrokers> nameConflicts;
    final Function<ReplicaRecord, List<SkippedTopic>> skippedTopics;
    final GroupReport failover;
    final MissingTopics missing;

    /** For each broker name that had the topic and lacks it now, the event in which it lost it. */
    final SortedMap<BrokerName, Event> losses = new TreeMap<>();

    /** For each broker name, the last event in which a master came or went. */
    final Map<BrokerName, Event> masterChanges = new HashMap<>();

    private final Map<LogIndex, Origin> origins = new HashMap<>();

    /** Whether the history has dropped events. */
    final boolean historyIsPartial;

    /** @param zone the client's zone, or null if it has none */
    public TopicFacts(
            RouteView view,
            EventHistory history,
            TopicName topic,
            String zone,
            RefusedReports refusedReports,
            List<ConflictingBrokers> nameConflicts,
            Function<ReplicaRecord, List<SkippedTopic>> skippedTopics,
            List<FailoverStatus> failoverGroups) {
        this.view = view;
        this.topic = topic;
        this.zone = zone;
        this.refused = refusedReports.of(topic);
        this.nameConflicts = nameConflicts;
        this.skippedTopics = skippedTopics;
        this.failover = new GroupReport(failoverGroups, view);
        this.missing = new MissingTopics(view);
        this.historyIsPartial = history.oldest() > 1;
        history.newestFirst(view.at().index()).forEach(this::note);
    }

    private void note(Event event) {
        Event.Change change = event.change();
        if (KINDS_WITH_ORIGIN.contains(change.kind())) {
            origins.put(event.index(), event.origin());
        }
        boolean removal = change.kind().removesTopics();
        if ((removal || change.kind() == EventKind.BROKER_REGISTERED)
                && (isMaster(change.replica()) || isMaster(change.former()))) {
            masterChanges.putIfAbsent(change.brokers().get(0), event);
        }
        if (removal && change.topics().contains(topic)) {
            change.brokers().stream()
                    .filter(broker -> view.topic(broker, topic) == null)
                    .forEach(broker -> losses.putIfAbsent(broker, event));
        }
    }

    /** Returns whether the topic's sends may move away from a hung master. */
    boolean isUnordered() {
        return view.configuration().unorderedTopics().includes(topic)
                && view.orderMark(topic).isEmpty();
    }

    private static boolean isMaster(Event.Replica replica) {
        return replica != null && replica.id().isMaster();
    }

    /**
     * Returns the origin of the log entry that set a fence, a write mask or a tombstone.
     *
     * @param timeMillis the time that the state has stored, or 0; used if the history has dropped the event
     */
    Origin origin(LogIndex index, long timeMillis) {
        return origins.getOrDefault(index, new Origin(timeMillis, "", ""));
    }
}
