package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.ReplaceKv;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Derives the events of a log entry from what its command has changed. An entry that changed nothing has none, nor has
 * one that changed only sessions, data versions or tombstones. These rules decide the bytes of rows, so changing one
 * makes a new format. Stateless.
 */
final class EventRules {
    private EventRules() {}

    /**
     * @param groups what the entry did to each broker name
     * @param rows all rows that it changed
     */
    static List<Event.Change> of(Command command, List<GroupChange> groups, List<RouteChange> rows) {
        if (command instanceof SequencedWrite sequenced) {
            return of(sequenced.write(), groups, rows);
        }
        if (command instanceof ChangeFailoverGroup change) {
            return rows.isEmpty() ? List.of() : List.of(FailoverRows.event(change));
        }
        if (command instanceof DeleteTopic deletion) {
            return ofTopic(EventKind.TOPIC_DELETED, deletion.topic(), groups.stream());
        }
        if (command instanceof PutTopic put) {
            return ofTopic(
                    EventKind.TOPICS_CHANGED,
                    put.topic(),
                    groups.stream().filter(group -> !group.topicsPut().isEmpty()));
        }
        if (command instanceof ReplaceKv) {
            return rows.stream()
                    .flatMap(row -> ofConfiguration(List.of(row)).stream())
                    .toList();
        }
        if (groups.isEmpty()) {
            return ofConfiguration(rows);
        }
        GroupChange group = groups.get(0); // the other commands are about one broker name
        List<Event.Change> events = new ArrayList<>();
        if (command instanceof RegisterBroker register) {
            addRegistration(events, group, register.registration().broker());
        } else if (command instanceof DropTopics) {
            addTopics(events, EventKind.TOPICS_DROPPED, group, Event.Topics.removed(group.topicsRemoved()));
        } else {
            addDeparturesAndFences(events, group, command);
        }
        addMask(events, group, command);
        return events;
    }

    /** One event names all broker names, so that a topic on hundreds of them does not displace other stored events. */
    private static List<Event.Change> ofTopic(EventKind kind, TopicName topic, Stream<GroupChange> groups) {
        List<BrokerName> names = groups.map(GroupChange::name).sorted().toList();
        return names.isEmpty()
                ? List.of()
                : List.of(new Event.Change(kind, names, null, null, Event.Topics.of(topic), List.of()));
    }

    private static List<Event.Change> ofConfiguration(List<RouteChange> rows) {
        List<String> settings = new ArrayList<>();
        for (RouteChange row : rows) {
            if (row instanceof RouteChange.KvPut put) {
                return ofItem(EventKind.KV_PUT, put.item());
            } else if (row instanceof RouteChange.KvRemoved removed) {
                return ofItem(EventKind.KV_DELETED, removed.item());
            } else if (row instanceof RouteChange.MembershipPut) {
                return ofNames(EventKind.MEMBERSHIP_CHANGED, List.of());
            } else if (row instanceof RouteChange.SettingPut put) {
                settings.add(put.setting().key() + "=" + put.on());
            }
        }
        return settings.isEmpty() ? List.of() : ofNames(EventKind.SETTINGS_CHANGED, settings);
    }

    private static List<Event.Change> ofItem(EventKind kind, KvKey item) {
        return ofNames(kind, List.of(item.namespace().value(), item.key()));
    }

    private static List<Event.Change> ofNames(EventKind kind, List<String> names) {
        return List.of(new Event.Change(kind, List.of(), null, null, Event.Topics.NONE, names));
    }

    private static void addRegistration(List<Event.Change> events, GroupChange group, BrokerIdentity broker) {
        ReplicaRecord before = group.replicasBefore().get(broker.id());
        ReplicaRecord after = group.replicasAfter().get(broker.id());
        Event.Topics topics = Event.Topics.put(group.topicsPut());
        if (before == null || !before.epoch().equals(after.epoch())) {
            Event.Replica former = Stream.concat(
                            Stream.ofNullable(before),
                            group.replicasBefore().values().stream()
                                    .filter(replica -> replica.address().equals(broker.address())))
                    .findFirst()
                    .map(Event.Replica::of)
                    .orElse(null);
            events.add(new Event.Change(
                    EventKind.BROKER_REGISTERED,
                    List.of(group.name()),
                    Event.Replica.of(after),
                    former,
                    topics,
                    List.of()));
            return;
        }
        if (before.isFenced()) {
            events.add(ofReplica(EventKind.BROKER_UNFENCED, after, Event.Topics.NONE));
        }
        if (!attributes(before).equals(attributes(after))) {
            events.add(ofReplica(EventKind.BROKER_CHANGED, after, Event.Topics.NONE));
        }
        addTopics(events, EventKind.TOPICS_CHANGED, group, topics);
    }

    private static List<Object> attributes(ReplicaRecord replica) {
        return Arrays.asList(
                replica.haServerAddress(),
                replica.heartbeatTimeoutMillis(),
                replica.actingMaster(),
                replica.zone(),
                replica.filterServers().addresses());
    }

    private static void addDeparturesAndFences(List<Event.Change> events, GroupChange group, Command command) {
        group.replicasBefore().forEach((id, before) -> {
            ReplicaRecord after = group.replicasAfter().get(id);
            if (after == null) {
                EventKind kind =
                        command instanceof ExpireBroker ? EventKind.BROKER_EXPIRED : EventKind.BROKER_UNREGISTERED;
                events.add(ofReplica(kind, before, Event.Topics.removed(group.topicsRemoved())));
            } else if (after.isFenced() != before.isFenced()) {
                EventKind kind = after.isFenced() ? EventKind.BROKER_FENCED : EventKind.BROKER_UNFENCED;
                events.add(ofReplica(kind, after, Event.Topics.NONE));
            }
        });
    }

    private static void addTopics(List<Event.Change> events, EventKind kind, GroupChange group, Event.Topics topics) {
        if (topics.count() > 0) {
            events.add(ofGroup(kind, group, topics));
        }
    }

    private static void addMask(List<Event.Change> events, GroupChange group, Command command) {
        GroupRecord.Mask mask = group.maskAfter();
        if (Objects.equals(mask, group.maskBefore())) {
            return;
        }
        EventKind kind;
        if (mask != null) {
            kind = mask.drained() ? EventKind.BROKER_DRAINED : EventKind.WRITE_WIPED;
        } else {
            kind = command instanceof ChangePermission ? EventKind.WRITE_RESTORED : EventKind.WIPE_ENDED;
        }
        events.add(ofGroup(kind, group, Event.Topics.NONE));
    }

    private static Event.Change ofGroup(EventKind kind, GroupChange group, Event.Topics topics) {
        return new Event.Change(kind, List.of(group.name()), null, null, topics, List.of());
    }

    private static Event.Change ofReplica(EventKind kind, ReplicaRecord replica, Event.Topics topics) {
        return new Event.Change(
                kind, List.of(replica.key().name()), Event.Replica.of(replica), null, topics, List.of());
    }
}
