package io.github.raftns.cli.command;

import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.wire.Losses;
import java.util.List;
import java.util.Optional;

/** Warns of lost brokers, lost routes and name conflicts, for {@code ns status} and {@code ns brokers}. */
public final class LossReport {
    private static final int BROKERS_NAMED_MAX = 10;
    private static final int TOPICS_NAMED_MAX = 100;

    private LossReport() {}

    /** Asks the leader, or another node if none leads. A failure prints a warning and leaves the exit code alone. */
    public static Optional<Losses> read(NsContext ns, Nodes nodes, ClusterStatus clusterStatus) throws CliFailure {
        if (clusterStatus.present().isEmpty()) {
            return Optional.empty();
        }
        Answer<Losses> answer = nodes.ask(clusterStatus.leaderFirst().get(0), NodeConnection::losses);
        if (!answer.given()) {
            ns.note("warning: lost brokers are not shown: " + NodeFailure.of(answer));
            return Optional.empty();
        }
        return Optional.of(answer.value());
    }

    public static void warnOfBrokers(NsContext ns, Losses losses) {
        List<String> named = losses.getBrokersList().stream()
                .limit(BROKERS_NAMED_MAX)
                .map(broker -> broker.getName() + " at " + broker.getAddress())
                .toList();
        warn(ns, losses.getBrokersCount(), "broker is lost", "brokers are lost", named, "to see when, run: ns brokers");
    }

    public static void warnOfTopics(NsContext ns, Losses losses) {
        warn(
                ns,
                losses.getTopicCount(),
                "topic has lost its route",
                "topics have lost their route",
                losses.getTopicsList().stream().limit(TOPICS_NAMED_MAX).toList(),
                whyTopicsAreLeftOut(losses) + "to see why, run: ns explain <TOPIC>");
    }

    private static String whyTopicsAreLeftOut(Losses losses) {
        int sent = losses.getTopicsCount();
        int unnamed = losses.getUnnamedTopicCount();
        String why = sent > TOPICS_NAMED_MAX ? "ns status --json names " + sent + "; " : "";
        if (sent + unnamed < losses.getTopicCount()) {
            why += losses.hasUnwritableTopicCount()
                    ? "a node's /api/unrouted lists the others; "
                    : "a node of 0.7.0 has answered, which cannot name them all; ";
        }
        if (unnamed > 0) {
            why += unnamed + " cannot be named, because a broker left before the upgrade was finalized or the room"
                    + " for such names ran out; ";
        }
        return why;
    }

    /** The status must have been taken {@link ClusterStatus#takeWithGroups with groups}. */
    public static void warnOfNameConflicts(NsContext ns, ClusterStatus clusterStatus) {
        clusterStatus.leader().stream()
                .flatMap(leader -> leader.status().getNameConflictsList().stream())
                .forEach(conflict -> ns.note("warning: " + conflict.getDetail() + " " + conflict.getAdvice()));
    }

    private static void warn(NsContext ns, int count, String ofOne, String ofMany, List<String> named, String advice) {
        if (count > 0) {
            String names =
                    named.isEmpty() ? "" : (named.size() < count ? ", among them " : ": ") + String.join(", ", named);
            ns.note("warning: " + count + " " + (count == 1 ? ofOne : ofMany) + names + "; " + advice);
        }
    }
}
