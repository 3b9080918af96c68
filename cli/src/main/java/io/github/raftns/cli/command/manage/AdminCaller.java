package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.AdminTokens;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.NodeFailure;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.SecurityOptions;
import io.github.raftns.cli.command.Timeouts;
import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.ClusterSummary;
import io.github.raftns.rpc.wire.ListMembers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sends an administration command to the first node that accepts it, and repeats it until the reply is final or the
 * deadline has passed. Every command may be repeated, also on another node. All calls of one caller share the deadline.
 * Main thread only.
 */
final class AdminCaller implements AutoCloseable {
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(200);

    /** Lets a command control how its request is retried. */
    interface Repetition {
        /** Returns the request to send after a PENDING or UNAVAILABLE reply. */
        default AdminRequest next(AdminRequest sent, AdminReply reply) {
            return sent;
        }

        /** Looks for the outcome by other means, when the command may have taken effect and no node accepts it. */
        default Optional<AdminReply> outcomeWithoutReply() {
            return Optional.empty();
        }
    }

    /**
     * Holds the final reply to a command.
     *
     * @param node the address that answered
     * @param repeated whether an earlier attempt may have taken effect
     */
    record Outcome(AdminReply reply, HostPort node, boolean repeated) {
        /** Returns the reply if the command is done, and fails with the node's message otherwise. */
        AdminReply done() throws CliFailure {
            if (reply.getResult() != AdminResult.DONE) {
                throw new CliFailure(
                        FailureKind.PROBLEM,
                        reply.getMessage().isEmpty() ? node + " answers " + reply.getResult() : reply.getMessage());
            }
            return reply;
        }
    }

    private interface Transport {
        AdminReply send(HostPort address, AdminRequest request) throws CallFailed;
    }

    private final NsContext ns;
    private final List<HostPort> remotingAddresses;
    private final List<HostPort> httpAddresses;
    private final Optional<AdminToken> givenToken;
    private final boolean hasToken;
    private final SecurityOptions.Loaded security;
    private final Duration wait;
    private final Nodes nodes;
    private final long deadlineNanos;
    /** The addresses of the nodes that run 0.7.0, which need the token itself. */
    private final Set<HostPort> withoutSignatures = new HashSet<>();

    private final Set<String> printed = new HashSet<>();

    /** Whether any node has accepted a request, or may have. Until then, a round without a reply ends the command. */
    private boolean reached;

    AdminCaller(NsContext ns, List<HostPort> remotingAddresses, List<HostPort> httpAddresses, Duration wait)
            throws CliFailure {
        this.ns = ns;
        this.remotingAddresses = new ArrayList<>(remotingAddresses);
        this.httpAddresses = new ArrayList<>(httpAddresses);
        givenToken = ns.givenToken();
        this.wait = wait;
        security = ns.security();
        nodes = ns.connect();
        hasToken = ns.signWithToken(nodes, httpAddresses);
        deadlineNanos = nodes.nanoTime() + wait.toNanos();
    }

    /** Asks for the members, as the leader knows them if there is one. */
    ClusterSummary members() throws CliFailure {
        return call(AdminRequest.newBuilder()
                        .setListMembers(ListMembers.getDefaultInstance())
                        .build())
                .done()
                .getCluster();
    }

    Outcome call(AdminRequest request) throws CliFailure {
        return call(request, new Repetition() {});
    }

    /** Returns the first reply that is not PENDING, UNAVAILABLE or NOT_AUTHORIZED. */
    Outcome call(AdminRequest first, Repetition repetition) throws CliFailure {
        AdminRequest request = first;
        boolean repeated = false;
        while (true) {
            Round round = round(request);
            repeated |= round.lost;
            String state;
            if (round.reply != null) {
                reached = true;
                AdminResult result = round.reply.getResult();
                if (result != AdminResult.PENDING && result != AdminResult.UNAVAILABLE) {
                    return new Outcome(round.reply, round.node, repeated);
                }
                if (result == AdminResult.UNAVAILABLE) {
                    askLast(round.node);
                }
                repeated = true;
                request = repetition.next(request, round.reply);
                state = round.reply.getMessage();
                noteOnce(state);
            } else {
                boolean firstRound = !reached;
                reached |= round.lost;
                Optional<AdminReply> found = repeated ? repetition.outcomeWithoutReply() : Optional.empty();
                if (found.isPresent()) {
                    return new Outcome(found.get(), remotingAddresses.get(0), true);
                }
                state = round.failure();
                if (!reached || round.unauthorized == round.failures.size()) {
                    throw new CliFailure(kindOf(round, request, repeated), state + (repeated ? advice(request) : ""));
                }
                if (firstRound && !closesPorts(request)) {
                    ns.note(state + "; still trying"); // Otherwise a wrong port shows only at the deadline.
                }
            }
            pause(kindOf(round, request, repeated), state + (repeated ? advice(request) : ""));
        }
    }

    /** Sends one request to one remoting port, without repeating it. */
    AdminReply callOnce(HostPort address, AdminRequest request) throws CallFailed {
        return sendTo(address, request, this::overRemoting);
    }

    /**
     * Sends a request, which is signed. A node of 0.7.0 refuses that, and then gets the token that it may have made.
     */
    private AdminReply sendTo(HostPort address, AdminRequest request, Transport transport) throws CallFailed {
        if (withoutSignatures.contains(address)) {
            return transport.send(
                    address,
                    request.toBuilder()
                            .setToken(givenToken.orElseThrow().secret())
                            .build());
        }
        AdminReply reply = transport.send(address, request);
        if (reply.getResult() == AdminResult.NOT_AUTHORIZED
                && !reply.getChecksSignature()
                && givenToken.filter(AdminToken::isFromFormerRelease).isPresent()) {
            withoutSignatures.add(address);
            return sendTo(address, request, transport);
        }
        return reply;
    }

