package io.github.raftns.cli.command.failover;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.Converters;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.ReplicasInfoBody;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** Implements {@code ns failover import}. A stock controller cannot list its names, so they come from the routes. */
@Command(
        name = "import",
        description = {
            "Copies the groups of a stock controller whose brokers are registered here.",
            "They are held until their brokers have moved to this cluster's controller ports."
        },
        footer = "  ns failover import --stock 127.0.0.1:9878")
final class FailoverImportCommand extends FailoverCommand.Subcommand {
    @Option(
            names = "--stock",
            required = true,
            converter = AddressConverter.class,
            paramLabel = "host:port",
            description = "The controller port of any stock controller.")
    private HostPort stock;

    static final class AddressConverter implements ITypeConverter<HostPort> {
        @Override
        public HostPort convert(String text) {
            return Converters.converted(text, HostPort::parse);
        }
    }

    FailoverImportCommand() {}

    @Override
    void run(FailoverCaller caller) throws CliFailure {
        Map<String, String> clusters = new TreeMap<>();
        caller.read(NodeConnection::brokers)
                .getBrokersList()
                .forEach(broker -> clusters.putIfAbsent(broker.getName(), broker.getCluster()));
        if (clusters.isEmpty()) {
            throw new CliFailure("no broker is registered here; add these nodes to the brokers' namesrvAddr first");
        }
        List<FailoverStatus> groups = groupsOf(caller.nodes(), List.copyOf(clusters.keySet()));
        if (groups.isEmpty()) {
            throw new CliFailure(
                    "the controller at " + stock + " knows none of the broker names that are registered here");
        }
        for (FailoverStatus group : groups) {
            caller.change(FailoverRequest.newBuilder()
                    .setKind(FailoverRequest.Kind.IMPORT)
                    .setBroker(group.getName())
                    .setCluster(clusters.getOrDefault(group.getName(), ""))
                    .setImported(group));
        }
    }

    private List<FailoverStatus> groupsOf(Nodes nodes, List<String> names) throws CliFailure {
        String leader = ask(nodes, stock, ControllerCode.GET_METADATA_INFO, EncodedBody.EMPTY)
                .extFields()
                .getOrDefault("controllerLeaderAddress", "");
        if (leader.isEmpty()) {
            throw new CliFailure("the controller at " + stock + " has no leader; start its peers and try again");
        }
        try {
            return ReplicasInfoBody.decode(ask(
                            nodes,
                            HostPort.parse(leader),
                            ControllerCode.GET_SYNC_STATE_DATA,
                            ReplicasInfoBody.names(names))
                    .body());
        } catch (BodyException | IllegalArgumentException unreadable) {
            throw new CliFailure(
                    "the answer of the controller at " + stock + " cannot be read: " + unreadable.getMessage());
        }
    }

    private static IncomingResponse ask(Nodes nodes, HostPort controller, int code, EncodedBody body)
            throws CliFailure {
        Answer<IncomingResponse> answer = nodes.ask(controller, connection -> connection.askController(code, body));
        if (!answer.given() || !answer.value().isSuccess()) {
            throw new CliFailure(controller + ": "
                    + (answer.given() ? "it answers code " + answer.value().code() : answer.problem())
                    + "; --stock takes an address from the brokers' controllerAddr");
        }
        return answer.value();
    }
}
