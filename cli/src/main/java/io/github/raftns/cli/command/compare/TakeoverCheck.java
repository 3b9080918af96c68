package io.github.raftns.cli.command.compare;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.PropertiesBody;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.KvNamespace;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds out once whether any one of the NameServers in a list may be replaced, by a node or by a stock server. It may
 * if all answer, the nodes are one healthy cluster, all give the same answers, and none runs a controller while a stock
 * server is left. Main thread only.
 */
final class TakeoverCheck {
    final List<HostPort> nodes = new ArrayList<>();
    final List<HostPort> stock = new ArrayList<>();
    /** Says what to do first, one line each. The next host may follow if there is none. */
    final List<String> reasons = new ArrayList<>();

    final List<Difference> differences = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();

    private final Nodes servers;

    private TakeoverCheck(Nodes servers) {
        this.servers = servers;
    }

    static TakeoverCheck of(Nodes servers, List<HostPort> addresses) {
        TakeoverCheck check = new TakeoverCheck(servers);
        for (Answer<Boolean> isNode : servers.askAll(addresses, NodeConnection::isNode)) {
            if (isNode.given()) {
                (isNode.value() ? check.nodes : check.stock).add(isNode.address());
            } else {
                check.addFailure(isNode);
            }
        }
        check.stock.forEach(check::requireNoController);
        check.requireHealthyCluster();
        if (check.reasons.isEmpty() && !check.stock.isEmpty()) {
            check.compare();
        }
        return check;
    }

    private void addFailure(Answer<?> answer) {
        reasons.add("every NameServer must answer, but " + answer.address() + " does not: " + answer.problem());
    }

    private void requireNoController(HostPort address) {
        Answer<EncodedBody> configuration = servers.ask(address, NodeConnection::configuration);
        if (!configuration.given()) {
            addFailure(configuration);
            return;
        }
        try {
            if (Boolean.parseBoolean(
                    PropertiesBody.decode(configuration.value().buffer()).get("enableControllerInNamesrv"))) {
                reasons.add("the stock NameServer " + address + " runs a controller; run that on its own first, as"
                        + " described in docs/operations/migration.md");
            }
        } catch (BodyException unreadable) {
            reasons.add("the configuration of " + address + " cannot be read: " + unreadable.getMessage());
        }
    }

    private void requireHealthyCluster() {
        if (nodes.isEmpty()) {
            return;
        }
        ClusterStatus cluster = ClusterStatus.take(servers, nodes);
        reasons.addAll(cluster.findings());
        reasons.addAll(cluster.nonMemberNotes());
        cluster.present().stream()
                .filter(node -> !stock.isEmpty() && node.status().getControllerPort() != 0)
                .forEach(node -> reasons.add(node.name() + " runs a controller; remove its enableControllerInNamesrv"
                        + " while a stock NameServer is left, since no broker may reach both kinds of controller"));
    }

    /** Compares each stock server with the cluster, or without one with the first stock server. */
    private void compare() {
        HostPort reference = nodes.isEmpty() ? stock.getFirst() : nodes.getFirst();
        List<KvNamespace> namespaces;
        try {
            namespaces = nodes.isEmpty()
                    ? List.of(KvNamespace.ORDER_TOPIC_CONFIG)
                    : Comparison.namespaces(servers, reference, List.of());
        } catch (CliFailure unlisted) {
            reasons.add(unlisted.getMessage());
            return;
        }
        stock.stream()
                .filter(other -> !other.equals(reference))
                .forEach(other -> compare(other, reference, namespaces));
        if (!differences.isEmpty()) {
            reasons.add("the stock NameServers differ from " + reference + " in " + differences.size()
                    + (differences.size() == 1 ? " place" : " places")
                    + "; if that lasts for a minute, see docs/operations/migration.md");
        }
    }

    private void compare(HostPort address, HostPort reference, List<KvNamespace> namespaces) {
        Answer<NodeConnection> theirs = servers.open(address);
        Answer<NodeConnection> ours = servers.open(reference);
        if (!theirs.given() || !ours.given()) {
            addFailure(theirs.given() ? ours : theirs);
            return;
        }
        Comparison comparison = new Comparison(servers, theirs.value(), ours.value());
        Comparison.Result result = comparison.run(namespaces);
        comparison.warning().ifPresent(warnings::add);
        reasons.addAll(result.problems());
        // Stock goes on listing a topic that has lost its route, which misleads nobody.
        result.differences().stream()
                .filter(difference -> difference.part() != Difference.Part.TOPIC)
                .forEach(differences::add);
    }
}
