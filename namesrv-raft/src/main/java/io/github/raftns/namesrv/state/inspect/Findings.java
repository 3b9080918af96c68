package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.rpc.codec.SkippedTopic;
import io.github.raftns.rpc.inspect.GroupFinding;
import io.github.raftns.rpc.inspect.OrderAdvice;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.Finding;
import java.util.List;
import java.util.Optional;

/** Words each cause that {@link TopicExplainer} finds, with advice. A command comes last, so that it can be copied. */
final class Findings {
    private static final String SILENT_BROKER_ADVICE =
            "Check whether the broker hangs or is cut off. The fence ends as soon as it answers, or with its next"
                    + " registration if its connections to the nodes have closed since.";

    private final TopicFacts facts;
    private final TopicName topic;
    private final Optional<OrderConfiguration> order;
    private final TopicAdvice topicAdvice;

    Findings(TopicFacts facts, Optional<OrderConfiguration> order) {
        this.order = order;
        this.facts = facts;
        this.topic = facts.topic;
        this.topicAdvice = new TopicAdvice(facts);
    }

    /** @param failing the fenced masters that still get sends, although they do not count as writable */
    String summary(int brokers, long writable, long readable, List<String> failing) {
        String subject = "Topic " + topic + " has ";
        String where = facts.zone == null ? "" : " in zone " + facts.zone;
        if (brokers == 0) {
            return subject + "no route" + where + ".";
        }
        String route =
                subject + "a route" + where + " to " + brokers + (brokers == 1 ? " broker name" : " broker names");
        if (writable == brokers && readable == brokers) {
            return route + ", which producers and consumers can use.";
        }
        return route + ". Producers can send to " + allNoneOrCount(writable, brokers) + ", and consumers can read from "
                + allNoneOrCount(readable, brokers) + "."
                + (failing.isEmpty()
                        ? ""
                        : " Sends still go to the fenced master of " + String.join(", ", failing) + ", and fail.");
    }

    private static String allNoneOrCount(long some, int all) {
        if (some == all) {
            return all == 1 ? "it" : "all";
        }
        return some == 0 ? "none" : Long.toString(some);
    }

    /** Describes a failover group that is held or has no master. */
    Finding ofGroup(BrokerName name, GroupFinding problem) {
        long sinceMillis = problem.kind() == GroupFinding.Kind.HELD
                ? facts.view.failoverGroup(name).status().sinceMillis()
                : 0;
        return finding(
                problem.kind().toString(),
                List.of(name),
                new Origin(sinceMillis, "", ""),
                problem.detail(),
                problem.advice());
    }

    Finding elected(FailoverGroup group) {
        return finding(
                "elected",
                List.of(group.name()),
                new Origin(group.status().sinceMillis(), "", ""),
                "The master of " + group.name() + " in epoch " + group.roles().masterEpoch() + " is "
                        + group.masterAddress().orElseThrow() + ", because "
                        + group.status().reason() + ".",
                "To see its replicas, run: ns failover status");
    }

    Finding provisional() {
        return finding(
                "provisional",
                List.of(),
                Origin.NONE,
                "This route is provisional. It follows the brokers that have reached this node without a leader.",
                "Start the missing nodes. The cluster then takes the routes over by itself.");
    }

    Finding noLeader(boolean hasRoute) {
        return finding(
                "no-leader",
                List.of(),
                Origin.NONE,
                "This node has no contact with a leader, so "
                        + (hasRoute
                                ? "the route may be out of date."
                                : "it cannot know whether a broker has this topic now."),
                "Routes change again once a quorum of the nodes is connected. To see which are missing, run: ns status");
    }

    Finding neverReported() {
        if (facts.view.brokerCount() == 0) {
            return finding(
                    "never-reported",
                    List.of(),
                    Origin.NONE,
                    "No broker is registered, and none is known to have reported this topic.",
                    "Start a broker whose namesrvAddr names this cluster.");
        }
        return finding(
                "never-reported",
                List.of(),
                Origin.NONE,
                "No broker has reported this topic"
                        + (facts.historyIsPartial ? ", as far back as the history of events goes." : "."),
                "Check the spelling. " + topicAdvice.howToCreate());
    }

    /** @param names those that lost the topic in this event and lack it now */
    Finding topicRemoved(Event event, List<BrokerName> names) {
        BrokerName name = names.get(0);
        return switch (event.kind()) {
            case TOPIC_DELETED -> deleted(event.origin(), names);
            case TOPICS_DROPPED ->
                finding(
                        "dropped",
                        names,
                        event.origin(),
                        "The topic was dropped because " + name + " no longer reports it.",
                        "If the broker has lost its topics.json, restore that file. "
                                + topicAdvice.howToGiveTo(names, "Otherwise, if the topic belongs there"));
            default -> departed(event, name);
        };
    }

