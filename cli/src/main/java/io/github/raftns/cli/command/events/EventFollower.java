package io.github.raftns.cli.command.events;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.NodeFailure;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.EventQuery;
import io.github.raftns.rpc.wire.NodeStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Polls one node for new events, and moves to another when it fails or loses the leader. Main thread only. */
final class EventFollower {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** A node without leader contact for longer may be partitioned from a cluster that still commits events. */
    private static final long LEADER_AGE_MAX_MILLIS = 5_000;

    private final NsContext ns;
    private final Nodes nodes;
    private final EventQuery filter;
    private final EventCursor cursor;
    private final EventPrinter printer;

    /** Every address that was given or has answered. The other members are found through them. */
    private final Set<HostPort> known = new LinkedHashSet<>();

    /** The problems that were reported since a node last answered with a leader. */
    private final Set<String> noted = new HashSet<>();

    /** Empty while a node must be chosen. */
    private Optional<HostPort> source = Optional.empty();

    /** The node whose poll failed last, or null. It may still report a good status, so other nodes are preferred. */
    private HostPort lastFailed;

    EventFollower(NsContext ns, Nodes nodes, EventQuery filter, EventCursor cursor, EventPrinter printer) {
        this.ns = ns;
        this.nodes = nodes;
        this.filter = filter;
        this.cursor = cursor;
        this.printer = printer;
    }

    /** Prints the events that come after the first answer, until the output is closed. */
    void follow(Answer<EventBatch> first, ClusterStatus clusterStatus) throws CliFailure {
        known.addAll(ns.addresses());
        known.addAll(clusterStatus.addresses());
        keepIfInContact(first);
        while (!ns.outputClosed()) {
            if (source.isEmpty()) {
                source = choose();
            }
            boolean more = source.isPresent() && poll(source.get());
            if (!more) {
                nodes.pause(POLL_INTERVAL);
            }
        }
    }

    /** Returns whether more events are waiting. */
    private boolean poll(HostPort address) {
        long after = cursor.sequence();
        Answer<EventBatch> answer = nodes.ask(address, node -> EventBatch.after(node, filter, after));
        if (!answer.given()) {
            noteOnce(address + ": " + answer.problem() + "; looking for another node");
            source = Optional.empty();
            lastFailed = address;
            return false;
        }
        keepIfInContact(answer);
        EventBatch batch = answer.value();
        if (!cursor.isInHistoryOf(batch.node())) {
            if (source.isPresent()) {
                cursor.changeHistory(batch);
            }
            return source.isPresent();
        }
        printer.print(cursor.advance(batch.page()));
        return batch.page().getMore();
    }

    private void keepIfInContact(Answer<EventBatch> answer) {
        source = hasLeader(answer.value().node()) ? Optional.of(answer.address()) : Optional.empty();
        if (source.isEmpty()) {
            noteOnce(answer.address() + " has no contact with a leader, so events may come late");
        } else if (!noted.isEmpty()) {
            ns.note("following the events at " + answer.address());
            noted.clear();
        }
    }

    /** Chooses the node to poll. It changes to another history only if that has a leader and the current has none. */
    private Optional<HostPort> choose() {
        ClusterStatus clusterStatus = ClusterStatus.take(nodes, List.copyOf(known));
        known.addAll(clusterStatus.addresses());
        Optional<HostPort> best = clusterStatus.present().stream()
                .filter(node -> hasLeader(node.status()) || cursor.isInHistoryOf(node.status()))
                .max(Comparator.comparing((ClusterStatus.Present node) -> hasLeader(node.status()))
                        .thenComparing(node -> cursor.isInHistoryOf(node.status()))
                        .thenComparing(node -> !node.address().equals(lastFailed))
                        .thenComparingLong(node -> node.status().getAppliedIndex()))
                .map(ClusterStatus.Present::address);
        if (best.isEmpty()) {
            String reason = clusterStatus.failures().stream()
                    .filter(NodeFailure::refused)
                    .findFirst()
                    .map(NodeFailure::asRefusal)
                    .orElse("no node of the cluster answers");
            noteOnce(reason + "; still trying");
        }
        return best;
    }

    private static boolean hasLeader(NodeStatus node) {
        long age = node.getLeaderAgeMillis();
        return !node.getLeaderId().isEmpty() && age >= 0 && age <= LEADER_AGE_MAX_MILLIS;
    }

    private void noteOnce(String line) {
        if (noted.add(line)) {
            ns.note(line);
        }
    }
}
