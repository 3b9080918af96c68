package io.github.raftns.cli.command.kv;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.FirstAnswer;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.NodeStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns import-kv}, which imports the key-value configuration of a stock NameServer. */
@Command(
        name = "import-kv",
        description = {
            "Imports the key-value configuration (order topics too) of a stock NameServer from its kvConfig.json.",
            "The whole file is checked before the first write. Equal items are skipped, so the command can be run "
                    + "again.",
            "Exits with 1 when an item was not written because the cluster has another value, or failed."
        },
        footer = "  ns import-kv kvConfig.json --dry-run")
public final class ImportKvCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Parameters(
            paramLabel = "FILE",
            description = "The file; stock's default is ~/namesrv/kvConfig.json, its property kvConfigPath.")
    private Path file;

    @Option(names = "--dry-run", description = "Show what would be done, and write nothing.")
    private boolean dryRun;

    @Option(names = "--overwrite", description = "Replace items that have another value in the cluster.")
    private boolean overwrite;

    ImportKvCommand() {}

    @Override
    public Integer call() throws CliFailure {
        KvFile read = KvFile.read(file);
        if (KvFile.isOlderCopy(file)) {
            ns.note(file
                    + " is the backup that a stock NameServer makes before each write: the last change is not in it");
        }
        HostPort address;
        KvImport plan;
        try (Nodes nodes = ns.connect()) {
            // The status request proves that the server is a raftns node. A stock NameServer would accept the items
            // too.
            Answer<NodeStatus> asked = FirstAnswer.of(ns, nodes, ns.addresses(), NodeConnection::status);
            address = asked.address();
            NodeConnection node = connection(nodes, address);
            plan = KvImport.plan(nodes, address, read, overwrite);
            if (!dryRun) {
                plan.write(node);
            }
        }
        if (ns.json()) {
            Json.print(ns.out(), report(address, plan, read));
        } else {
            print(address, plan, read);
        }
        return complain(address, plan) ? 1 : 0;
    }

    private static NodeConnection connection(Nodes nodes, HostPort address) throws CliFailure {
        Answer<NodeConnection> opened = nodes.open(address);
        if (!opened.given()) {
            throw new CliFailure(address + ": " + opened.problem());
        }
        return opened.value();
    }

    /** Reports the items that failed or were not overwritten, and returns whether there are any. */
    private boolean complain(HostPort address, KvImport plan) {
        plan.items().stream()
                .filter(item -> item.outcome() == KvImport.Outcome.FAILED)
                .findFirst()
                .ifPresent(item -> ns.note(item.key() + " was not confirmed by " + address + ": " + item.problem()
                        + "; fix that and run the command again, which skips the items already written"));
        long kept = plan.count(KvImport.Outcome.KEPT);
        if (kept > 0) {
            ns.note(kept + (kept == 1 ? " item has" : " items have")
                    + " another value in the cluster; --overwrite replaces "
                    + (kept == 1 ? "it" : "them"));
        }
        return kept > 0 || plan.count(KvImport.Outcome.FAILED) > 0;
    }

    private void print(HostPort address, KvImport plan, KvFile read) {
        List<KvImport.Item> shown = new ArrayList<>(plan.items());
        shown.removeIf(item -> item.outcome() == KvImport.Outcome.EQUAL);
        if (!shown.isEmpty()) {
            Table table = new Table("NAMESPACE", "KEY", "VALUE", "IN THE CLUSTER", "WHAT");
            for (KvImport.Item item : shown) {
                table.row(
                        item.key().namespace(),
                        item.key().key(),
                        KvFile.shortened(item.value().text()),
                        item.here() == null ? "" : KvFile.shortened(item.here()),
                        item.outcome().text(dryRun));
            }
            table.printTo(ns.out());
        }
        List<String> counts = new ArrayList<>();
        for (KvImport.Outcome outcome : KvImport.Outcome.values()) {
            if (plan.count(outcome) > 0) {
                counts.add(plan.count(outcome) + " " + outcome.text(dryRun));
            }
        }
        if (!read.nulls().isEmpty()) {
            counts.add(read.nulls().size() + " without a value");
        }
        int all = read.items().size() + read.nulls().size();
        ns.print(all + (all == 1 ? " item" : " items")
                + (counts.isEmpty() ? "" : ": " + String.join(", ", counts))
                + (dryRun ? " (nothing was written; asked " : " (") + address + ")");
    }

    private Report report(HostPort address, KvImport plan, KvFile read) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (KvImport.Outcome outcome : KvImport.Outcome.values()) {
            counts.put(outcome.name().toLowerCase(Locale.ROOT), plan.count(outcome));
        }
        counts.put("without_value", (long) read.nulls().size());
        return new Report(
                file.toString(),
                address.toString(),
                dryRun,
                counts,
                plan.items().stream().map(item -> new ItemJson(item, dryRun)));
    }

    private record Report(String file, String node, boolean dryRun, Map<String, Long> counts, Stream<ItemJson> items) {}

    private record ItemJson(
            String namespace,
            String key,
            String value,
            String here,
            String what,
            @JsonInclude(Include.NON_EMPTY) String problem) {
        ItemJson(KvImport.Item item, boolean dryRun) {
            this(
                    item.key().namespace().value(),
                    item.key().key(),
                    item.value().text(),
                    item.here(),
                    item.outcome().text(dryRun),
                    item.problem());
        }
    }
}
