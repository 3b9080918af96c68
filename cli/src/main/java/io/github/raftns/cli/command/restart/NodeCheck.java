package io.github.raftns.cli.command.restart;

import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.restart.Reason.Cause;
import io.github.raftns.cli.command.restart.Reason.Step;
import io.github.raftns.cli.topics.Phrases;
import io.github.raftns.rpc.wire.NodeMember;
import io.github.raftns.rpc.wire.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the nodes keep their majority without a host. It judges by the statuses, which any reader gets.
 * Unlike the failures that {@code ns member list} calls tolerated, it counts only voters that are ready and have caught
 * up.
 */
record NodeCheck(ClusterStatus cluster, Commands commands) {
    /** A healthy node hears from its leader several times a second. */
    private static final Duration CONTACT_AGE_MAX = Duration.ofSeconds(3);

    /** Returns a reason if no leader vouches for what the nodes say. The other methods need one. */
    Optional<Reason> withoutLeader() {
        if (cluster.mixedClusters().isEmpty()
                && cluster.leader().filter(node -> isCurrent(node.status())).isPresent()) {
            return Optional.empty();
        }
        List<String> findings = cluster.findings();
        return Optional.of(Reason.of(
                Cause.NO_LEADER,
                "What the nodes know may be out of date: "
                        + (findings.isEmpty() ? "no majority has confirmed the leader" : String.join("; ", findings))
                        + ".",
                new Step("Bring the nodes back, and wait for them.", commands.waitForNodes())));
    }

    private static boolean isCurrent(NodeStatus node) {
        return node.getLeaderAgeMillis() >= 0 && node.getLeaderAgeMillis() <= CONTACT_AGE_MAX.toMillis();
    }

    NodeStatus leader() {
        return cluster.leader().orElseThrow().status();
    }

    /** The address at which this command has reached a node leads to it, as an outer one does. */
    Stream<Host.Server> servers() {
        return leader().getMembersList().stream()
                .map(member -> new Host.Server(
                        member.getRemotingAddress(),
                        member.getRaftAddress(),
                        present(member).map(node -> node.address().toString()).orElse("")));
    }

    List<NodeMember> on(Host host) {
        return leader().getMembersList().stream()
                .filter(member -> host.has(member.getRemotingAddress()))
                .toList();
    }

    /** Returns the addresses of the members that run. */
    Stream<String> running() {
        return leader().getMembersList().stream()
                .filter(member -> present(member).isPresent())
                .map(NodeMember::getRemotingAddress);
    }

    Optional<Reason> withoutMajority(Host host) {
        List<NodeMember> voters = leader().getMembersList().stream()
                .filter(member -> !member.getNonVoter())
                .toList();
        List<NodeMember> others = new ArrayList<>(voters);
        if (!others.removeAll(on(host))) {
            return Optional.empty();
        }
        List<String> problems =
                others.stream().flatMap(member -> problemOf(member).stream()).toList();
        int quorum = voters.size() / 2 + 1;
        int left = others.size() - problems.size();
        if (left >= quorum) {
            return Optional.empty();
        }
        String detail = "A majority needs " + quorum + " of " + Phrases.count(voters.size(), "voter") + ", and " + left
                + " would be left" + (problems.isEmpty() ? "." : ": " + String.join("; ", problems) + ".");
        return Optional.of(Reason.of(
                Cause.MAJORITY,
                detail,
                others.size() >= quorum
                        ? new Step("Start or repair the other nodes, and wait for them.", commands.waitForNodes())
                        : new Step("Add nodes on other hosts, as \"Grow and shrink\" in docs/operations/clustering.md"
                                + " describes.")));
    }

    private Optional<String> problemOf(NodeMember member) {
        String name = "node " + member.getNodeId() + " (" + member.getRemotingAddress() + ")";
        Optional<ClusterStatus.Present> node = present(member);
        if (node.isEmpty()) {
            return Optional.of(name + " gives no status");
        }
        NodeStatus status = node.get().status();
        if (!node.get().voter() || !status.getLeaderId().equals(leader().getNodeId()) || !isCurrent(status)) {
            return Optional.of(name + " has not caught up with the leader");
        }
        return status.getReady() ? Optional.empty() : Optional.of(name + " is not ready");
    }

    private Optional<ClusterStatus.Present> present(NodeMember member) {
        return cluster.present().stream()
                .filter(node -> node.id().equals(member.getNodeId()))
                .findFirst();
    }
}
