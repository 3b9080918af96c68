package io.github.raftns.client.cli;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements the commands under {@code ns failover}, which each print the groups that they are about. */
@Command(
        name = "failover",
        description = "Shows and changes the masters of brokers in controller mode.",
        subcommands = {
            FailoverCommand.Status.class,
            FailoverCommand.Elect.class,
            FailoverCommand.Adopt.class,
            FailoverImportCommand.class
        },
        footer = "  ns failover status")
final class FailoverCommand {
    @ParentCommand
    private NsMain ns;

    FailoverCommand() {}

    /** Connects, runs one command, and prints what came of it. */
    abstract static class Subcommand implements Callable<Integer> {
        @ParentCommand
        private FailoverCommand parent;

        abstract void run(FailoverCaller caller) throws CliFailure;

        @Override
        public Integer call() throws CliFailure {
            try (Nodes nodes = parent.ns.connect()) {
                FailoverCaller caller = new FailoverCaller(parent.ns, nodes);
                run(caller);
                return caller.print();
            }
        }
    }

    @Command(
            name = "status",
            description = "Lists each group's master, epoch and replicas. Fails if one is held or has no live master.",
            footer = "  ns failover status")
    static final class Status extends Subcommand {
        @Override
        void run(FailoverCaller caller) throws CliFailure {
            for (FailoverStatus group : caller.list()) {
                caller.show(group);
                if (group.getHeld()) {
                    caller.fail(group.getName() + " is held; if that lasts, run: "
                            + ShellText.command("ns failover adopt", group.getName()));
                } else if (group.getReplicasList().stream()
                        .noneMatch(replica -> replica.getId() == group.getMasterId() && replica.getAlive())) {
                    caller.fail(group.getName() + " has no live master; start " + candidates(group));
                }
            }
        }

        private static String candidates(FailoverStatus group) {
            List<String> inSync = group.getReplicasList().stream()
                    .filter(FailoverStatus.Replica::getInSync)
                    .map(replica -> "replica " + replica.getId() + " at " + replica.getAddress())
                    .toList();
            return inSync.isEmpty() ? "any replica" : String.join(" or ", inSync);
        }
    }

    @Command(
            name = "elect",
            description = "Makes a replica that is alive and in sync the master of its group.",
            footer = "  ns failover elect broker-a 2")
    static final class Elect extends Subcommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The broker name.")
        private BrokerName broker;

        @Parameters(
                index = "1",
                paramLabel = "ID",
                description = "The replica's id, as \"ns failover status\" shows it.")
        private long id;

        @Override
        void run(FailoverCaller caller) throws CliFailure {
            caller.change(FailoverRequest.newBuilder()
                    .setKind(Kind.DESIGNATE)
                    .setBroker(broker.value())
                    .setId(id));
        }
    }

    @Command(
            name = "adopt",
            description = {
                "Takes a held group over from its running master, so that it gets elections again.",
                "First make sure that no other controller runs for it, and that no newer master is down."
            },
            footer = "  ns failover adopt broker-a")
    static final class Adopt extends Subcommand {
        @Spec
        private CommandSpec spec;

        @Parameters(arity = "0..1", paramLabel = "NAME", description = "The broker name.")
        private BrokerName broker;

        @Option(names = "--all", description = "Adopts every held group.")
        private boolean all;

        @Option(
                names = "--master",
                paramLabel = "ID",
                description = "Elects this replica, if no master runs. Messages that it lacks are lost.")
        private Long master;

        @Override
        public Integer call() throws CliFailure {
            if (all == (broker != null) || (all && master != null)) {
                throw new ParameterException(
                        spec.commandLine(), "give either NAME, with or without --master, or --all");
            }
            if (master != null && master < 1) {
                throw new ParameterException(
                        spec.commandLine(), "--master is " + master + ", but the ids of replicas start at 1");
            }
            return super.call();
        }

        @Override
        void run(FailoverCaller caller) throws CliFailure {
            List<String> names = all
                    ? caller.list().stream()
                            .filter(FailoverStatus::getHeld)
                            .map(FailoverStatus::getName)
                            .toList()
                    : List.of(broker.value());
            caller.sayIfEmpty("no group is held");
            for (String name : names) {
                caller.change(FailoverRequest.newBuilder()
                        .setKind(Kind.ADOPT)
                        .setBroker(name)
                        .setId(master == null ? 0 : master));
            }
        }
    }
}
