package io.github.raftns.cli.command;

import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.inspect.HiddenCallers;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.NodeMember;
import io.github.raftns.rpc.wire.NodeStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Collects the status of all nodes of the cluster: those at the given addresses, and the members that they report.
 *
 * @param present the nodes that answered, sorted by id; a node that was reached at two addresses appears once
 * @param absent the members that did not answer; if no node answered, all addresses that were asked
 * @param nonMembers the given addresses that did not answer and that no node lists as a member's. Such an address is
 *     either wrong or an alias of a member
 */
public record ClusterStatus(List<Present> present, List<Absent> absent, List<Absent> nonMembers) {
    /** Sorts ids by length first, so that node 2 comes before node 10. */
    public static final Comparator<String> BY_ID =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    /** A trouble in a node's status has this prefix if it is a configuration error; see {@code native.proto}. */
    private static final String CONFIGURATION_ERROR = "configuration error: ";

    /** Holds the status of a node that answered. */
    public record Present(HostPort address, NodeStatus status) {
        public String id() {
            return status.getNodeId();
        }

        /** Returns {@code raft.clusterId}. */
        public String clusterId() {
            return status.getConfiguredClusterId();
        }

        /** Returns the id of the node's history. */
        public String historyId() {
            return status.getClusterId();
        }

        public boolean learner() {
            return status.getRole().equals("LEARNER");
        }

        /** Returns whether the node is a voter according to its own status. */
        public boolean voter() {
            return !learner()
                    && status.getMembersList().stream()
                            .noneMatch(member -> member.getNodeId().equals(id()) && member.getNonVoter());
        }

        /** Returns the node's name for messages. */
        public String name() {
            return "node " + id() + " (" + address + ")";
        }
    }

    /**
     * Describes a node that did not answer.
     *
     * @param id empty if no other node lists a member at this address
     */
    public record Absent(String id, NodeFailure failure) {
        public String address() {
            return failure.address();
        }

        public boolean isAmong(List<HostPort> addresses) {
            return addresses.stream().map(HostPort::toString).anyMatch(address()::equals);
        }

        public String problem() {
            return failure.problem();
        }

        public String name() {
            return id.isEmpty() ? "the node at " + address() : "node " + id + " (" + address() + ")";
        }
    }

    public static ClusterStatus take(Nodes nodes, List<HostPort> addresses) {
        return take(addresses, asked -> nodes.askAll(asked, NodeConnection::status));
    }

    /** Also asks the leader for the problems of failover groups. */
    public static ClusterStatus takeWithGroups(Nodes nodes, List<HostPort> addresses) {
        return take(addresses, asked -> nodes.askAll(asked, NodeConnection::statusWithGroups));
    }

    private static ClusterStatus take(
            List<HostPort> addresses, Function<List<HostPort>, List<Answer<NodeStatus>>> ask) {
        Map<String, Present> present = new LinkedHashMap<>();
        Map<String, NodeFailure> problems = new LinkedHashMap<>();
        collect(ask.apply(addresses), present, problems);

        List<HostPort> further = new ArrayList<>();
        for (String address : missing(present).keySet()) {
            if (!problems.containsKey(address)) {
                try {
                    further.add(HostPort.parse(address));
                } catch (IllegalArgumentException notAnAddress) {
                    problems.put(
                            address, new NodeFailure(address, CallFailed.Kind.UNREACHABLE, notAnAddress.getMessage()));
                }
            }
        }
        collect(ask.apply(further), present, problems);

        List<Present> answered = new ArrayList<>(present.values());
        answered.sort(Comparator.comparing(Present::id, BY_ID)
                .thenComparing(node -> node.address().toString()));
        Map<String, String> missing = missing(present);
        List<Absent> absent = new ArrayList<>();
        List<Absent> nonMembers = new ArrayList<>();
        problems.forEach((address, problem) -> {
            Absent silent = new Absent(missing.getOrDefault(address, ""), problem);
            (missing.containsKey(address) || present.isEmpty() ? absent : nonMembers).add(silent);
        });
        absent.sort(Comparator.comparing(Absent::id, BY_ID).thenComparing(Absent::address));
        return new ClusterStatus(List.copyOf(answered), List.copyOf(absent), List.copyOf(nonMembers));
    }

