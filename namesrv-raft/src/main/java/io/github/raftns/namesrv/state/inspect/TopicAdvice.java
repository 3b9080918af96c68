package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.TopicSpread;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Words the advice to create, copy or change a topic on brokers.
 *
 * <p>{@code mqadmin updateTopic} resets what it is not given: to 8 queues, the permission 6 and no flags. So each of
 * its commands names the present value, or has a placeholder where the nodes do not know it.
 */
final class TopicAdvice {
    /** Brokers refuse other names, and {@code mqadmin} trims one, so that it would change another topic. */
    private static final Pattern VALID_NAME = Pattern.compile("[%|a-zA-Z0-9_-]+");

    private static final String INVALID_NAME =
            "A topic on RocketMQ's brokers can have only letters, digits and the signs %|_- in its name.";

    private static final int INHERIT = 1;
    private static final int READ_AND_WRITE = 6;
    private static final int UNIT = 1;
    private static final int UNIT_SUBSCRIPTION = 2;

    private final TopicFacts facts;
    private final RouteView view;
    private final TopicName topic;

    TopicAdvice(TopicFacts facts) {
        this.facts = facts;
        this.view = facts.view;
        this.topic = facts.topic;
    }

    /** The command names the cluster if there is only one. */
    String howToCreate() {
        if (!hasValidName()) {
            return INVALID_NAME;
        }
        List<ClusterName> clusters = view.groups().stream()
                .map(group -> group.row().cluster())
                .distinct()
                .toList();
        String cluster =
                clusters.size() == 1 ? ShellText.quoted(clusters.getFirst().value()) : "<CLUSTER>";
        return "To create it on every master of the cluster, with -a only for attributes such as"
                + " +message.type=FIFO, run: " + updateTopic("-c " + cluster)
                + " -r <QUEUES> -w <QUEUES> -a <ATTRIBUTES>";
    }

    /**
     * Says how these broker names get the topic. It prefers {@code ns topics spread}, since {@code updateTopic} can
     * make a topic's consumers skip messages.
     *
     * @param condition begins the sentence, as in "If that was a mistake"
     */
    String howToGiveTo(List<BrokerName> names, String condition) {
        if (view.brokersOf(topic).stream()
                .anyMatch(holder -> view.topic(holder, topic).mapping() != null)) {
            return condition + ", use mqadmin remappingStaticTopic, because the topic is static.";
        }
        if (isOrdered()) {
            // No command is given, because --topic would overrule the guard of spread for ordered topics.
            return "The topic is ordered, so more queues would move its keys. " + condition
                    + ", stop its producers and let its consumers catch up before you copy it, as"
                    + " docs/operations/brokers.md describes.";
        }
        Optional<BrokerName> source = facts.missing.sourceFor(topic, names.getFirst());
        if (source.isPresent()) {
            // One run of spread stays within a cluster. The next explanation covers the names of another.
            List<BrokerName> targets = names.stream()
                    .filter(name -> facts.missing.sourceFor(topic, name).equals(source))
                    .toList();
            return condition + ", see the plan that copies it to " + EventText.listed(targets, targets.size()) + ": "
                    + spread(source.get(), targets);
        }
        if (!hasValidName()) {
            return INVALID_NAME;
        }
        return condition + ", create it again" + (names.size() == 1 ? "" : " on each of these masters")
                + " with its former queues, and with -a only if it had attributes such as +message.type=FIFO: "
                + updateTopic("-b " + (names.size() == 1 ? masterOf(names.getFirst()) : "<MASTER_ADDRESS>"))
                + " -r <READ_QUEUES> -w <WRITE_QUEUES> -a <ATTRIBUTES>";
    }

    /** Says how to make the topic readable and writable on a broker name that reports less. */
    String howToOpen(BrokerName name, TopicConfig reported) {
        Optional<BrokerName> source = facts.missing.sourceFor(topic, name);
        if (source.isPresent() && TopicSpread.isUnfinished(reported.permission(), reported.systemFlags())) {
            return "This copy is unfinished. Unless ns topics spread still runs, see the plan that finishes it: "
                    + spread(source.get(), List.of(name));
        }
        if (!hasValidName()) {
            return "Check brokerPermission on the broker, and the topic's own permission and queues.";
        }
        boolean movesKeys = isOrdered()
                && view.brokersOf(topic).size() > 1
                && !(reported.permission().isWritable() && reported.writeQueues() > 0);
        return (movesKeys ? "The topic is ordered, so more writable queues would move its keys. " : "")
                + "Check brokerPermission on the broker. This makes the topic readable and writable there, keeps"
                + " its attributes, and clears an order flag: "
                + updateTopic("-b " + masterOf(name))
                + " -r " + queues(reported.readQueues()) + " -w " + queues(reported.writeQueues())
                + " -p " + (READ_AND_WRITE | (reported.permission().bits() & INHERIT))
                + ((reported.systemFlags() & UNIT) == 0 ? "" : " -u true")
                + ((reported.systemFlags() & UNIT_SUBSCRIPTION) == 0 ? "" : " -s true");
    }

    /** Returns the advice to name the topic as unordered, or "" if its name might be read as a list or a pattern. */
    String howToLetSendsMove() {
        return hasValidName()
                ? " If the topic's messages need no order, let its sends move to other brokers: ns topics"
                        + " unordered --add=" + ShellText.quoted(topic.value())
                : "";
    }

    private boolean hasValidName() {
        return VALID_NAME.matcher(topic.value()).matches();
    }

    /** A topic that no broker has counts as not ordered, since it has no keys left to move. */
    private boolean isOrdered() {
        return view.orderMark(topic).isPresent()
                || view.brokersOf(topic).stream()
                        .anyMatch(holder -> view.topic(holder, topic).mark() != null);
    }

    private String spread(BrokerName source, List<BrokerName> targets) {
        return TopicSpread.command(source, targets) + TopicSpread.option("topic", topic.value());
    }

    private String updateTopic(String where) {
        return "mqadmin updateTopic " + where + (topic.value().startsWith("-") ? " --topic=" : " -t ")
                + ShellText.quoted(topic.value());
    }

    private String masterOf(BrokerName name) {
        return Optional.ofNullable(view.group(name))
                .map(GroupView::routedMaster)
                .map(master -> ShellText.quoted(master.address().value()))
                .orElse("<MASTER_ADDRESS>");
    }

    private static String queues(int reported) {
        return reported > 0 ? Integer.toString(reported) : "<QUEUES>";
    }
}
