package io.github.raftns.cli.command.kv;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.FileProblems;
import io.github.raftns.cli.command.FirstAnswer;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.compare.OwnNamespaces;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.JsonRecords;
import io.github.raftns.rpc.codec.KvTableBody;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvNamespace;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.core.json.JsonWriteFeature;

/** Implements {@code ns export-kv}, which writes the key-value items into a file for a stock NameServer. */
@Command(
        name = "export-kv",
        description = "Writes the key-value items (order topics too) as the kvConfig.json of a stock NameServer.",
        footer = "  ns export-kv kvConfig.json --force")
public final class ExportKvCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Parameters(
            paramLabel = "FILE",
            description = "The file; stock's default is ~/namesrv/kvConfig.json, its property kvConfigPath.")
    private Path file;

    @Option(
            names = "--force",
            description = "Replace the content of an existing file, which keeps its owner."
                    + " Differing content is first copied to FILE.before-export.")
    private boolean force;

    ExportKvCommand() {}

    private record StockFile(SortedMap<String, SortedMap<String, String>> configTable) {}

    private record Report(String file, String node, int items) {}

    @Override
    public Integer call() throws CliFailure {
        Answer<Map<String, EncodedBody>> read;
        try (Nodes nodes = ns.connect()) {
            ClusterStatus cluster = ClusterStatus.take(nodes, ns.addresses());
            read = FirstAnswer.of(ns, nodes, cluster.leaderFirst(), ExportKvCommand::tables);
            FirstAnswer.warnUnlessFromLeader(ns, cluster, read, "the items may be out of date");
        }
        StockFile content = decoded(read);
        write(content);
        int items = content.configTable().values().stream().mapToInt(Map::size).sum();
        if (ns.json()) {
            Json.print(ns.out(), new Report(file.toString(), read.address().toString(), items));
        } else {
            ns.print(items + (items == 1 ? " item" : " items") + " written to " + file + " (" + read.address() + ")");
        }
        return 0;
    }

    private static Map<String, EncodedBody> tables(NodeConnection node) throws CallFailed {
        Map<String, EncodedBody> tables = new TreeMap<>();
        for (String name : node.kvNamespaces().getNamesList()) {
            KvNamespace namespace = new KvNamespace(name);
            if (!OwnNamespaces.contains(namespace)) {
                node.kvTable(namespace).ifPresent(table -> tables.put(name, table));
            }
        }
        return tables;
    }

    private static StockFile decoded(Answer<Map<String, EncodedBody>> read) throws CliFailure {
        SortedMap<String, SortedMap<String, String>> tables = new TreeMap<>();
        try {
            for (Map.Entry<String, EncodedBody> table : read.value().entrySet()) {
                tables.put(table.getKey(), KvTableBody.decode(table.getValue()));
            }
        } catch (BodyException unreadable) {
            throw new CliFailure("the items of " + read.address() + " cannot be read: " + unreadable.getMessage());
        }
        return new StockFile(tables);
    }

    /** The file is in ASCII, because RocketMQ 4.x reads it in the encoding of its locale. */
    private void write(StockFile items) throws CliFailure {
        byte[] content = JsonRecords.MAPPER
                .writer()
                .with(JsonWriteFeature.ESCAPE_NON_ASCII)
                .writeValueAsBytes(items);
        try {
            if (force && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                saveUnlessEqual(content);
                Files.write(file, content);
            } else {
                createParents(file.toAbsolutePath());
                inheritOwner(Files.write(file, content, StandardOpenOption.CREATE_NEW));
            }
        } catch (FileAlreadyExistsException exists) {
            throw new CliFailure(file + " exists; name another file, or replace it with --force");
        } catch (IOException failed) {
            throw new CliFailure(file + " cannot be written: " + FileProblems.text(failed));
        }
    }

    /** The file may be the only copy of items that were never imported. */
    private void saveUnlessEqual(byte[] content) throws CliFailure, IOException {
        if (!Files.isRegularFile(file) || Arrays.equals(Files.readAllBytes(file), content)) {
            return;
        }
        Path copy = file.resolveSibling(file.getFileName() + ".before-export");
        try {
            Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (IOException failed) {
            throw new CliFailure(
                    file + " is unchanged, because it cannot be copied to " + copy + ": " + FileProblems.text(failed));
        }
        ns.note("the former content is in " + copy);
    }

    /** A stock server that has never had an item has no directory for its file. */
    private static void createParents(Path absolute) throws IOException {
        Path parent = absolute.getParent();
        if (parent != null && Files.notExists(parent, LinkOption.NOFOLLOW_LINKS)) {
            createParents(parent);
            inheritOwner(Files.createDirectory(parent));
        }
    }

    /** Gives what root has created to the owner of its directory, since the stock server must write there later. */
    private static void inheritOwner(Path created) {
        try {
            Files.getFileAttributeView(created, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setOwner(Files.getOwner(created.toAbsolutePath().getParent()));
        } catch (IOException notPermitted) {
            // Only root may give a file away, so any other caller keeps it.
        }
    }
}
