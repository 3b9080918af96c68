package io.github.raftns.cli.command.status;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.NodeFailure;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.wire.MissingNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Holds the replies of all nodes to a request that each answers from its own memory.
 *
 * @param lists by node id, in the order of the ids
 * @param absent the members that gave none
 */
record NodeLists<T>(Map<String, T> lists, List<ClusterStatus.Absent> absent) {
    /** @throws CliFailure when no node answers, or the nodes are not one cluster, whose lists could be added up */
    static ClusterStatus oneCluster(NsContext ns, Nodes nodes) throws CliFailure {
        ClusterStatus clusterStatus = ClusterStatus.take(nodes, ns.addresses());
        clusterStatus.requireAnswer();
        Optional<String> mixed = clusterStatus.mixedClusters();
        if (mixed.isPresent()) {
            throw new CliFailure(mixed.get());
        }
        clusterStatus.nonMemberNotes().forEach(ns::note);
        return clusterStatus;
    }

    static <T> NodeLists<T> ask(Nodes nodes, ClusterStatus clusterStatus, NodeConnection.Call<T> request) {
        List<Answer<T>> answers = nodes.askAll(clusterStatus.addresses(), request);
        Map<String, T> lists = new LinkedHashMap<>();
        List<ClusterStatus.Absent> absent = new ArrayList<>(clusterStatus.absent());
        for (int i = 0; i < answers.size(); i++) {
            String id = clusterStatus.present().get(i).id();
            Answer<T> answer = answers.get(i);
            if (answer.given()) {
                lists.put(id, answer.value());
            } else {
                absent.add(new ClusterStatus.Absent(id, NodeFailure.of(answer)));
            }
        }
        return new NodeLists<>(lists, absent);
    }

    /** @throws CliFailure when no node has given a list, with every reason */
    void requireAny() throws CliFailure {
        if (lists.isEmpty()) {
            throw NodeFailure.ofRead(
                    absent.stream().map(ClusterStatus.Absent::failure).toList());
        }
    }

    List<MissingNode> missing() {
        return absent.stream()
                .map(node -> MissingNode.newBuilder()
                        .setNodeId(node.id())
                        .setAddress(node.address())
                        .setProblem(node.problem())
                        .build())
                .toList();
    }
}
