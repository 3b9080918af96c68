package io.github.raftns.cli.command.status;

import io.github.raftns.cli.command.Ages;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.ControllerPorts;
import io.github.raftns.cli.command.Converters;
import io.github.raftns.cli.command.HttpFallback;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.LossReport;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.OuterPorts;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.command.Timeouts;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.rpc.wire.Losses;
import io.github.raftns.rpc.wire.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns status}, which shows the status of every node. */
@Command(
        name = "status",
        description = {
            "Shows the health of the nodes, brokers and topics in one line, and then each node's role, term, applied"
                    + " index, state digest and version.",
            "Exits with 1 when a node cannot be reached or refuses the caller, there is no leader, the nodes belong to"
                    + " different histories, a node reports a problem, an upgrade has left the Raft port open,"
                    + " or a failover group is held or has no master."
                    + " A warning does not change the exit code."
        },
        footer = {"  ns status", "  ns status -n ns-1:9876 --json", "  ns status --nodes-only --wait 120s"})
public final class StatusCommand implements Callable<Integer> {
    /** This is enough to compare digests by eye. {@code ns verify} and {@code --json} show all 32 digits. */
    private static final int DIGEST_DIGITS_SHOWN = 16;

    private static final int EXIT_MISCONFIGURED = 3;

    @ParentCommand
    private NsContext ns;

    @Option(
            names = "--nodes-only",
            description =
                    "Failover groups and an unfinalized upgrade do not change the exit code. Use it to pace a rolling restart.")
    private boolean nodesOnly;

    @Option(
            names = "--wait",
            paramLabel = "time",
            arity = "0..1",
            fallbackValue = "60s",
            converter = WaitTime.class,
            description = "Wait this long for the condition of --until. Without a time: ${FALLBACK-VALUE}")
    private Optional<Duration> wait = Optional.empty();

    @Option(
            names = "--until",
            paramLabel = "condition",
            description = {
                "healthy (default): nothing is wrong, and every member has caught up with the leader.",
                "ready: /readyz of each given node answers 200.",
                "leader: they also give their status, and there is a leader.",
                "Once ready or leader holds, the exit code is 0, or 3 for a configuration error or mixed clusters."
            })
    private Optional<StatusWait.Condition> until = Optional.empty();

    @Mixin
    private HttpFallback http;

