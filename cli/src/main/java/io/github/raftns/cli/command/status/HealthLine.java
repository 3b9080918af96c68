package io.github.raftns.cli.command.status;

import io.github.raftns.cli.command.Ages;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.rpc.wire.Losses;
import io.github.raftns.rpc.wire.NodeStatus;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words the first line of {@code ns status}, which sums up the health of the nodes, the brokers and the topics. */
final class HealthLine {
    private HealthLine() {}

    /** @param losses empty if the node did not tell them */
    static String of(ClusterStatus cluster, Optional<Losses> losses) {
        String nodes = "Nodes: " + nodes(cluster) + ". ";
        if (cluster.present().isEmpty()) {
            return nodes + "Brokers and topics: unknown.";
        }
        NodeStatus source =
                cluster.leader().orElse(cluster.present().getFirst()).status();
        return nodes + "Brokers: " + brokers(source, losses) + ". Topics: " + topics(source, losses) + "."
                + (cluster.leader().isPresent() ? "" : " " + age(source));
    }

    private static String nodes(ClusterStatus cluster) {
        int answering = cluster.present().size();
        String count = answering + " of " + (answering + cluster.absent().size()) + " answer";
        if (answering == 0) {
            return count;
        }
        long troubled = cluster.present().stream()
                .filter(node -> node.status().getTroublesCount() > 0)
                .count();
        return joined(
                count,
                cluster.leader().map(leader -> "node " + leader.id() + " leads").orElse("none of them leads"),
                counted(troubled, "with a problem"),
                cluster.mixedClusters().isPresent() ? "not one cluster" : "",
                cluster.openRaftPorts().isPresent() ? "upgrade not finalized" : "");
    }

    private static String brokers(NodeStatus node, Optional<Losses> losses) {
        int groups = node.getGroupProblemsCount();
        return joined(
                (node.getBrokers() - node.getFencedBrokers()) + " live",
                counted(node.getFencedBrokers(), "fenced"),
                losses.map(known -> counted(known.getBrokersCount(), "lost")).orElse("losses unknown"),
                counted(groups, (groups == 1 ? "group" : "groups") + " held or without a master"));
    }

    private static String topics(NodeStatus node, Optional<Losses> losses) {
        if (losses.isEmpty()) {
            return node.getTopics() + " registered, losses unknown";
        }
        String troubles = joined(
                counted(losses.get().getTopicCount(), "without a route"),
                counted(losses.get().getUnwritableTopicCount(), "not writable"));
        if (!troubles.isEmpty()) {
            return troubles;
        }
        return node.getTopics() == 0 ? "none" : node.getTopics() + ", all with a route";
    }

    private static String age(NodeStatus node) {
        return "This may be out of date: node " + node.getNodeId()
                + (node.getLeaderAgeMillis() < 0
                        ? " has not heard from a leader since its start."
                        : " last heard from a leader " + Ages.text(node.getLeaderAgeMillis()) + " ago.");
    }

    private static String counted(long count, String what) {
        return count == 0 ? "" : count + " " + what;
    }

    private static String joined(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    }
}