    private Finding departed(Event event, BrokerName name) {
        boolean expired = event.kind() == EventKind.BROKER_EXPIRED;
        GroupView group = facts.view.group(name);
        boolean back = group != null && !group.replicas().isEmpty();
        String advice;
        if (back) {
            advice = topicAdvice.howToGiveTo(List.of(name), "If the topic belongs there");
        } else if (facts.failover.problemOf(name).isPresent()) {
            advice = "To see which of its replicas run, run: ns failover status";
        } else if (expired) {
            advice = "Check that the broker runs and reaches the nodes. Its next registration brings the topic back.";
        } else {
            advice = "Start the broker again, unless it was shut down for good.";
        }
        return finding(
                expired ? "expired" : "unregistered",
                List.of(name),
                event.origin(),
                departure(event) + (back ? " The name is registered again, but without this topic." : ""),
                advice);
    }

    private static String departure(Event event) {
        return EventText.replica(event.change().brokers().get(0), event.change().replica())
                + (event.kind() == EventKind.BROKER_EXPIRED
                        ? " was removed because " + event.origin().reason() + "."
                        : " unregistered.");
    }

    Finding deleted(Origin origin, List<BrokerName> names) {
        return finding(
                "deleted",
                names,
                origin,
                "The topic was deleted from " + EventText.listed(names, names.size()) + ".",
                topicAdvice.howToGiveTo(names, "If that was a mistake"));
    }

    Finding missing(List<BrokerName> names) {
        return finding(
                "missing",
                names,
                Origin.NONE,
                "Other masters of the cluster have the topic, but not " + EventText.listed(names, names.size()) + ".",
                topicAdvice.howToGiveTo(names, "If it belongs there"));
    }

    /** Describes a broker name that has no live replica, and no master in the route. */
    Finding fenced(ReplicaRecord replica, boolean routed) {
        return finding(
                "fenced",
                List.of(replica.key().name()),
                fenceOrigin(replica),
                fence(replica) + " No other broker of that name is live, and "
                        + (routed ? "the route shows only its silent slaves." : "the name is left out of the route."),
                replica.isFencedForSilence()
                        ? SILENT_BROKER_ADVICE
                        : "Check that the broker runs and reaches the nodes. It returns to the route with its next"
                                + " registration or heartbeat, and an answer at its address is not enough.");
    }

    Finding fencedInRoute(ReplicaRecord master, boolean hasWritePermission) {
        return finding(
                "fenced",
                List.of(master.key().name()),
                fenceOrigin(master),
                fence(master) + " " + effectOfFence(master.key().name(), hasWritePermission),
                SILENT_BROKER_ADVICE + howToMoveSends(master.key().name(), hasWritePermission));
    }

    private String effectOfFence(BrokerName name, boolean hasWritePermission) {
        if (facts.view.topic(name, topic).mapping() != null) {
            return "Clients still use its queues, because the topic is static.";
        }
        if (!hasWritePermission) {
            return "It stays in the route without its write permission, and consumers wait for it.";
        }
        if (facts.isUnordered()) {
            return "It keeps its write permission, because no other writable master is left.";
        }
        return facts.view.orderMark(topic).isPresent()
                ? "It keeps its write permission, because the topic is ordered and its keys must not move. Sends to it fail."
                : "It keeps its write permission, because the topic is not named as unordered. No key moves, and sends"
                        + " to it fail.";
    }

    /** Returns the advice to let the topic's sends move, or an empty text if that is done or would change nothing. */
    private String howToMoveSends(BrokerName name, boolean hasWritePermission) {
        boolean wouldMove = hasWritePermission
                && !facts.isUnordered()
                && facts.view.orderMark(topic).isEmpty()
                && facts.view.topic(name, topic).mapping() == null
                && facts.view.brokersOf(topic).size() > 1;
        return wouldMove ? topicAdvice.howToLetSendsMove() : "";
    }

    /** @param master null unless it is fenced */
    Finding noMaster(BrokerName name, ReplicaRecord master) {
        Event last = facts.masterChanges.get(name);
        Origin origin = Origin.NONE;
        String why = "";
        if (master != null) {
            origin = fenceOrigin(master);
            why = " " + fence(master);
        } else if (last != null) {
            origin = last.origin();
            why = " " + (last.kind() == EventKind.BROKER_REGISTERED ? EventText.detail(last) : departure(last));
        }
        return finding(
                "no-master",
                List.of(name),
                origin,
                "Broker name " + name + " has only slaves, which take no messages." + why,
                howToGetAMaster(name));
    }

    private String howToGetAMaster(BrokerName name) {
        if (!facts.view.failoverGroup(name).exists()) {
            return "Bring the master back. A slave that is made the master may lack the latest messages, which are"
                    + " then lost.";
        }
        return facts.failover
                .problemOf(name)
                .filter(problem -> problem.kind() == GroupFinding.Kind.NO_MASTER)
                .map(GroupFinding::advice)
                .orElse("Its master is elected. To see its replicas, run: ns failover status");
    }

