package io.github.raftns.client.cli;

import com.fasterxml.jackson.core.JsonGenerator;
import io.github.raftns.client.NameServer;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.OuterAddressMapping;
import java.io.IOException;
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

/** Implements the commands under {@code ns address} that change the outer addresses of brokers. */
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
final class AddressCommand {
    @ParentCommand
    private NsMain ns;

    AddressCommand() {}

    NsMain ns() {
        return ns;
    }

    /** Holds the two parameters that name a broker. */
    static final class Broker {
        @Parameters(index = "0", paramLabel = "NAME", description = "The broker name.")
        private BrokerName name;

        @Parameters(index = "1", paramLabel = "REGISTERED", description = "The address that the broker registers.")
        private BrokerAddress registered;
    }

    @Command(
            name = "set",
            description = {
                "Gives one master or slave its outer address, or another one.",
                "Exits with 1 when the address or its port minus 2 is taken, or the broker is unknown."
            },
            footer = "  ns address set broker-a 10.0.0.5:10911 mq.example.com:30911")
    static final class SetMapping implements Callable<Integer> {
        @ParentCommand
        private AddressCommand parent;

        @Spec
        private CommandSpec spec;

        @Mixin
        private Broker broker;

        @Parameters(
                index = "2",
                paramLabel = "OUTER",
                description = "What outer clients dial: host:port or [IPv6]:port.")
        private String outer;

        @Option(names = "--force", description = "Accept a broker that is yet to come.")
        private boolean force;

        @Override
        public Integer call() throws CliFailure {
            List<AddressPlan.Wanted> wanted = List.of(new AddressPlan.Wanted(mapping(), ""));
            parent.change(false, present -> AddressPlan.toSet(present, wanted, force, false));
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
        private Broker broker;

        @Override
        public Integer call() throws CliFailure {
            parent.change(false, present -> AddressPlan.toRemove(present, broker.name, broker.registered));
            return 0;
        }
    }

    @Command(
            name = "import",
            description = {
                "Sets the mappings of a file, whose lines have the three arguments of 'ns address set'.",
                "The whole file is checked before the first write. Equal mappings are skipped, so the command can be run again."
            },
            footer = "  ns address import addresses.txt --prune --dry-run")
    static final class Import implements Callable<Integer> {
        @ParentCommand
        private AddressCommand parent;

        @Parameters(paramLabel = "FILE", description = "The file, in UTF-8. A # starts a comment.")
        private Path file;

        @Option(names = "--force", description = "Accept brokers that are yet to come.")
        private boolean force;

        @Option(names = "--prune", description = "Also remove the mappings that the file lacks.")
        private boolean prune;

        @Option(names = "--dry-run", description = "Show what would be done, and write nothing.")
        private boolean dryRun;

        @Override
        public Integer call() throws CliFailure {
            List<AddressPlan.Wanted> wanted = AddressFile.read(file);
            parent.change(dryRun, present -> AddressPlan.toSet(present, wanted, force, prune));
            return 0;
        }
    }

    private interface Planner {
        AddressPlan plan(AddressTable present) throws CliFailure;
    }

    private void change(boolean dryRun, Planner planner) throws CliFailure {
        try (NameServerClient client = NameServerClient.start(ns.clientOptions())) {
            NameServer cluster = client.with(Freshness.linearizable());
            AddressPlan plan = planner.plan(AddressTable.read(cluster));
            if (!dryRun) {
                plan.write(cluster);
            }
            if (ns.json()) {
                Json.print(ns.out(), json -> write(json, plan.changes(), dryRun));
            } else if (plan.changes().isEmpty()) {
                ns.print("nothing changes: the cluster has these addresses already");
            } else {
                plan.changes().forEach(change -> ns.print(describe(change, dryRun)));
            }
            if (plan.changes().stream().anyMatch(change -> change.outer().isPresent())) {
                OuterPorts.warnUnlessOnEverywhere(ns);
            }
        }
    }

    private static String describe(AddressPlan.Change change, boolean dryRun) {
        String action = change.outer()
                .map(outer -> (dryRun ? "would set " : "set ") + change.key() + " to " + outer)
                .orElse((dryRun ? "would remove " : "removed ") + change.key());
        return action + change.former().map(former -> " (was " + former + ")").orElse("");
    }

    private static void write(JsonGenerator json, List<AddressPlan.Change> changes, boolean dryRun) throws IOException {
        json.writeStartObject();
        json.writeBooleanField("dryRun", dryRun);
        json.writeArrayFieldStart("changes");
        for (AddressPlan.Change change : changes) {
            json.writeStartObject();
            json.writeStringField("key", change.key());
            json.writeStringField("former", change.former().orElse(null));
            json.writeStringField("outer", change.outer().orElse(null));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
