package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.ClusterSummary;
import io.github.raftns.rpc.wire.ListMembers;
import io.github.raftns.rpc.wire.MemberSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Runs {@code ns} against the nodes of a cluster, and takes the steps that an operator takes around its commands. */
final class Operator {
    private final Cluster cluster;

    Operator(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Runs a command that must succeed, and returns its output. */
    String run(String... command) {
        return expect(0, command);
    }

    /** Runs a command that must end with exit code 1, and returns its output. */
    String fail(String... command) {
        return expect(1, command);
    }

    private String expect(int code, String... command) {
        CommandLine.Result result = CommandLine.nsInThisJvm(arguments(command));
        assertThat(result.code())
                .as("exit code of ns %s, which said%n%s", String.join(" ", command), result.output())
                .isEqualTo(code);
        return result.output();
    }

    /** Adds the addresses of the cluster's nodes, so that the command dials no default port. */
    String[] arguments(String... command) {
        List<String> all = new ArrayList<>(List.of(command));
        all.addAll(List.of("--address", cluster.addresses(), "--timeout", "10s"));
        if (all.contains("recover") || all.containsAll(List.of("member", "list"))) {
            all.add("--http");
            all.add(cluster.numbers().stream()
                    .map(node -> cluster.files().http(node).toString())
                    .collect(Collectors.joining(",")));
        }
        return all.toArray(String[]::new);
    }

    /** Admits a new node and starts it, without waiting for it. */
    int add(String... options) {
        int node = cluster.addNode();
        List<String> command =
                new ArrayList<>(List.of("member", "add", cluster.member(node).toString()));
        command.addAll(List.of(options));
        run(command.toArray(String[]::new));
        cluster.start(node);
        return node;
    }

    /** Removes a running member, and checks that it is told to exit. */
    void remove(int node) {
        run("member", "remove", Integer.toString(node));
        assertThat(cluster.awaitRefusal(node)).contains("node " + node + " has been removed");
        cluster.forget(node);
    }

    /** Returns the members as the leader knows them. */
    ClusterSummary members() {
        AdminRequest list = AdminRequest.newBuilder()
                .setListMembers(ListMembers.getDefaultInstance())
                .build();
        return cluster.askAsAdmin(cluster.leader(), node -> node.administer(list, Cluster.WAIT_LIMIT))
                .getCluster();
    }

    MemberSummary member(int node) {
        return members().getMembersList().stream()
                .filter(member -> member.getNodeId().equals(Integer.toString(node)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("node " + node + " is not a member"));
    }

    /** Checks that Raft counts exactly the cluster's nodes, and all of them as voters. */
    void assertAllVote() {
        assertThat(members().getMembersList())
                .extracting(member -> member.getNodeId() + " " + member.getHeldRole())
                .containsExactlyInAnyOrderElementsOf(
                        cluster.numbers().stream().map(node -> node + " voter").toList());
    }
}
