package io.github.raftns.cli.command.failover;

import io.github.raftns.cli.command.BrokerArgument;
import io.github.raftns.cli.command.BrokerFilter;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterFilter;
import io.github.raftns.cli.command.ControllerPorts;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.inspect.GroupFinding;
import io.github.raftns.rpc.inspect.GroupHealth;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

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
public final class FailoverCommand {
    @ParentCommand
    private NsContext ns;

    FailoverCommand() {}

    /** Connects, runs one subcommand, and prints its outcome. */
    abstract static class Subcommand implements Callable<Integer> {
        @ParentCommand
        private FailoverCommand parent;

        abstract void run(FailoverCaller caller) throws CliFailure;

        boolean needsToken() {
            return true;
        }

        @Override
        public Integer call() throws CliFailure {
            try (Nodes nodes = parent.ns.connect()) {
                if (needsToken()) {
                    parent.ns.signWithTokenIfPossible(nodes);
                }
                FailoverCaller caller = new FailoverCaller(parent.ns, nodes);
                run(caller);
                return caller.print();
            }
        }
    }

    @Command(
            name = "status",
            description = {
                "Lists each group's master, epoch, SyncStateSet and replicas, and says if failover is off.",
                "Fails if a group is held or has no live master."
            },
            footer = "  ns failover status")
    static final class Status extends Subcommand {
        @Mixin
        private ClusterFilter cluster;

        @Mixin
        private BrokerFilter broker;

        @Override
        boolean needsToken() {
            return false;
        }

        @Override
        void run(FailoverCaller caller) throws CliFailure {
            ControllerPorts ports = new ControllerPorts(caller.clusterStatus());
            ports.warning().ifPresent(caller::warn);
            caller.sayIfEmpty(ports.whyNoGroups());
            List<FailoverStatus> groups = chosen(list(caller, ports));
            if (groups.isEmpty()) {
                return;
            }
            for (GroupHealth health : GroupHealth.of(groups, caller.read(NodeConnection::brokers))) {
                caller.show(health.group());
                Optional<GroupFinding> finding = health.finding();
                if (finding.isPresent() && finding.get().isProblem()) {
                    caller.fail(finding.get().line());
                } else if (finding.isPresent()) {
                    caller.warn(finding.get().line());
                } else if (!health.isMasterAlive()) {
                    caller.fail(health.group().getName()
                            + " has no master that has been heard yet. Try again in a few seconds.");
                }
            }
        }

        private List<FailoverStatus> chosen(List<FailoverStatus> all) throws CliFailure {
            if (all.isEmpty()) {
                return all; // The reason why there are no groups helps more than an error about an unknown name.
            }
            Predicate<String> isCluster = cluster.among(all.stream().map(FailoverStatus::getCluster));
            Predicate<String> isBroker = broker.among(all.stream().map(FailoverStatus::getName));
            List<FailoverStatus> chosen = all.stream()
                    .filter(group -> isCluster.test(group.getCluster()) && isBroker.test(group.getName()))
                    .toList();
            if (chosen.isEmpty()) {
                throw cluster.lacks(broker.name().orElseThrow());
            }
            return chosen;
        }

        private static List<FailoverStatus> list(FailoverCaller caller, ControllerPorts ports) throws CliFailure {
            try {
                return caller.list();
            } catch (CliFailure failure) {
                ports.warning().ifPresent(warning -> caller.note("warning: " + warning));
                throw failure;
            }
        }
    }

    /** Parses a replica's id, which stays the same across elections, unlike its broker id. */
    static final class ReplicaId implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            if (!text.matches("[0-9]{1,18}") || Long.parseLong(text) < 1) {
                throw new TypeConversionException("'" + text + "' is no replica; give a number from the column REPLICA"
                        + " of \"ns failover status\", which starts at 1");
            }
            return Long.parseLong(text);
        }
    }

    @Command(
            name = "elect",
            description = "Makes a live member of the SyncStateSet the master of its group.",
            footer = "  ns failover elect broker-a 2")
    static final class Elect extends Subcommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The broker name.")
        private BrokerName broker;

        @Parameters(
                index = "1",
                paramLabel = "REPLICA",
                converter = ReplicaId.class,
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

        @Mixin
        private BrokerArgument broker;

        @Option(names = "--all", description = "Adopts every held group.")
        private boolean all;

        @Option(
                names = "--master",
                paramLabel = "REPLICA",
                converter = ReplicaId.class,
                description = "Elects this replica, if no master runs. Messages that it lacks are lost, and the epoch"
                        + " jumps to a large number.")
        private Long master;

        @Override
        public Integer call() throws CliFailure {
            if (all == broker.ifGiven().isPresent() || (all && master != null)) {
                throw new ParameterException(
                        spec.commandLine(), "give either NAME, with or without --master, or --all");
            }
            return super.call();
        }

        @Override
        void run(FailoverCaller caller) throws CliFailure {
            List<FailoverStatus> before = all || master != null ? caller.list() : List.of();
            Map<String, Integer> epochs =
                    before.stream().collect(Collectors.toMap(FailoverStatus::getName, FailoverStatus::getMasterEpoch));
            List<String> names = all
                    ? before.stream()
                            .filter(FailoverStatus::getHeld)
                            .map(FailoverStatus::getName)
                            .toList()
                    : List.of(broker.required().value());
            caller.sayIfEmpty("no group is held");
            for (String name : names) {
                FailoverReply reply = caller.change(FailoverRequest.newBuilder()
                        .setKind(Kind.ADOPT)
                        .setBroker(name)
                        .setId(master == null ? 0 : master));
                reply.getGroupsList().stream()
                        .filter(group -> master != null && !group.getHeld())
                        .filter(group -> group.getMasterEpoch() - epochs.getOrDefault(name, 0) > 1)
                        .forEach(group -> caller.note("the epoch of " + name + " has jumped to "
                                + group.getMasterEpoch() + ", so that it is above any that its brokers may have seen"));
            }
        }
    }
}
