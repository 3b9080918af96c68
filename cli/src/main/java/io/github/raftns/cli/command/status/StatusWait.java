package io.github.raftns.cli.command.status;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.HttpFallback;
import io.github.raftns.cli.command.NodeFailure;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.rpc.client.WebClient;
import io.github.raftns.rpc.codec.JsonRecords;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Polls the nodes until a condition holds or the time is up, for {@code ns status}. Main thread only. */
public final class StatusWait {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** Names what is waited for. */
    public enum Condition {
        /** Nothing is wrong, and every member has caught up with the leader. */
        HEALTHY,
        /** Each given node says on its HTTP port that it is ready, which needs neither a leader nor a key. */
        READY,
        /** The given nodes are ready and give their status, and some member leads. */
        LEADER
    }

    /**
     * Holds the last status of the nodes.
     *
     * @param unmet says in one line why the condition does not hold
     */
    record Result(ClusterStatus clusterStatus, Optional<String> unmet) {}

    private final NsContext ns;
    private final Nodes nodes;
    private final Duration limit;
    private final long deadlineNanos;

    /** The lowest applied index that a leader has reported. In a busy cluster, followers may never reach its latest. */
    private long indexToReach = Long.MAX_VALUE;

    private String lookupProblem = "";

    StatusWait(NsContext ns, Nodes nodes, Duration limit) {
        this.ns = ns;
        this.nodes = nodes;
        this.limit = limit;
        deadlineNanos = nodes.nanoTime() + limit.toNanos();
    }

    Result untilHealthy(boolean nodesOnly) throws CliFailure {
        while (true) {
            ClusterStatus clusterStatus = clusterStatus();
            if (clusterStatus.present().isEmpty()
                    && clusterStatus.failures().stream().allMatch(NodeFailure::refused)) {
                return new Result(
                        clusterStatus, Optional.of("waiting does not help while every node refuses this caller"));
            }
            List<String> problems = new ArrayList<>(clusterStatus.findings());
            clusterStatus.leader().map(ClusterStatus.Present::status).ifPresent(leader -> {
                problems.addAll(nodesBehind(clusterStatus, leader));
                problems.addAll(nodesOnly ? List.of() : leader.getGroupProblemsList());
            });
            problems.addAll(
                    nodesOnly
                            ? List.of()
                            : clusterStatus.openRaftPorts().stream().toList());
            Optional<String> unmet = problems.stream().findFirst().map(why -> unmet("the cluster is not healthy", why));
            if (unmet.isEmpty() || !nextPoll()) {
                return new Result(clusterStatus, unmet);
            }
        }
    }

    Result untilReady(HttpFallback http) throws CliFailure {
        Optional<String> unmet = firstNotReady(http);
        while (unmet.isPresent() && nextPoll()) {
            unmet = firstNotReady(http);
        }
        return new Result(clusterStatus(), unmet);
    }

    Result untilLeader(HttpFallback http) throws CliFailure {
        while (true) {
            Result ready = untilReady(http);
            if (ready.unmet().isPresent()) {
                return ready;
            }
            ClusterStatus clusterStatus = ready.clusterStatus();
            List<HostPort> given = ns.addresses();
            boolean allAnswer = Stream.concat(clusterStatus.absent().stream(), clusterStatus.nonMembers().stream())
                    .noneMatch(node -> node.isAmong(given));
            // A node may have been ready without a leader, and now be catching up with one.
            Optional<String> unmet = allAnswer && clusterStatus.leader().isPresent()
                    ? firstNotReady(http)
                    : Optional.of(unmet(
                            "the cluster is not ready",
                            Stream.concat(clusterStatus.findings().stream(), clusterStatus.nonMemberNotes().stream())
                                    .collect(Collectors.joining("; "))));
            if (unmet.isEmpty() || !nextPoll()) {
                return new Result(clusterStatus, unmet);
            }
        }
    }

    private List<String> nodesBehind(ClusterStatus clusterStatus, NodeStatus leader) {
        indexToReach = Math.min(indexToReach, leader.getAppliedIndex());
        return clusterStatus.present().stream()
                .filter(node -> !node.status().getLeaderId().equals(leader.getNodeId())
                        || node.status().getAppliedIndex() < indexToReach)
                .map(node -> node.name() + " has not caught up with leader " + leader.getNodeId())
                .toList();
    }

    private Optional<String> firstNotReady(HttpFallback http) throws CliFailure {
        for (HostPort address : http.ofEveryNode(ns.addresses())) {
            Optional<String> why = whyNotReady(address);
            if (why.isPresent()) {
                return Optional.of(unmet(address + " is not ready", why.get()));
            }
        }
        return Optional.empty();
    }

    private record Readiness(String why) {}

    private Optional<String> whyNotReady(HostPort address) {
        try {
            WebClient.Reply reply = nodes.http().readiness(address);
            if (reply.isOk()) {
                return Optional.empty();
            }
            String why = JsonRecords.read(reply.body(), Readiness.class).why();
            return Optional.of(why == null ? "/readyz answers " + reply.status() : why);
        } catch (CallFailed failed) {
            return Optional.of("its HTTP port does not answer: " + failed.getMessage());
        } catch (IOException notJson) {
            return Optional.of("this is not the HTTP port of a raftns node; name that with --http");
        }
    }

    private ClusterStatus clusterStatus() throws CliFailure {
        return ClusterStatus.takeWithGroups(nodes, ns.addresses());
    }

    /** Waits until the DNS name or URL lists a node. It may list none until the first node has started. */
    void awaitAddresses() throws CliFailure {
        while (true) {
            try {
                ns.lookUpAgain();
                return;
            } catch (CliFailure noneFound) {
                if (ns.discoveryAddress().isEmpty() || !pauseIfTimeLeft()) {
                    throw noneFound;
                }
            }
        }
    }

    /** Prepares the next poll, and returns whether there is time for one. */
    private boolean nextPoll() {
        if (!pauseIfTimeLeft()) {
            return false;
        }
        try {
            ns.lookUpAgain();
            lookupProblem = "";
        } catch (CliFailure failed) {
            lookupProblem = "; the last known addresses were used, because " + failed.getMessage();
        }
        return true;
    }

    private boolean pauseIfTimeLeft() {
        boolean timeLeft = nodes.nanoTime() - deadlineNanos < 0;
        if (timeLeft) {
            nodes.pause(POLL_INTERVAL);
        }
        return timeLeft;
    }

    private String unmet(String what, String why) {
        String time = limit.toMillisPart() == 0 ? limit.toSeconds() + " s" : limit.toMillis() + " ms";
        return what + (limit.isZero() ? "" : " after " + time) + ": " + why + lookupProblem;
    }
}
