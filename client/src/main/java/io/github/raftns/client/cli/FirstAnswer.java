package io.github.raftns.client.cli;

import io.github.raftns.client.node.CallFailed;
import io.github.raftns.client.node.NodeConnection;
import io.github.raftns.rpc.model.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Asks one node after another until one answers. */
final class FirstAnswer {
    private FirstAnswer() {}

    /** @throws CliFailure when none answers, with every reason */
    static <T> Answer<T> of(
            NsMain ns, Nodes nodes, List<HostPort> addresses, Function<NodeConnection, CompletableFuture<T>> request)
            throws CliFailure {
        return first(ns, nodes, addresses, request, "");
    }

    /** Does the same for a change that can be repeated. A failure says whether the change may still take effect. */
    static <T> Answer<T> toChange(
            NsMain ns, Nodes nodes, List<HostPort> addresses, Function<NodeConnection, CompletableFuture<T>> request)
            throws CliFailure {
        return first(ns, nodes, addresses, request, "; the command may still take effect and can be repeated");
    }

    /** @param ifExecuted ends the message of a failure after which a node may have executed the request */
    private static <T> Answer<T> first(
            NsMain ns,
            Nodes nodes,
            List<HostPort> addresses,
            Function<NodeConnection, CompletableFuture<T>> request,
            String ifExecuted)
            throws CliFailure {
        List<Answer<T>> problems = new ArrayList<>();
        for (HostPort address : addresses) {
            Answer<T> answer = nodes.ask(address, request);
            if (answer.given()) {
                problems.forEach(problem -> ns.note(describe(problem) + "; asked " + address + " instead"));
                return answer;
            }
            problems.add(answer);
        }
        List<Answer<T>> sent = problems.stream()
                .filter(problem -> !problem.failedAs(CallFailed.Kind.UNREACHABLE))
                .toList();
        if (!sent.isEmpty() && sent.stream().allMatch(problem -> problem.failedAs(CallFailed.Kind.NOT_PERMITTED))) {
            throw new CliFailure("the access policy does not allow this: " + describe(sent.get(0))
                    + "; ns takes a key with --credentials, and uses TLS with --tls-ca");
        }
        throw new CliFailure("no node answers: "
                + problems.stream().map(FirstAnswer::describe).collect(Collectors.joining("; "))
                + (sent.isEmpty() ? "" : ifExecuted));
    }

    /** Finds the members, and asks the leader before the others. */
    static <T> Answer<T> ofLeader(NsMain ns, Nodes nodes, Function<NodeConnection, CompletableFuture<T>> request)
            throws CliFailure {
        return of(ns, nodes, Survey.take(nodes, ns.addresses()).leaderFirst(), request);
    }

    private static String describe(Answer<?> answer) {
        return answer.address() + ": " + answer.problem();
    }
}
