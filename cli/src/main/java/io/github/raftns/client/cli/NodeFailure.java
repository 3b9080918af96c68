package io.github.raftns.client.cli;

import io.github.raftns.client.node.CallFailed;
import java.util.List;
import java.util.stream.Collectors;

/** Holds the reason why the node at an address has not served a request. */
record NodeFailure(String address, CallFailed.Kind kind, String problem) {
    static final String HOW_TO_IDENTIFY = "ns takes a key with --credentials, and uses TLS with --tls-ca";

    static NodeFailure of(Answer<?> failed) {
        return new NodeFailure(failed.address().toString(), failed.failure().kind(), failed.problem());
    }

    /** Returns the failure of a read that no node has served. */
    static CliFailure ofRead(List<NodeFailure> failures) {
        return ofAll(failures, "");
    }

    /** Does the same for a change that can be repeated, and says whether it may still take effect. */
    static CliFailure ofChange(List<NodeFailure> failures) {
        return ofAll(failures, "; the command may still take effect and can be repeated");
    }

    private static CliFailure ofAll(List<NodeFailure> failures, String ifExecuted) {
        String reasons = failures.stream().map(NodeFailure::toString).collect(Collectors.joining("; "));
        return new CliFailure(describe(failures, reasons + (sent(failures).isEmpty() ? "" : ifExecuted)));
    }

    /**
     * Says why no node has served a request.
     *
     * @param details left out if the access policy of every node that was reached has refused it
     */
    static String describe(List<NodeFailure> failures, String details) {
        List<NodeFailure> sent = sent(failures);
        if (!sent.isEmpty() && sent.stream().allMatch(NodeFailure::refused)) {
            return sent.get(0).asRefusal();
        }
        boolean someAnswered = sent.stream().anyMatch(failure -> failure.kind() != CallFailed.Kind.NO_ANSWER);
        return (someAnswered ? "no node can serve this: " : "no node answers: ") + details;
    }

    private static List<NodeFailure> sent(List<NodeFailure> failures) {
        return failures.stream()
                .filter(failure -> failure.kind() != CallFailed.Kind.UNREACHABLE)
                .toList();
    }

    /** Returns whether the node's access policy has refused the request. */
    boolean refused() {
        return kind == CallFailed.Kind.NOT_PERMITTED;
    }

    String asRefusal() {
        return "the access policy does not allow this: " + this + "; " + HOW_TO_IDENTIFY;
    }

    @Override
    public String toString() {
        return address + ": " + problem;
    }
}