    private Origin fenceOrigin(ReplicaRecord replica) {
        return facts.origin(replica.fence().since(), replica.fence().sinceMillis());
    }

    private String fence(ReplicaRecord replica) {
        return EventText.replica(replica.key().name(), Event.Replica.of(replica)) + " is fenced because "
                + FenceReasons.orByCause(fenceOrigin(replica).reason(), replica.fence()) + ".";
    }

    Finding zoneFiltered(GroupView group) {
        return finding(
                "zone-filtered",
                List.of(group.name()),
                Origin.NONE,
                "Broker name " + group.name() + " has the topic, but is in "
                        + (group.zone() == null ? "no zone" : "zone " + group.zone()) + ", so clients in zone "
                        + facts.zone + " do not get it.",
                "Copy the topic to a broker of that zone with ns topics spread, or run the client without rocketmq.zone.mode.");
    }

    Finding masked(GroupView group) {
        GroupRecord.Mask mask = group.row().mask();
        String undrain = "run: " + ShellText.command("ns undrain", group.name().value());
        String ending = mask.drained()
                ? "To end the drain, " + undrain
                : "A restart of the master ends the wipe, or " + undrain;
        return finding(
                mask.drained() ? "drained" : "wiped",
                List.of(group.name()),
                facts.origin(mask.since(), mask.sinceMillis()),
                (mask.drained()
                                ? "Broker name " + group.name() + " is drained"
                                : "The write permission of " + group.name() + " is wiped")
                        + effectOnProducers(group),
                isInOrder(group) ? "To stop them, leave the name out. " + changeOrder() : ending);
    }

    private boolean isInOrder(GroupView group) {
        return order.filter(configuration -> configuration.names(group.name().value()))
                .isPresent();
    }

    private String effectOnProducers(GroupView group) {
        return isInOrder(group)
                ? ", but producers still send to it, because the topic's order configuration names it."
                : ", so producers do not send to it.";
    }

    Finding orderUnusable(OrderConfiguration configuration) {
        return finding(
                "order-unusable",
                List.of(),
                Origin.NONE,
                "Producers find no queue in the order configuration \"" + Printable.excerpt(configuration.text())
                        + "\".",
                changeOrder());
    }

    Finding orderNamesMissing(List<String> names) {
        return finding(
                "order-missing-broker",
                List.of(),
                Origin.NONE,
                "The order configuration names " + EventText.listed(names, names.size())
                        + ", which the route lacks, so sends to those queues fail.",
                "Bring the broker back, or leave it out. " + changeOrder());
    }

    Finding orderOmits(List<String> names) {
        return finding(
                "order-omits-broker",
                List.of(),
                Origin.NONE,
                "The order configuration leaves out " + EventText.listed(names, names.size())
                        + ", so producers send nothing there.",
                changeOrder());
    }

    private String changeOrder() {
        return OrderAdvice.howToChange(topic.value());
    }

    Finding readOnly(GroupView group, TopicConfig reported) {
        return finding(
                "read-only",
                List.of(group.name()),
                Origin.NONE,
                reports(group, reported, reported.writeQueues() + " write queues") + effectOnProducers(group),
                topicAdvice.howToOpen(group.name(), reported));
    }

    Finding notReadable(GroupView group, TopicConfig reported) {
        return finding(
                "not-readable",
                List.of(group.name()),
                Origin.NONE,
                reports(group, reported, reported.readQueues() + " read queues")
                        + ", so consumers do not read from it.",
                topicAdvice.howToOpen(group.name(), reported));
    }

    private static String reports(GroupView group, TopicConfig reported, String queues) {
        return "Broker name " + group.name() + " reports the topic with permission "
                + reported.permission().bits() + " and " + queues;
    }

    Finding tableFull(BrokerIdentity broker) {
        return finding(
                "table-full",
                List.of(broker.name()),
                new Origin(0, broker.address().value(), ""),
                "Broker name " + broker.name() + " reports the topic, but its registration is refused because the"
                        + " table is full.",
                "Raise raft.tableBytesMax on all nodes, or delete topics. The broker registers again by itself.");
    }

    Finding skipped(BrokerName name, SkippedTopic skipped) {
        return finding(
                "skipped",
                List.of(name),
                Origin.NONE,
                "Broker name " + name + " reports something of this topic that cannot be stored: " + skipped.reason()
                        + ".",
                "Correct the topic on the broker, or delete it there.");
    }

    private static Finding finding(String cause, List<BrokerName> names, Origin origin, String detail, String advice) {
        return Finding.newBuilder()
                .setCause(cause)
                .setBroker(names.size() == 1 ? names.get(0).value() : "")
                .setTimeMillis(origin.timeMillis())
                .setRequester(origin.requester())
                .setDetail(detail)
                .setAdvice(advice)
                .build();
    }
}
