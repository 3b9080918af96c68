package io.github.raftns.cli.command.routes;

import com.fasterxml.jackson.annotation.JsonRawValue;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.FirstAnswer;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NodeFailure;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.OuterPorts;
import io.github.raftns.cli.command.Permissions;
import io.github.raftns.cli.command.ProvisionalNote;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.command.TopicArgument;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.cli.node.NodeConnection.MarkedRoute;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.RouteBody;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.rpc.wire.ExplainRequest;
import io.github.raftns.rpc.wire.NodeStatus;
import io.github.raftns.rpc.wire.RouteEntry;
import io.github.raftns.rpc.wire.TopicExplanation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns route}, which shows a topic's route. */
@Command(
        name = "route",
        description = {
            "Shows a topic's route from the first reachable node (with --json: the reply body unchanged).",
            "Exits with 1 when there is no such topic."
        },
        footer = {"  ns route TopicTest", "  ns route TopicTest --all"})
public final class RouteCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Mixin
    private TopicArgument argument;

    private String topic;

    @Option(
            names = "--all",
            description = "Ask every node and say whether all answer the same bytes; exits with 1 when not.")
    private boolean all;

    @Option(names = "--outer", description = "Show the addresses that a client of the outer port gets.")
    private boolean outer;

    RouteCommand() {}

    @Override
    public Integer call() throws CliFailure {
        topic = argument.required().value();
        if (outer) {
            try (Nodes nodes = ns.connect()) {
                OuterPorts.warnUnlessOnEverywhere(ns, ClusterStatus.take(nodes, ns.addresses()));
            }
        }
        return all ? askAll() : askOne();
    }

    private Optional<MarkedRoute> lookUp(NodeConnection node) throws CallFailed {
        return outer ? node.outerRoute(topic) : node.markedRoute(topic);
    }

    private int askOne() throws CliFailure {
        Answer<Optional<MarkedRoute>> answer;
        try (Nodes nodes = ns.connect()) {
            answer = FirstAnswer.of(ns, nodes, ns.addresses(), this::lookUp);
            Answer<NodeStatus> status = nodes.ask(answer.address(), NodeConnection::status);
            if (status.given()) {
                ProvisionalNote.print(ns, answer.address(), status.value());
                noteFencedMasters(nodes, answer.address(), status.value());
            }
        }
        MarkedRoute route = answer.value()
                .orElseThrow(() -> new CliFailure(
                        FailureKind.NOT_FOUND, "no topic '" + topic + "' (asked " + answer.address() + ")" + hint()));
        if (ns.json()) {
            Json.print(ns.out(), route.body());
        } else {
            print(answer.address(), route.body());
            ExplainCommand.printOrderMark(ns, route.orderMark());
        }
        return 0;
    }

    private int askAll() throws CliFailure {
        ClusterStatus clusterStatus;
        List<Answer<Optional<MarkedRoute>>> answers;
        try (Nodes nodes = ns.connect()) {
            clusterStatus = ClusterStatus.take(nodes, ns.addresses());
            answers = nodes.askAll(clusterStatus.addresses(), this::lookUp);
            clusterStatus.present().stream()
                    .findFirst()
                    .ifPresent(node -> noteFencedMasters(nodes, node.address(), node.status()));
        }
        List<NodeFailure> failures = new ArrayList<>(clusterStatus.failures());
        List<String> silent = new ArrayList<>();
        clusterStatus.absent().forEach(node -> silent.add(node.name() + ": " + node.problem()));
        clusterStatus.nonMemberNotes().forEach(ns::note);
        ProvisionalNote.print(ns, clusterStatus);
        Map<Optional<EncodedBody>, List<HostPort>> groups = new LinkedHashMap<>();
        Set<String> marks = new TreeSet<>();
        for (Answer<Optional<MarkedRoute>> answer : answers) {
            if (answer.given()) {
                answer.value().map(MarkedRoute::orderMark).ifPresent(marks::add);
                groups.computeIfAbsent(answer.value().map(MarkedRoute::body), body -> new ArrayList<>())
                        .add(answer.address());
            } else {
                failures.add(NodeFailure.of(answer));
                silent.add(answer.address() + ": " + answer.problem());
            }
        }
        if (groups.isEmpty()) {
            throw NodeFailure.ofRead(failures);
        }
        if (ns.json()) {
            List<AnswerJson> distinct = groups.entrySet().stream()
                    .map(group -> new AnswerJson(
                            Json.texts(group.getValue()),
                            group.getKey().map(Json::text).orElse(null)))
                    .toList();
            Json.print(ns.out(), new Report(groups.size() == 1 && silent.isEmpty(), distinct, silent));
        } else {
            print(groups);
            printOrderMarks(marks);
        }
        silent.forEach(problem -> ns.note("not compared: " + problem));
        if (groups.size() > 1) {
            ns.note("the nodes answer differently");
        } else if (groups.containsKey(Optional.empty())) {
            ns.report(new CliFailure(FailureKind.NOT_FOUND, "no topic '" + topic + "'" + hint()));
        }
        return groups.size() == 1 && silent.isEmpty() && !groups.containsKey(Optional.empty()) ? 0 : 1;
    }

    private void printOrderMarks(Set<String> marks) {
        if (marks.size() > 1) {
            ns.note("the nodes disagree on whether the topic is ordered; some may lag, see: ns status");
        } else {
            marks.forEach(mark -> ExplainCommand.printOrderMark(ns, mark));
        }
    }

    /** A route does not show fences, so this asks the node to explain it, unless the node has provisional routes. */
    private void noteFencedMasters(Nodes nodes, HostPort address, NodeStatus status) {
        if (status.getFencedBrokers() == 0 || status.getProvisionalRoutes()) {
            return;
        }
        ExplainRequest request = ExplainRequest.newBuilder().setTopic(topic).build();
        Answer<TopicExplanation> explanation = nodes.ask(address, node -> node.explain(request));
        if (explanation.given()) {
            explanation.value().getRouteList().stream()
                    .filter(RouteEntry::getMasterFenced)
                    .forEach(entry ->
                            ns.note("warning: the route leads to the fenced master of " + entry.getBroker() + hint()));
        } else {
            ns.note("warning: the route may lead to a fenced master, and " + address + " could not explain it: "
                    + explanation.problem() + "; to see the fenced brokers, run: ns brokers");
        }
    }

    private String hint() {
        return "; to see why, run: " + ShellText.command("ns explain", topic);
    }

    private void print(Map<Optional<EncodedBody>, List<HostPort>> groups) throws CliFailure {
        for (Map.Entry<Optional<EncodedBody>, List<HostPort>> group : groups.entrySet()) {
            HostPort first = group.getValue().get(0);
            String who = String.join(
                    ", ", group.getValue().stream().map(HostPort::toString).toList());
            if (group.getKey().isEmpty()) {
                ns.print("no such topic on " + who);
            } else {
                EncodedBody body = group.getKey().get();
                print(first, body);
                ns.print(
                        (groups.size() == 1 ? "identical bytes (" : "these bytes (") + body.length() + ") from " + who);
            }
        }
    }

    private void print(HostPort from, EncodedBody body) throws CliFailure {
        TopicRoute route;
        try {
            route = RouteBody.decode(body);
        } catch (BodyException unreadable) {
            throw new CliFailure(from + ": its answer is not a route: " + unreadable.getMessage());
        }
        Table table = new Table("BROKER", "CLUSTER", "ID", "ADDRESS", "PERM", "READ", "WRITE");
        Map<BrokerName, RouteQueues> byName = new HashMap<>();
        route.queues().forEach(queues -> byName.put(queues.broker(), queues));
        route.groups().stream().sorted(Comparator.comparing(RouteGroup::name)).forEach(broker -> {
            RouteQueues queues = byName.get(broker.name());
            broker.addresses()
                    .forEach((id, address) -> table.row(
                            broker.name().value(),
                            broker.cluster().value(),
                            id.value(),
                            address.value(),
                            queues == null ? "" : Permissions.text(queues.permission()),
                            queues == null ? "" : queues.readQueues(),
                            queues == null ? "" : queues.writeQueues()));
        });
        table.printTo(ns.out());
    }

    private record Report(boolean identical, List<AnswerJson> answers, List<String> problems) {}

    private record AnswerJson(
            List<String> addresses, @JsonRawValue String route) {}
}
