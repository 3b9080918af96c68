package io.github.raftns.cli.command;

import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.client.api.NameServerException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Holds the reason why the node at an address has not served a request. */
public record NodeFailure(String address, CallFailed.Kind kind, String problem) {
    public static final String HOW_TO_IDENTIFY = "see the options --credentials and --tls-ca";
    private static final String SEE_STATUS = "; to see why, run: ns status";

    public static NodeFailure of(Answer<?> failed) {
        return new NodeFailure(failed.address().toString(), failed.failure().kind(), failed.problem());
    }

    /** Returns the failure of a read that no node has served. */
    public static CliFailure ofRead(List<NodeFailure> failures) {
        return new CliFailure(kindOf(failures), describe(failures));
    }

    /** Returns the failure of a change that is safe to repeat. It says whether the change may still take effect. */
    static CliFailure ofChange(List<NodeFailure> failures) {
        String uncertain = failures.stream()
                .filter(NodeFailure::mayHaveExecuted)
                .map(NodeFailure::address)
                .collect(Collectors.joining(", "));
        return uncertain.isEmpty()
                ? ofRead(failures)
                : new CliFailure(
                        FailureKind.UNCERTAIN,
                        "the request to " + uncertain + " may still take effect, and the command can be repeated: "
                                + reasons(failures));
    }

    /** Returns the failure of a call of the native client, which a command makes only after a node has answered. */
    public static CliFailure ofClient(NameServerException failure) {
        if (failure.mayHaveBeenApplied()) {
            return new CliFailure(FailureKind.UNCERTAIN, failure.getMessage() + adviceFor(failure));
        }
        return failure.attempts().stream()
                .filter(attempt -> attempt.outcome().startsWith("no permission"))
                .findFirst()
                .map(attempt -> ofRead(
                        List.of(of(new Answer<>(attempt.node(), null, CallFailed.notPermitted(attempt.outcome()))))))
                .orElseGet(() -> new CliFailure(
                        failure.reason() == NameServerException.Reason.NO_ANSWER
                                ? FailureKind.UNAVAILABLE
                                : FailureKind.FAILED,
                        failure.getMessage() + adviceFor(failure)));
    }

    private static String adviceFor(NameServerException failure) {
        return failure.reason() == NameServerException.Reason.NO_ANSWER ? SEE_STATUS : "";
    }

    /** Returns the kind of failure for a request that no node has served. */
    public static FailureKind kindOf(List<NodeFailure> failures) {
        List<NodeFailure> sent = sent(failures);
        if (sent.stream().allMatch(failure -> failure.kind() == CallFailed.Kind.NO_ANSWER)) {
            return FailureKind.UNREACHABLE;
        }
        if (sent.stream().anyMatch(failure -> failure.kind() == CallFailed.Kind.UNAVAILABLE)) {
            return FailureKind.UNAVAILABLE;
        }
        return sent.stream().anyMatch(NodeFailure::refused) ? FailureKind.DENIED : FailureKind.FAILED;
    }

    /** Says why no node has served a request. */
    public static String describe(List<NodeFailure> failures) {
        List<NodeFailure> sent = sent(failures);
        if (!sent.isEmpty() && sent.stream().allMatch(NodeFailure::refused)) {
            return sent.get(0).asRefusal();
        }
        FailureKind kind = kindOf(failures);
        return (kind == FailureKind.UNREACHABLE ? "no node answers: " : "no node can serve this: ")
                + reasons(failures)
                + (kind == FailureKind.UNAVAILABLE ? SEE_STATUS : "");
    }

    /** Gives each reason once, after the addresses that share it. */
    public static String reasons(List<NodeFailure> failures) {
        Map<String, String> addressesByProblem = new LinkedHashMap<>();
        failures.forEach(failure -> addressesByProblem.merge(
                failure.problem(), failure.address(), (earlier, next) -> earlier + ", " + next));
        return addressesByProblem.entrySet().stream()
                .map(problem -> problem.getValue() + ": " + problem.getKey())
                .collect(Collectors.joining("; "));
    }

    private boolean mayHaveExecuted() {
        return kind == CallFailed.Kind.NO_ANSWER || kind == CallFailed.Kind.BAD_ANSWER;
    }

    private static List<NodeFailure> sent(List<NodeFailure> failures) {
        return failures.stream()
                .filter(failure -> failure.kind() != CallFailed.Kind.UNREACHABLE)
                .toList();
    }

    /** Returns whether the node's access policy has refused the request. */
    public boolean refused() {
        return kind == CallFailed.Kind.NOT_PERMITTED;
    }

    public String asRefusal() {
        return address + " denies access: " + problem + "; " + HOW_TO_IDENTIFY;
    }

    @Override
    public String toString() {
        return address + ": " + problem;
    }
}
