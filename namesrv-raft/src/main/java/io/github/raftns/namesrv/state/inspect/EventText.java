package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.TopicName;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Puts an {@link Event} into words, for replies and for the log. Stateless. */
public final class EventText {
    /** A sentence lists at most this many topics or broker names. */
    private static final int LISTED_MAX = 3;

    private EventText() {}

    /** Returns the {@code key=value} fields of the event's log line. */
    public static String logFields(Event event) {
        return "sequence=" + event.sequence() + " kind=" + event.kind().label() + " time="
                + Instant.ofEpochMilli(event.origin().timeMillis()) + " broker=" + Printable.quoted(broker(event))
                + " by="
                + Printable.quoted(event.origin().requester()) + " detail=" + Printable.quoted(detail(event));
    }

    static io.github.raftns.rpc.wire.Event toWire(Event event) {
        Event.Topics topics = event.change().topics();
        return io.github.raftns.rpc.wire.Event.newBuilder()
                .setSequence(event.sequence())
                .setIndex(event.index().value())
                .setTimeMillis(event.origin().timeMillis())
                .setKind(event.kind().label())
                .setBroker(broker(event))
                .addAllTopics(topics.named().stream().map(TopicName::value).toList())
                .setTopicCount(topics.count())
                .setDetail(detail(event))
                .setRequester(event.origin().requester())
                .build();
    }

    private static String broker(Event event) {
        List<BrokerName> brokers = event.change().brokers();
        return brokers.size() == 1 ? brokers.get(0).value() : "";
    }

    static String detail(Event event) {
        Event.Change change = event.change();
        String brokers = listed(change.brokers(), change.brokers().size());
        String reason = event.origin().reason();
        String because = reason.isEmpty() ? "" : " because " + reason;
        return switch (change.kind()) {
            case BROKER_REGISTERED ->
                replica(change) + " registered" + replaced(change)
                        + (change.topics().count() == 0 ? "" : " and added or changed " + counted(change)) + ".";
            case BROKER_CHANGED ->
                replica(change) + " reported another zone, HA address, timeout, acting-master flag or filter server.";
            case BROKER_UNREGISTERED -> replica(change) + " unregistered." + lostTopics(change);
            case BROKER_EXPIRED -> replica(change) + " was removed" + because + "." + lostTopics(change);
            case BROKER_FENCED -> replica(change) + " was fenced" + because + "." + effectOfFence(change);
            case BROKER_UNFENCED ->
                replica(change) + " is no longer fenced" + (reason.isEmpty() ? " because it registered" : because)
                        + ".";
            case TOPICS_CHANGED -> "Added or changed " + topics(change) + " on " + brokers + ".";
            case TOPICS_DROPPED -> "Dropped " + topics(change) + ", which " + brokers + " no longer reports.";
            case TOPIC_DELETED -> "Deleted " + topics(change) + " from " + brokers + ".";
            case WRITE_WIPED -> "Wiped the write permission of " + brokers + ".";
            case BROKER_DRAINED ->
                "Drained " + brokers + ", so routes give it no write permission until it is undrained.";
            case WRITE_RESTORED -> "Gave the write permission of " + brokers + " back.";
            case WIPE_ENDED -> "The wipe of " + brokers + " ended with the process that was wiped.";
            case KV_PUT -> "Put " + item(change) + ".";
            case KV_DELETED -> "Deleted " + item(change) + ".";
            case SETTINGS_CHANGED -> "Set " + String.join(", ", change.names()) + because + ".";
            case MEMBERSHIP_CHANGED -> "The membership changed: " + reason + ".";
            case MASTER_ELECTED -> "Elected " + electedMaster(change) + " as the master of " + brokers + because + ".";
            case IN_SYNC_CHANGED ->
                "The replicas of " + brokers + " that are in sync are "
                        + Event.Replicas.of(change).inSyncIds() + ".";
            case REPLICAS_CHANGED ->
                "The replicas of " + brokers + " are "
                        + Event.Replicas.of(change).allIds() + because + ".";
            case GROUP_HELD -> "Elections for " + brokers + " are held" + because + ".";
            case GROUP_ADOPTED -> "Adopted " + brokers + " with the master " + electedMaster(change) + because + ".";
        };
    }

    private static String replica(Event.Change change) {
        return replica(change.brokers().get(0), change.replica());
    }

    static String replica(BrokerName name, Event.Replica replica) {
        return (replica.id().isMaster() ? "The master" : "Slave " + replica.id()) + " of " + name + " at "
                + replica.address();
    }

    /** The event does not store whether the master is merely silent. */
    private static String effectOfFence(Event.Change change) {
        return change.replica().id().isMaster()
                ? " Unless it seems to be gone, routes close it for sending only for unordered topics."
                : "";
    }

    private static String electedMaster(Event.Change change) {
        Event.Replicas replicas = Event.Replicas.of(change);
        return replicas.masterAddress() + " (id " + replicas.masterId() + ", epoch " + replicas.masterEpoch() + ")";
    }

    private static String replaced(Event.Change change) {
        Event.Replica former = change.former();
        if (former == null) {
            return "";
        }
        if (!former.address().equals(change.replica().address())) {
            return " in place of " + former.address();
        }
        if (former.id().equals(change.replica().id())) {
            return " as a new process";
        }
        return former.id().isMaster() ? " after being the master" : " after being slave " + former.id();
    }

    private static String lostTopics(Event.Change change) {
        return change.topics().count() == 0
                ? ""
                : " It was the last replica, so the name lost " + counted(change) + ".";
    }

    /** Counts many topics without naming any, since a broker's first topics are just its system topics. */
    private static String counted(Event.Change change) {
        return change.topics().count() > LISTED_MAX ? change.topics().count() + " topics" : topics(change);
    }

    private static String topics(Event.Change change) {
        Event.Topics topics = change.topics();
        return topics.count() == 1
                ? "topic " + topics.named().get(0)
                : topics.count() + " topics (" + listed(topics.named(), topics.count()) + ")";
    }

    private static String item(Event.Change change) {
        return "key " + change.names().get(1) + " in namespace "
                + change.names().get(0);
    }

    static String listed(List<?> first, int count) {
        String names = first.stream().limit(LISTED_MAX).map(Object::toString).collect(Collectors.joining(", "));
        return count > LISTED_MAX ? names + " and " + (count - LISTED_MAX) + " more" : names;
    }
}
