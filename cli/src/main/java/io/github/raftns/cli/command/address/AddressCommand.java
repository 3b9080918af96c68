package io.github.raftns.cli.command.address;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.OuterAddressMapping;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Defines the commands under {@code ns address} that change the outer addresses of brokers. */
@Command(
        name = "address",
        description = "Manages the addresses that clients outside the brokers' network get.",
        footer = "  ns address list",
        subcommands = {
            AddressListCommand.class,
            AddressCommand.SetMapping.class,
            AddressCommand.Remove.class,
            AddressCommand.Import.class
        })
public final class AddressCommand {
    @ParentCommand
    private NsContext ns;

    AddressCommand() {}

    NsContext ns() {
        return ns;
    }

    /** Holds the two parameters that name a broker. */
    static final class BrokerParameters {
        @Parameters(index = "0", paramLabel = "NAME", description = "The broker name.")
        private BrokerName name;

        @Parameters(index = "1", paramLabel = "REGISTERED", description = "The address that the broker registers.")
        private BrokerAddress registered;
    }

    /** Holds {@code --no-vip-channel}. Without that option, each outer port also reserves the port 2 below it. */
    static final class VipChannel {
        @Option(
                names = "--no-vip-channel",
                description = "No outer client uses the VIP channel, so ports may be 2 apart. Sets "
                        + OuterAddressMapping.WITHOUT_VIP_CHANNEL + " for the cluster.")
        private boolean isUnused;
    }

    @Command(
            name = "set",
            description = {
                "Gives one master or slave its outer address, or another one.",
                "Exits with 1 when the address or its port minus 2 is taken, or the broker is unknown.",
                "With --replace, exits with 4 while a broker of this name is live at the former address."
            },
            footer = "  ns address set broker-a 10.0.0.5:10911 mq.example.com:30911")
    static final class SetMapping implements Callable<Integer> {
        @ParentCommand
        private AddressCommand parent;

        @Spec
        private CommandSpec spec;

        @Mixin
        private BrokerParameters broker;

        @Parameters(
                index = "2",
                paramLabel = "OUTER",
                description = "What outer clients dial: host:port or [IPv6]:port.")
        private String outer;

        @Option(
                names = "--force",
                description = "Accept a broker that is down or yet to come, and the number of a node's outer port.")
        private boolean force;

        @Option(
                names = "--replace",
                description =
                        "Move OUTER here from a former address of this broker name, in one write. Implies --force.")
        private boolean replace;

        @Mixin
        private VipChannel vipChannel;

        @Override
        public Integer call() throws CliFailure {
            OuterAddressMapping mapping = mapping();
            if (replace) {
                return new AddressChanges(parent.ns).replace(mapping, vipChannel.isUnused);
            }
            List<AddressPlan.Wanted> wanted = List.of(new AddressPlan.Wanted(mapping, InputPlace.NONE));
            new AddressChanges(parent.ns)
                    .set(
                            false,
                            vipChannel.isUnused,
                            List.of(),
                            present -> AddressPlan.toSet(present, wanted, force, false));
            return 0;
        }

        private OuterAddressMapping mapping() {
            try {
                return OuterAddressMapping.parse(broker.name.value(), broker.registered.value(), outer);
            } catch (IllegalArgumentException malformed) {
                throw new ParameterException(spec.commandLine(), malformed.getMessage(), malformed);
            }
        }
    }

    @Command(
            name = "remove",
            description = {
                "Removes one mapping, so that outer clients get the registered address.",
                "Exits with 1 when there is no such mapping."
            },
            footer = "  ns address remove broker-a 10.0.0.5:10911")
    static final class Remove implements Callable<Integer> {
        @ParentCommand
        private AddressCommand parent;

        @Mixin
        private BrokerParameters broker;

        @Override
        public Integer call() throws CliFailure {
            new AddressChanges(parent.ns).remove(broker.name, broker.registered);
            return 0;
        }
    }

    @Command(
            name = "import",
            description = {
                "Sets the mappings of a file, whose lines have the three arguments of 'ns address set'. It also reads what 'ns address list' prints.",
                "The whole file is checked before the first write. Equal mappings are skipped, so the command can be run again."
            },
            footer = "  ns address import addresses.txt --prune --dry-run")
    static final class Import implements Callable<Integer> {
        @ParentCommand
        private AddressCommand parent;

        @Parameters(paramLabel = "FILE", description = "The file, or - for the standard input. A # starts a comment.")
        private Path file;

        @Option(names = "--force", description = "Accept brokers that are yet to come.")
        private boolean force;

        @Option(names = "--prune", description = "Also remove the mappings that the file lacks.")
        private boolean prune;

        @Option(names = "--dry-run", description = "Show what would be done, and write nothing.")
        private boolean dryRun;

        @Mixin
        private VipChannel vipChannel;

        @Override
        public Integer call() throws CliFailure {
            AddressFile input = AddressFile.read(file);
            // A malformed line turns pruning off, which would otherwise report that line's mapping as removed.
            boolean prunes = prune && input.problems().isEmpty();
            new AddressChanges(parent.ns)
                    .set(
                            dryRun,
                            vipChannel.isUnused,
                            input.problems(),
                            present -> AddressPlan.toSet(present, input.wanted(), force, prunes));
            return 0;
        }
    }
}
