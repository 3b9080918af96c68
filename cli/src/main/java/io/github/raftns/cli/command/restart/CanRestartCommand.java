package io.github.raftns.cli.command.restart;

import io.github.raftns.cli.command.BrokerSecurityOptions;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NodeFailure;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.restart.Reason.Cause;
import io.github.raftns.cli.command.restart.Reason.Step;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.cli.topics.NameServers;
import io.github.raftns.cli.topics.Phrases;
import io.github.raftns.rpc.inspect.GroupReplica;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.NodeMember;
import io.github.raftns.rpc.wire.NodeStatus;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements {@code ns can-restart}, which says whether the nodes and brokers of a host may stop now. */
@Command(
        name = "can-restart",
        description = {
            "Says whether a host may restart now, and if not, what to do first.",
            "Checks the nodes' majority, the topics' last writable brokers, and the masters' slaves. Changes nothing."
        },
        exitCodeOnExecutionException = CanRestartCommand.CANNOT_TELL,
        exitCodeList = {
            "0:yes",
            "1:no",
            "2:wrong usage",
            CanRestartCommand.CANNOT_TELL + ":it cannot tell, as for an unknown host or without a leader"
        },
        footer = {"  ns can-restart mq-1.example", "  ns can-restart 10.0.0.11 10.0.1.11"})
public final class CanRestartCommand implements Callable<Integer> {
    static final int CANNOT_TELL = 4;

