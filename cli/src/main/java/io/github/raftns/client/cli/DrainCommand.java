package io.github.raftns.client.cli;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.rpc.wire.DrainReply;
import io.github.raftns.rpc.wire.DrainRequest;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns drain} and {@code ns undrain}, which take and give back a broker name's write permission. */
abstract class DrainCommand implements Callable<Integer> {
    @ParentCommand
    private NsMain ns;

    @Parameters(paramLabel = "NAME", description = "The broker name.")
    private BrokerName broker;

    private final boolean drain;

    private DrainCommand(boolean drain) {
        this.drain = drain;
    }

    @Override
    public final Integer call() throws CliFailure {
        DrainReply reply = send();
        if (ns.json()) {
            Json.print(ns.out(), reply);
        }
        if (!reply.getKnown()) {
            String question = Suggestions.question(reply.getNearNamesList());
            throw new CliFailure("there is no broker name '" + broker + "'" + (question.isEmpty() ? "." : question)
                    + " It may have left; to find out, run: ns events --broker " + ShellText.quoted(broker.value()));
        }
        if (!ns.json()) {
            ns.print(broker + " " + outcome(reply) + " (" + reply.getTopics()
                    + (reply.getTopics() == 1 ? " topic)" : " topics)")
                    + (drain ? "; to end the drain, run: " + Masks.undrainCommand(broker.value()) : ""));
        }
        for (String topic : reply.getOrderTopicsList()) {
            ns.note("warning: producers of " + topic + " still send to " + broker
                    + ", because its order configuration names it; to stop them, run this without that name: "
                    + ShellText.command("ns kv put ORDER_TOPIC_CONFIG", topic) + " 'BROKER:QUEUES;...'");
        }
        return 0;
    }

    private DrainReply send() throws CliFailure {
        DrainRequest request = DrainRequest.newBuilder()
                .setBroker(broker.value())
                .setDrain(drain)
                .build();
        try (Nodes nodes = ns.connect()) {
            List<HostPort> order = Survey.take(nodes, ns.addresses()).leaderFirst();
            return FirstAnswer.toChange(ns, nodes, order, node -> node.drain(request))
                    .value();
        }
    }

    private String outcome(DrainReply reply) {
        if (drain) {
            return reply.getChanged() ? "is drained" : "was already drained";
        }
        return reply.getChanged() ? "has its write permission back" : "was neither drained nor wiped";
    }

    @Command(
            name = "drain",
            description = {
                "Takes the write permission of a broker name, so that producers stop sending to it.",
                "Consumers go on reading. Unlike a wipe, a drain lasts over restarts and unregistrations of the broker."
            },
            footer = "  ns drain broker-a")
    static final class Drain extends DrainCommand {
        Drain() {
            super(true);
        }
    }

    @Command(
            name = "undrain",
            description = "Gives the write permission of a broker name back, after a drain or a wipe.",
            footer = "  ns undrain broker-a")
    static final class Undrain extends DrainCommand {
        Undrain() {
            super(false);
        }
    }
}