    /** Returns the ids, by address, of the members that others list but that did not answer. */
    private static Map<String, String> missing(Map<String, Present> present) {
        Map<String, String> missing = new LinkedHashMap<>();
        for (Present node : present.values()) {
            for (NodeMember member : node.status().getMembersList()) {
                if (!present.containsKey(key(node.status().getClusterId(), member.getNodeId()))) {
                    missing.put(member.getRemotingAddress(), member.getNodeId());
                }
            }
        }
        return missing;
    }

    /** Returns the leader. If two nodes claim to lead, it returns the one with the higher term. */
    public Optional<Present> leader() {
        return present.stream()
                .filter(node -> node.status().getRole().equals("LEADER"))
                .max(Comparator.comparingLong(node -> node.status().getTerm()));
    }

    public List<HostPort> addresses() {
        return present.stream().map(Present::address).toList();
    }

    public List<NodeFailure> failures() {
        return absent.stream().map(Absent::failure).toList();
    }

    /** @throws CliFailure when no node has answered, with every reason */
    public void requireAnswer() throws CliFailure {
        if (present.isEmpty()) {
            throw NodeFailure.ofRead(failures());
        }
    }

    /**
     * Returns the addresses of the nodes that answered, with the leader's first.
     *
     * @throws CliFailure when none did, with every reason
     */
    public List<HostPort> leaderFirst() throws CliFailure {
        requireAnswer();
        return Stream.concat(leader().stream(), present.stream())
                .map(Present::address)
                .distinct()
                .toList();
    }

    /** Returns one line for each problem of the cluster or of a node. */
    public List<String> findings() {
        List<String> findings = new ArrayList<>();
        int all = present.size() + absent.size();
        long refusing = failures().stream().filter(NodeFailure::refused).count();
        if (absent.size() > refusing) {
            findings.add((absent.size() - refusing) + " of " + all + " nodes cannot be reached");
        }
        if (refusing > 0) {
            findings.add(refusing + " of " + all + " nodes refuse this caller; " + NodeFailure.HOW_TO_IDENTIFY);
        }
        mixedClusters().ifPresent(findings::add);
        if (!present.isEmpty() && leader().isEmpty()) {
            findings.add(absent.stream()
                    .filter(node -> present.stream()
                            .anyMatch(other -> other.status().getLeaderId().equals(node.id())))
                    .findFirst()
                    .map(leader -> "the leader, " + leader.name() + ", does not answer this command")
                    .orElseGet(this::whyNoLeader));
        }
        for (Present node : present) {
            node.status().getTroublesList().forEach(trouble -> findings.add("node " + node.id() + ": " + trouble));
        }
        return findings;
    }

    private String whyNoLeader() {
        NodeStatus newest = present.stream()
                .map(Present::status)
                .max(Comparator.comparingLong(NodeStatus::getAppliedIndex))
                .orElseThrow();
        List<String> voters = newest.getMembersList().stream()
                .filter(member -> !member.getNonVoter())
                .map(NodeMember::getNodeId)
                .toList();
        long missing = absent.stream()
                .filter(node -> !node.failure().refused() && voters.contains(node.id()))
                .count();
        int quorum = voters.size() / 2 + 1;
        return missing > 0 && voters.size() - missing < quorum
                ? "no node leads; a quorum needs " + quorum + " of the " + voters.size()
                        + " voters, and this command reaches " + (voters.size() - missing)
                        + "; start the missing nodes, or if their data is lost for good, see docs/operations/recovery.md"
                : "no node leads; if that lasts, check that the nodes reach each other's Raft ports,"
                        + " and run: ns member list";
    }