    private AdminReply overRemoting(HostPort address, AdminRequest request) throws CallFailed {
        if (!request.hasBeginBackup()) {
            return nodes.call(address, node -> node.administer(request, ns.timeout()));
        }
        // A backup may take all the remaining time, so a status request first checks that the node does not hang.
        try {
            nodes.call(address, NodeConnection::status);
        } catch (CallFailed failed) {
            // A policy may refuse the status and yet allow the backup.
            if (failed.kind() == CallFailed.Kind.UNREACHABLE || failed.kind() == CallFailed.Kind.NO_ANSWER) {
                throw failed;
            }
        }
        Duration within = Collections.max(List.of(ns.timeout(), Duration.ofNanos(deadlineNanos - nodes.nanoTime())));
        return nodes.call(address, node -> node.administer(request, within));
    }

    /** Makes the next call try the other nodes before this one. */
    void askLast(HostPort address) {
        for (List<HostPort> addresses : List.of(remotingAddresses, httpAddresses)) {
            if (addresses.remove(address)) {
                addresses.add(address);
            }
        }
    }

    /** Waits before the next attempt, or fails with the given state if the deadline has passed. */
    void pause(String state) throws CliFailure {
        pause(FailureKind.UNAVAILABLE, state);
    }

    private void pause(FailureKind kind, String state) throws CliFailure {
        if (nodes.nanoTime() - deadlineNanos >= 0) {
            throw new CliFailure(kind, "not finished within " + Timeouts.text(wait) + " (--wait): " + state);
        }
        nodes.pause(BETWEEN_ATTEMPTS);
    }

    /** Prints a line of progress to standard error, unless it was printed before. */
    void noteOnce(String line) {
        if (!line.isEmpty() && printed.add(line)) {
            ns.note(line);
        }
    }

    /** Returns the connections, for other requests than cluster commands. */
    Nodes nodes() {
        return nodes;
    }

    @Override
    public void close() {
        nodes.close();
    }

    private Round round(AdminRequest request) {
        Round round = new Round();
        round.tryEach(remotingAddresses, request, this::overRemoting);
        if (!round.connected) {
            round.tryEach(httpAddresses, request, nodes.http()::administer);
        }
        return round;
    }

    /** Returns whether a node may close its connections because it executes this command. */
    private static boolean closesPorts(AdminRequest request) {
        return request.hasRemoveMember() || !request.getRecover().getConfirm().isEmpty();
    }

    private static FailureKind kindOf(Round last, AdminRequest request, boolean repeated) {
        if (repeated && !readsOnly(request)) {
            return FailureKind.UNCERTAIN;
        }
        return last.reply == null ? NodeFailure.kindOf(last.failures) : FailureKind.UNAVAILABLE;
    }

    private static boolean readsOnly(AdminRequest request) {
        return request.hasListMembers()
                || request.hasBeginBackup()
                || (request.hasRecover() && request.getRecover().getConfirm().isEmpty());
    }

    private static String advice(AdminRequest request) {
        return readsOnly(request)
                ? "; the command can be repeated"
                : "; the command may still take effect and can be repeated";
    }

    /** Tries each address once, until a node accepts the request. */
    private final class Round {
        private final List<NodeFailure> failures = new ArrayList<>();
        private int unauthorized;
        private boolean checksSignature;
        private boolean connected;
        private boolean lost;

        /** Both are null while no node has accepted the request. */
        private AdminReply reply;

        private HostPort node;

        void tryEach(List<HostPort> addresses, AdminRequest request, Transport transport) {
            for (HostPort address : List.copyOf(addresses)) {
                try {
                    AdminReply answer = sendTo(address, request, transport);
                    connected = true;
                    if (answer.getResult() != AdminResult.NOT_AUTHORIZED) {
                        reply = answer;
                        node = address;
                        return;
                    }
                    unauthorized++;
                    checksSignature |= answer.getChecksSignature();
                    String problem = whyUnauthorized(answer);
                    failures.add(new NodeFailure(address.toString(), CallFailed.Kind.NOT_PERMITTED, problem));
                } catch (CallFailed failed) {
                    connected |= failed.kind() != CallFailed.Kind.UNREACHABLE;
                    lost |= failed.kind() == CallFailed.Kind.NO_ANSWER;
                    failures.add(new NodeFailure(address.toString(), failed.kind(), failed.getMessage()));
                }
                askLast(address);
            }
        }

        String failure() {
            if (unauthorized == 0) {
                return NodeFailure.describe(failures);
            }
            return NodeFailure.reasons(failures)
                    + (hasToken || !checksSignature
                            ? "; give --token-file with the admin-token of one of these nodes, or an admin's --credentials"
                            : "; " + AdminTokens.HOW_TO_GET + ", or an admin's --credentials");
        }

        /**
         * Returns what is wrong with the caller's key or token. The refusal's first part only repeats this command's
         * advice.
         */
        private String whyUnauthorized(AdminReply refusal) {
            String[] parts = refusal.getMessage().split("; ", 2);
            return (security.identifies() || hasToken) && parts.length == 2 ? parts[1] : "not authorized";
        }
    }
}
