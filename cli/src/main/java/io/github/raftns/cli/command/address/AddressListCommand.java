package io.github.raftns.cli.command.address;

import io.github.raftns.cli.command.BrokerFilter;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterFilter;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.OuterPorts;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.command.kv.KvCommand;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.rpc.inspect.OuterAddressText;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.HostPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns address list}. */
@Command(
        name = "list",
        description = {
            "Lists the registered and outer address of each broker, and the mappings whose broker is not in the routes.",
            "It warns of brokers without a mapping, and of mappings that are ignored. A warning does not change the exit code."
        },
        footer = "  ns address list")
final class AddressListCommand implements Callable<Integer> {
    // AddressFile uses these constants to parse the printed table.
    static final List<String> COLUMNS = List.of("BROKER", "ID", "REGISTERED", "OUTER");
    static final String ABSENT = "absent";
    static final String NONE = "none:";

    @ParentCommand
    private AddressCommand parent;

    @Mixin
    private KvCommand.Reading reading;

    @Mixin
    private ClusterFilter cluster;

    @Mixin
    private BrokerFilter broker;

    /** @param id empty if the broker is not in the routes */
    private record Row(BrokerName broker, Optional<BrokerId> id, BrokerAddress registered, Optional<HostPort> outer) {}

    AddressListCommand() {}

    @Override
    public Integer call() throws CliFailure {
        NsContext ns = parent.ns();
        AddressTable table;
        try (NameServerClient client = NameServerClient.start(ns.clientOptions())) {
            table = AddressTable.read(ns, reading.of(client));
        }
        OuterAddresses addresses = table.addresses();
        List<Row> rows = chosen(table, rows(table, addresses));
        List<String> warnings = new ArrayList<>();
        addresses.ignored().forEach((key, reason) -> warnings.add(OuterAddressText.ignored(key, reason)));
        rows.stream()
                .filter(row -> addresses.lacks(row.broker(), row.registered()))
                .forEach(row -> warnings.add(OuterAddressText.missing(addresses, row.broker(), row.registered())));
        if (ns.json()) {
            Json.print(ns.out(), new Report(rows.stream().map(BrokerJson::new).toList(), warnings));
        } else {
            print(ns, rows);
        }
        warnings.forEach(warning -> ns.note("warning: " + warning));
        OuterPorts.warnUnlessOnEverywhere(ns, table.nodes());
        return 0;
    }

    /** Applies the filters. An absent broker's mapping belongs to the cluster of the other brokers of its name. */
    private List<Row> chosen(AddressTable table, List<Row> all) throws CliFailure {
        Predicate<String> isCluster = cluster.among(
                table.brokers().stream().map(each -> each.cluster().value()));
        Set<BrokerName> names = table.brokers().stream()
                .filter(each -> isCluster.test(each.cluster().value()))
                .map(BrokerIdentity::name)
                .collect(Collectors.toSet());
        Predicate<String> isBroker =
                broker.among(all.stream().map(row -> row.broker().value()));
        List<Row> chosen = all.stream()
                .filter(row -> isBroker.test(row.broker().value())
                        && (cluster.name().isEmpty() || names.contains(row.broker())))
                .toList();
        if (chosen.isEmpty() && broker.name().isPresent()) {
            throw cluster.lacks(broker.name().get());
        }
        return chosen;
    }

    private static List<Row> rows(AddressTable table, OuterAddresses addresses) {
        Stream<Row> routed = table.brokers().stream()
                .map(broker -> new Row(
                        broker.name(),
                        Optional.of(broker.id()),
                        broker.address(),
                        addresses.find(broker.name(), broker.address())));
        Stream<Row> absent = addresses.mappings().values().stream()
                .filter(mapping -> !table.hasBrokerOf(mapping))
                .map(mapping -> new Row(
                        mapping.broker(),
                        Optional.empty(),
                        mapping.registered(),
                        addresses.find(mapping.broker(), mapping.registered())));
        return Stream.concat(routed, absent)
                .sorted(Comparator.comparing(Row::broker))
                .toList();
    }

    private static void print(NsContext ns, List<Row> rows) {
        Table table = new Table(COLUMNS.toArray(String[]::new));
        for (Row row : rows) {
            table.row(
                    row.broker(),
                    row.id().map(id -> Long.toString(id.value())).orElse(ABSENT),
                    row.registered(),
                    row.outer().map(HostPort::toString).orElse(NONE + " outer clients get " + row.registered()));
        }
        table.printTo(ns.out());
    }

    private record Report(List<BrokerJson> brokers, List<String> warnings) {}

    private record BrokerJson(String name, Optional<Long> id, String registered, Optional<String> outer) {
        BrokerJson(Row row) {
            this(
                    row.broker().value(),
                    row.id().map(BrokerId::value),
                    row.registered().value(),
                    row.outer().map(HostPort::toString));
        }
    }
}