    /**
     * Returns a problem if nodes accept Raft peers without the cluster key, as they do until an upgrade is finalized.
     */
    public Optional<String> openRaftPorts() {
        List<String> open = present.stream()
                .filter(node -> acceptsPlainPeers(node.status()))
                .map(Present::id)
                .toList();
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of("any host can join this cluster, because the Raft ports of the nodes " + open
                        + " accept plain connections; when all nodes are upgraded, run: ns upgrade finalize");
    }

    public static boolean acceptsPlainPeers(NodeStatus status) {
        return status.getRaftTlsMode().equals("permissive");
    }

    /** Returns whether a node has warnings that it shows only to an admin or an operator. */
    public boolean hidesWarnings() {
        return present.stream().anyMatch(node -> node.status().getWarningsList().contains(HiddenCallers.WARNING));
    }

    /** Returns whether a node reports a configuration error, or the nodes are not one cluster. */
    public boolean isMisconfigured() {
        return mixedClusters().isPresent()
                || present.stream()
                        .flatMap(node -> node.status().getTroublesList().stream())
                        .anyMatch(trouble -> trouble.startsWith(CONFIGURATION_ERROR));
    }

    /** Returns one line for each warning of a node. A warning needs attention, but the node is healthy. */
    public List<String> warnings() {
        return present.stream()
                .flatMap(node -> node.status().getWarningsList().stream()
                        .map(warning -> "warning: node " + node.id() + ": " + warning))
                .toList();
    }

    /** Returns a warning if the nodes' access policies differ, since a caller can choose the most lenient one. */
    public Optional<String> mixedPoliciesNote() {
        return present.stream()
                                .map(node -> node.status().getAccessPolicyDigest())
                                .distinct()
                                .count()
                        > 1
                ? Optional.of("warning: the nodes have different access policies; give all the same file")
                : Optional.empty();
    }

    /** Returns a warning if the leader has fenced brokers. */
    public Optional<String> fencedBrokersNote() {
        return leader().map(Present::status)
                .filter(status -> status.getFencedBrokers() > 0)
                .map(status -> "warning: " + status.getFencedBrokers() + " of " + status.getBrokers()
                        + " brokers fenced; to see which, run: ns brokers");
    }

    /** Returns one line for each of the {@link #nonMembers}. */
    public List<String> nonMemberNotes() {
        return nonMembers.stream()
                .map(address -> address.address() + " is not counted, because no node lists it as a member: "
                        + address.problem())
                .toList();
    }

    /** Returns an error message if the nodes that answered belong to different clusters or histories. */
    public Optional<String> mixedClusters() {
        Set<String> clusters = new TreeSet<>();
        Map<String, List<String>> nodesByHistory = new LinkedHashMap<>();
        for (Present node : present) {
            clusters.add(node.clusterId());
            nodesByHistory
                    .computeIfAbsent(node.historyId(), history -> new ArrayList<>())
                    .add(node.id());
        }
        if (clusters.size() > 1) {
            return Optional.of("the nodes belong to different clusters: " + String.join(", ", clusters));
        }
        if (nodesByHistory.size() <= 1) {
            return Optional.empty();
        }
        List<String> histories = new ArrayList<>();
        nodesByHistory.forEach((history, ids) ->
                histories.add(history + (ids.size() == 1 ? " on node " : " on nodes ") + String.join(", ", ids)));
        return Optional.of("the nodes belong to different histories and do not share their state: "
                + String.join("; ", histories) + "; their logs say why");
    }

    private static void collect(
            List<Answer<NodeStatus>> answers, Map<String, Present> present, Map<String, NodeFailure> problems) {
        for (Answer<NodeStatus> answer : answers) {
            if (answer.given()) {
                NodeStatus status = answer.value();
                present.putIfAbsent(
                        key(status.getClusterId(), status.getNodeId()), new Present(answer.address(), status));
            } else {
                problems.put(answer.address().toString(), NodeFailure.of(answer));
            }
        }
    }

    private static String key(String clusterId, String nodeId) {
        return clusterId + '/' + nodeId;
    }
}
