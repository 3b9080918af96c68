package io.github.raftns.cli.command.brokers;

import io.github.raftns.cli.command.BrokerArgument;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.topics.Phrases;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.wire.DrainReply;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns undrain}. */
@Command(
        name = "undrain",
        description = "Gives the write permission of a broker name back, after a drain or a wipe.",
        footer = "  ns undrain broker-a")
public final class UndrainCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Mixin
    private BrokerArgument argument;

    UndrainCommand() {}

    @Override
    public Integer call() throws CliFailure {
        BrokerName broker = argument.required();
        DrainReply reply;
        try (Nodes nodes = ns.connect()) {
            reply = DrainCommand.send(
                    ns, nodes, ClusterStatus.take(nodes, ns.addresses()).leaderFirst(), broker, false);
        }
        if (ns.json()) {
            Json.print(ns.out(), reply);
        } else {
            ns.print(broker
                    + (reply.getChanged() ? " has its write permission back" : " was neither drained nor wiped")
                    + (reply.getTopics() == 0 ? "" : " (" + Phrases.count(reply.getTopics(), "topic") + ")"));
        }
        return 0;
    }
}