    @ParentCommand
    private NsContext ns;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "HOST",
            arity = "1..*",
            description = "A name or an address of the host. Several are taken to restart together.")
    private List<String> hosts;

    @Mixin
    private BrokerSecurityOptions security;

    private boolean isDenied;

    private record NodeJson(String node, String address, String role) {}

    private record BrokerJson(String broker, String address, String role) {}

    /** @param answer yes, no or unknown */
    private record Report(
            List<String> hosts,
            String answer,
            List<NodeJson> nodes,
            List<BrokerJson> brokers,
            List<Reason> reasons,
            List<String> notes) {}

    CanRestartCommand() {}

    @Override
    public Integer call() throws CliFailure {
        if (hosts.stream().map(Host::nameOfTyped).anyMatch(String::isEmpty)) {
            throw new ParameterException(spec.commandLine(), "HOST is empty; give a name or an address");
        }
        Report report;
        try (BrokerConnector brokers = security.connector(ns.timeout());
                Nodes nodes = ns.connect()) {
            ClusterStatus cluster = ClusterStatus.takeWithGroups(nodes, ns.addresses());
            cluster.requireAnswer();
            NodeCheck nodeCheck = new NodeCheck(cluster, Commands.like(spec));
            Optional<Reason> noLeader = nodeCheck.withoutLeader();
            report = noLeader.isPresent()
                    ? report(List.of(), List.of(), List.of(noLeader.get()), List.of())
                    : check(nodes, brokers, nodeCheck);
        }
        if (ns.json()) {
            Json.print(ns.out(), report);
        } else {
            print(report);
        }
        return switch (report.answer()) {
            case "yes" -> 0;
            case "no" -> 1;
            default -> {
                Reason first = report.reasons().getFirst();
                ns.explainExit(new CliFailure(
                        isDenied ? FailureKind.DENIED : first.cause().kind(), first.detail()));
                yield CANNOT_TELL;
            }
        };
    }

    private Report check(Nodes nodes, BrokerConnector brokers, NodeCheck nodeCheck) throws CliFailure {
        HostPort leaderAddress = nodeCheck.cluster().leaderFirst().getFirst();
        NameServers leader = nodes.nameServers(List.of(leaderAddress));
        Answer<RegisteredBrokers> listed = nodes.ask(leaderAddress, NodeConnection::brokers);
        if (!listed.given() && !NodeFailure.of(listed).refused()) {
            throw NodeFailure.ofRead(List.of(NodeFailure.of(listed)));
        }
        RegisteredBrokers table = listed.given() ? listed.value() : brokersOfRoutes(leader);
        Host host = Host.find(
                hosts, Stream.concat(nodeCheck.servers(), servers(table)).toList());
        List<BrokerJson> ownBrokers =
                replicas(table).filter(broker -> host.has(broker.address())).toList();

        List<Reason> reasons = new ArrayList<>(unplaced(host, nodeCheck, table));
        nodeCheck.withoutMajority(host).ifPresent(reasons::add);
        List<String> notes = List.of();
        NodeStatus status = nodeCheck.leader();
        if (listed.given()) {
            BrokerCheck.Result result = new BrokerCheck(
                            table, host, nodes, leader, brokers, nodes.progress(ns), nodeCheck.commands())
                    .run(ownBrokers.stream().map(BrokerJson::broker).distinct().toList());
            reasons.addAll(result.reasons());
            notes = result.notes();
        } else if (!ownBrokers.isEmpty() || status.getFencedBrokers() > 0 || status.getGroupProblemsCount() > 0) {
            isDenied = true;
            reasons.add(Reason.of(
                    Cause.NOT_ASKED,
                    "The state of the brokers is unknown, because the leader denies access: " + listed.problem() + ".",
                    new Step("Give an operator's key with --credentials.")));
        }
        return report(
                nodeCheck.on(host).stream()
                        .map(node -> new NodeJson(node.getNodeId(), node.getRemotingAddress(), role(node, status)))
                        .toList(),
                ownBrokers,
                reasons,
                notes);
    }

    /** Returns what a mere reader may know of the brokers. While all are in the routes, it tells where none runs. */
    private static RegisteredBrokers brokersOfRoutes(NameServers leader) {
        RegisteredBrokers.Builder table = RegisteredBrokers.newBuilder();
        leader.brokers()
                .forEach((name, group) -> group.addresses()
                        .forEach((id, address) -> table.addBrokersBuilder()
                                .setName(name.value())
                                .setId(id.value())
                                .setAddress(address.value())));
        return table.build();
    }

    private static Stream<Host.Server> servers(RegisteredBrokers table) {
        return Stream.concat(
                table.getBrokersList().stream()
                        .map(row -> new Host.Server(row.getAddress(), row.getHaAddress(), row.getOuterAddress())),
                GroupReplica.unregistered(table).stream()
                        .map(each -> new Host.Server(each.replica().getAddress(), "", "")));
    }

    private static Stream<BrokerJson> replicas(RegisteredBrokers table) {
        return Stream.concat(
                table.getBrokersList().stream()
                        .map(row ->
                                new BrokerJson(row.getName(), row.getAddress(), row.getId() == 0 ? "master" : "slave")),
                GroupReplica.unregistered(table).stream()
                        .map(each -> new BrokerJson(
                                each.group().getName(),
                                each.replica().getAddress(),
                                each.state().toString())));
    }

    private static String role(NodeMember node, NodeStatus leader) {
        if (node.getNodeId().equals(leader.getNodeId())) {
            return "leader";
        }
        return node.getNonVoter() ? "replica" : "voter";
    }

    /** Returns the reasons to doubt that everything on the host was found. */
    private static List<Reason> unplaced(Host host, NodeCheck nodeCheck, RegisteredBrokers table) {
        List<Reason> reasons = new ArrayList<>();
        for (String typed : host.unknownNames()) {
            reasons.add(Reason.of(
                    Cause.UNKNOWN_HOST,
                    "No node or broker is known at '" + typed + "'.",
                    new Step("Give one of the hosts that the nodes know: " + Phrases.some(host.knownNames()) + ".")));
        }
        List<String> unresolved = Stream.concat(
                        nodeCheck.running(), table.getBrokersList().stream().map(BrokerRow::getAddress))
                .filter(host::cannotPlace)
                .toList();
        if (!unresolved.isEmpty()) {
            reasons.add(Reason.of(
                    Cause.UNKNOWN_HOST,
                    "These addresses cannot be resolved here, and may be of the host: " + Phrases.some(unresolved)
                            + ".",
                    new Step("Run this command inside the network of the nodes and brokers.")));
        }
        return reasons;
    }

    private Report report(List<NodeJson> nodes, List<BrokerJson> brokers, List<Reason> reasons, List<String> notes) {
        if (reasons.isEmpty()) {
            return new Report(hosts, "yes", nodes, brokers, reasons, notes);
        }
        boolean isCertain = reasons.stream().anyMatch(reason -> reason.cause().isCertain());
        return new Report(hosts, isCertain ? "no" : "unknown", nodes, brokers, reasons, List.of());
    }

    private void print(Report report) {
        String names = String.join(", ", hosts);
        ns.print(
                switch (report.answer()) {
                    case "yes" -> "yes: " + names + " may restart";
                    case "no" -> "no: " + names + " may not restart yet";
                    default -> "unknown: there is no evidence that " + names + " may restart";
                });
        report.nodes()
                .forEach(
                        node -> ns.print("  node " + node.node() + " at " + node.address() + " (" + node.role() + ")"));
        report.brokers()
                .forEach(broker ->
                        ns.print("  " + broker.broker() + " at " + broker.address() + " (" + broker.role() + ")"));
        for (Reason reason : report.reasons()) {
            ns.print("");
            ns.print(reason.cause() + (reason.broker() == null ? "" : ": " + reason.broker()));
            ns.print("  " + reason.detail());
            for (Step step : reason.steps()) {
                ns.print("  " + step.advice());
                if (step.command() != null) {
                    ns.print("      " + step.command());
                }
            }
        }
        for (String note : report.notes()) {
            ns.print("");
            ns.print(note);
        }
    }
}