    /** Parses the time of {@code --wait}. It has no upper limit, because loading a large state can take any time. */
    public static final class WaitTime implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return Converters.converted(text, Timeouts::parseAny);
        }
    }

    StatusCommand() {}

    @Override
    public Integer call() throws CliFailure {
        StatusWait.Condition condition = until.orElse(StatusWait.Condition.HEALTHY);
        try (Nodes nodes = ns.connect()) {
            if (wait.isEmpty() && until.isEmpty()) {
                return report(nodes, ClusterStatus.takeWithGroups(nodes, ns.addresses())) ? 0 : 1;
            }
            StatusWait waiting = new StatusWait(ns, nodes, wait.orElse(Duration.ZERO));
            waiting.awaitAddresses();
            StatusWait.Result result = switch (condition) {
                case HEALTHY -> waiting.untilHealthy(nodesOnly);
                case READY -> waiting.untilReady(http);
                case LEADER -> waiting.untilLeader(http);
            };
            report(nodes, result.clusterStatus());
            return exitCode(result);
        }
    }

    private int exitCode(StatusWait.Result result) throws CliFailure {
        if (result.unmet().isPresent()) {
            throw new CliFailure(result.unmet().get());
        }
        for (ClusterStatus.Absent node : result.clusterStatus().absent()) {
            if (!node.isAmong(ns.addresses())) {
                ns.note(node.name() + " is a member, but not one of the nodes that were waited for");
            }
        }
        return result.clusterStatus().isMisconfigured() ? EXIT_MISCONFIGURED : 0;
    }

    /** Prints the status, and returns whether nothing is wrong. */
    private boolean report(Nodes nodes, ClusterStatus first) throws CliFailure {
        // The token is looked for only now, because a local node that hangs would delay every status.
        ClusterStatus clusterStatus = first.hidesWarnings() && ns.signWithTokenIfPossible(nodes)
                ? ClusterStatus.takeWithGroups(nodes, ns.addresses())
                : first;
        Optional<Losses> knownLosses = LossReport.read(ns, nodes, clusterStatus);
        Losses losses = knownLosses.orElse(Losses.getDefaultInstance());
        ControllerPorts ports = new ControllerPorts(clusterStatus);
        if (ns.json()) {
            Json.print(
                    ns.out(),
                    Stream.concat(
                                    clusterStatus.present().stream()
                                            .map(node -> new PresentJson(node, node.status(), losses)),
                                    clusterStatus.absent().stream().map(AbsentJson::new))
                            .toList());
        } else {
            ns.print(HealthLine.of(clusterStatus, knownLosses));
            print(clusterStatus, ports.isOnAnywhere());
        }
        clusterStatus.findings().forEach(ns::note);
        clusterStatus.openRaftPorts().ifPresent(problem -> ns.note(nodesOnly ? "warning: " + problem : problem));
        NodeStatus leader =
                clusterStatus.leader().map(ClusterStatus.Present::status).orElse(NodeStatus.getDefaultInstance());
        leader.getGroupProblemsList().forEach(problem -> ns.note(nodesOnly ? "warning: " + problem : problem));
        clusterStatus.warnings().forEach(ns::note);
        leader.getGroupWarningsList().forEach(warning -> ns.note("warning: " + warning));
        if (ports.isOnAnywhere() || leader.getGroupProblemsCount() > 0) {
            ports.warning().ifPresent(warning -> ns.note("warning: " + warning));
        }
        leader.getAddressWarningsList().forEach(warning -> ns.note("warning: " + warning));
        LossReport.warnOfNameConflicts(ns, clusterStatus);
        clusterStatus.mixedPoliciesNote().ifPresent(ns::note);
        clusterStatus.fencedBrokersNote().ifPresent(ns::note);
        LossReport.warnOfBrokers(ns, losses);
        LossReport.warnOfTopics(ns, losses);
        clusterStatus.nonMemberNotes().forEach(ns::note);
        return clusterStatus.findings().isEmpty()
                && (nodesOnly
                        || (leader.getGroupProblemsCount() == 0
                                && clusterStatus.openRaftPorts().isEmpty()));
    }

    private void print(ClusterStatus clusterStatus, boolean failover) {
        List<String> headers = new ArrayList<>(List.of(
                "NODE", "ADDRESS", "PROCESS", "ROLE", "TERM", "LEADER", "APPLIED", "DIGEST", "CONTACT", "BROKERS",
                "TOPICS", "VERSION"));
        boolean secured = clusterStatus.present().stream()
                .map(ClusterStatus.Present::status)
                .anyMatch(status -> !status.getAccessMode().isEmpty() || ClusterStatus.acceptsPlainPeers(status));
        if (secured) {
            headers.addAll(List.of("ACCESS", "POLICY", "RAFT-TLS"));
        }
        if (failover) {
            headers.add("CONTROLLER");
        }
        boolean outer = OuterPorts.isOnAnywhere(clusterStatus);
        if (outer) {
            headers.add("OUTER");
        }
        boolean someAbsent = !clusterStatus.absent().isEmpty();
        if (someAbsent) {
            headers.add("PROBLEM");
        }
        Table table = new Table(headers);
        for (ClusterStatus.Present node : clusterStatus.present()) {
            NodeStatus status = node.status();
            String digest = status.getDigest();
            List<Object> row = new ArrayList<>(List.of(
                    node.id(),
                    node.address(),
                    status.getProcessId(),
                    node.learner() ? "REPLICA" : status.getRole(),
                    status.getTerm(),
                    status.getLeaderId(),
                    status.getAppliedIndex(),
                    digest.substring(0, Math.min(DIGEST_DIGITS_SHOWN, digest.length())),
                    Ages.text(status.getLeaderAgeMillis()),
                    status.getBrokers(),
                    status.getTopics(),
                    status.getVersion()));
            if (secured) {
                row.addAll(List.of(accessMode(status), status.getAccessPolicyDigest(), raftTlsMode(status)));
            }
            if (failover) {
                row.add(ControllerPorts.text(status));
            }
            if (outer) {
                row.add(status.getOuterPort() == 0 ? "off" : status.getOuterPort());
            }
            if (someAbsent) {
                row.add("");
            }
            table.row(row);
        }
        for (ClusterStatus.Absent node : clusterStatus.absent()) {
            List<Object> row = new ArrayList<>(
                    List.of(node.id(), node.address(), "", node.failure().refused() ? "REFUSED" : "UNREACHABLE"));
            row.addAll(Collections.nCopies(headers.size() - row.size() - 1, ""));
            row.add(node.problem());
            table.row(row);
        }
        table.printTo(ns.out());
    }

    private static String accessMode(NodeStatus status) {
        return status.getAccessMode().isEmpty() ? "off" : status.getAccessMode();
    }

    private static String raftTlsMode(NodeStatus status) {
        return status.getRaftTlsMode().isEmpty() ? "disabled" : status.getRaftTlsMode();
    }

    private record PresentJson(
            String node,
            String address,
            boolean reachable,
            String clusterId,
            String historyId,
            long processId,
            String version,
            String role,
            long term,
            String leader,
            long appliedIndex,
            String digest,
            long leaderAgeMillis,
            int brokers,
            int topics,
            boolean voter,
            List<String> troubles,
            List<String> warnings,
            int fencedBrokers,
            String accessMode,
            String accessPolicyDigest,
            String raftTlsMode,
            int controllerPort,
            List<String> groupProblems,
            List<String> groupWarnings,
            int outerPort,
            List<String> addressWarnings,
            List<Finding> nameConflicts,
            Losses losses) {
        PresentJson(ClusterStatus.Present node, NodeStatus status, Losses losses) {
            this(
                    node.id(),
                    node.address().toString(),
                    true,
                    node.clusterId(),
                    node.historyId(),
                    status.getProcessId(),
                    status.getVersion(),
                    status.getRole(),
                    status.getTerm(),
                    Json.orNull(status.getLeaderId()),
                    status.getAppliedIndex(),
                    status.getDigest(),
                    status.getLeaderAgeMillis(),
                    status.getBrokers(),
                    status.getTopics(),
                    node.voter(),
                    status.getTroublesList(),
                    status.getWarningsList(),
                    status.getFencedBrokers(),
                    StatusCommand.accessMode(status),
                    Json.orNull(status.getAccessPolicyDigest()),
                    StatusCommand.raftTlsMode(status),
                    status.getControllerPort(),
                    status.getGroupProblemsList(),
                    status.getGroupWarningsList(),
                    status.getOuterPort(),
                    status.getAddressWarningsList(),
                    status.getNameConflictsList(),
                    losses);
        }
    }

    private record AbsentJson(String node, String address, boolean reachable, boolean refused, String problem) {
        AbsentJson(ClusterStatus.Absent node) {
            this(Json.orNull(node.id()), node.address(), false, node.failure().refused(), node.problem());
        }
    }
}
