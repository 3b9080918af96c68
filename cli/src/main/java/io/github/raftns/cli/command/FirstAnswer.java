package io.github.raftns.cli.command;

import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.model.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Asks one node after another until one answers. */
public final class FirstAnswer {
    private FirstAnswer() {}

    /** @throws CliFailure when none answers, with every reason */
    public static <T> Answer<T> of(NsContext ns, Nodes nodes, List<HostPort> addresses, NodeConnection.Call<T> request)
            throws CliFailure {
        return first(ns, nodes, addresses, request, NodeFailure::ofRead);
    }

    /** Sends a change that is safe to repeat. A failure says whether the change may still take effect. */
    public static <T> Answer<T> toChange(
            NsContext ns, Nodes nodes, List<HostPort> addresses, NodeConnection.Call<T> request) throws CliFailure {
        return first(ns, nodes, addresses, request, NodeFailure::ofChange);
    }

    private static <T> Answer<T> first(
            NsContext ns,
            Nodes nodes,
            List<HostPort> addresses,
            NodeConnection.Call<T> request,
            Function<List<NodeFailure>, CliFailure> ifNoneAnswers)
            throws CliFailure {
        List<NodeFailure> failures = new ArrayList<>();
        for (HostPort address : addresses) {
            Answer<T> answer = nodes.ask(address, request);
            if (answer.given()) {
                failures.forEach(failure -> ns.note(failure + "; asked " + address + " instead"));
                return answer;
            }
            failures.add(NodeFailure.of(answer));
        }
        throw ifNoneAnswers.apply(failures);
    }

    /** Finds the members, and asks the leader before the others. */
    public static <T> Answer<T> ofLeader(NsContext ns, Nodes nodes, NodeConnection.Call<T> request) throws CliFailure {
        return of(ns, nodes, ClusterStatus.take(nodes, ns.addresses()).leaderFirst(), request);
    }

    /** @param consequence such as "the values may be out of date" */
    public static void warnUnlessFromLeader(
            NsContext ns, ClusterStatus clusterStatus, Answer<?> answer, String consequence) {
        if (clusterStatus
                .leader()
                .filter(leader -> leader.address().equals(answer.address()))
                .isEmpty()) {
            ns.note("warning: the answer is from " + answer.address() + ", which does not lead, so " + consequence
                    + "; to see why, run: ns status");
        }
    }
}
