package io.github.raftns.cli.command.inspect;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.FileProblems;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.manage.BackupTarget;
import io.github.raftns.rpc.offline.BackupContent;
import io.github.raftns.rpc.offline.DirectorySummary.LogRange;
import io.github.raftns.rpc.offline.DirectorySummary.StoreKind;
import io.github.raftns.rpc.offline.OfflineDirectory;
import io.github.raftns.rpc.offline.OfflineDirectory.Backup;
import io.github.raftns.rpc.offline.OfflineDirectory.State;
import io.github.raftns.rpc.offline.OfflineFailure;
import io.github.raftns.rpc.time.SystemTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements {@code ns inspect}, which reads a data directory or a backup with the server's code and asks no node. */
@Command(
        name = "inspect",
        description = {
            "Checks a backup file, or a stopped node's data directory, without changing it.",
            "It prints a summary, the log or the rows, or saves the state as a backup."
        },
        footer = {
            "  ns inspect raftns.backup",
            "  ns inspect /var/lib/raftns/data",
            "  ns inspect data --log --last 20",
            "  ns inspect data/set-aside/20260102T030405Z-damaged --rows --prefix kv/",
            "  ns inspect data --backup raftns.backup --apply-log"
        })
public final class InspectCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "PATH", description = "A backup file, a raft.dataDir, or a folder in its set-aside.")
    private Path path;

    @Option(names = "--log", description = "Print the log entries, one on each line.")
    private boolean log;

    @Option(names = "--from", paramLabel = "INDEX", description = "With --log: the first entry.")
    private long from;

    @Option(names = "--to", paramLabel = "INDEX", description = "With --log: the last entry.")
    private long to = Long.MAX_VALUE;

    @Option(names = "--last", paramLabel = "N", description = "With --log: only the last N of those entries.")
    private long last = Long.MAX_VALUE;

    @Option(names = "--rows", description = "Print the rows of the state, one on each line.")
    private boolean rows;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "With --rows: only keys that start with this, such as kv/ or topics/broker-a/.")
    private String prefix = "";

    @Option(names = "--backup", paramLabel = "FILE", description = "Save the state as a backup for raft.restoreFrom.")
    private Path backup;

    @Option(names = "--force", description = "With --backup: replace FILE if it exists.")
    private boolean force;

    @Option(
            names = "--store",
            paramLabel = "NAME",
            description = "With --rows or --backup: read state, saved-state or snapshot."
                    + " Default: the newest that is not damaged.")
    private StoreKind store;

    @Option(
            names = "--apply-log",
            description = "With --rows or --backup: also apply the log entries that follow the state,"
                    + " committed or not, as ns recover does.")
    private boolean applyLog;

    InspectCommand() {}

    @Override
    public Integer call() throws CliFailure {
        checkOptions();
        OfflineDirectory.Opener opener = ServiceLoader.load(OfflineDirectory.Opener.class)
                .findFirst()
                .orElseThrow(() -> new CliFailure(
                        "inspect needs the server's jars on the class path; run bin/ns of a release or a checkout"));
        try {
            return Files.isRegularFile(path) ? inspectBackup(opener) : inspectDirectory(opener);
        } catch (OfflineFailure failure) {
            throw new CliFailure(failure.getMessage());
        }
    }

    private int inspectBackup(OfflineDirectory.Opener opener) throws OfflineFailure {
        for (String option : List.of("--log", "--backup", "--store", "--apply-log")) {
            require(!isGiven(option), option + " needs a data directory, and " + path + " is a file");
        }
        BackupContent content;
        if (rows) {
            InspectPrinter printer = new InspectPrinter(ns);
            content = opener.readBackup(path, prefix, printer::printRow);
            noteIfNoRow(printer);
        } else {
            Map<String, Long> kinds = new TreeMap<>();
            content = opener.readBackup(path, "", row -> InspectPrinter.count(row, kinds));
            BackupReport.of(path, content, kinds).print(ns, now());
        }
        content.problems().forEach(ns::note);
        return content.problems().isEmpty() ? 0 : 1;
    }

    private int inspectDirectory(OfflineDirectory.Opener opener) throws OfflineFailure, CliFailure {
        try (OfflineDirectory directory = opener.open(path)) {
            try {
                run(directory);
            } finally {
                directory.problems().forEach(ns::note);
            }
            if (backup != null || directory.problems().isEmpty()) {
                return 0;
            }
            ns.note("if files are damaged, the node heals from the leader at its start; if no other node has the data,"
                    + " save what is left with --backup <FILE> --apply-log, and see docs/operations/recovery.md");
            return 1;
        }
    }

    private void checkOptions() {
        require(
                Stream.of("--log", "--rows", "--backup").filter(this::isGiven).count() <= 1,
                "give only one of --log, --rows and --backup");
        requireWith(List.of("--from", "--to", "--last"), "--log");
        requireWith(List.of("--prefix"), "--rows");
        requireWith(List.of("--force"), "--backup");
        requireWith(List.of("--store", "--apply-log"), "--rows", "--backup");
        require(from >= 0 && to >= 0, "an index cannot be negative: " + Math.min(from, to));
        require(from <= to, "--from " + from + " is after --to " + to);
        require(last > 0, "--last must be at least 1, not " + last);
        require(!path.toString().isEmpty(), "PATH is empty");
    }

    private void requireWith(List<String> options, String... modes) {
        for (String option : options) {
            require(
                    !isGiven(option) || Stream.of(modes).anyMatch(this::isGiven),
                    option + " needs " + String.join(" or ", modes));
        }
    }

    private boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    private void require(boolean holds, String problem) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), problem);
        }
    }

    private void run(OfflineDirectory directory) throws OfflineFailure, CliFailure {
        InspectPrinter printer = new InspectPrinter(ns);
        if (log) {
            printLog(directory, printer);
        } else if (rows) {
            printRows(directory, printer);
        } else if (backup != null) {
            saveBackup(directory, printer);
        } else {
            InspectSummary.of(path, directory).print(ns);
        }
    }

    private void printLog(OfflineDirectory directory, InspectPrinter printer) throws OfflineFailure {
        Optional<LogRange> range = directory.summary().log();
        if (range.isPresent()) {
            long end = Math.min(to, range.get().lastIndex());
            directory.forEachEntry(Math.max(from, end - last + 1), end, printer::printEntry);
            if (printer.isEmpty() || (isGiven("--from") && from < range.get().firstIndex())) {
                ns.note("the log has "
                        + InspectPrinter.entries(
                                range.get().firstIndex(), range.get().lastIndex()));
            }
        }
    }

    private void printRows(OfflineDirectory directory, InspectPrinter printer) throws OfflineFailure {
        State state = directory.state(Optional.ofNullable(store), applyLog);
        state.forEachRow(prefix, printer::printRow);
        noteIfNoRow(printer);
        ns.note(InspectPrinter.describe(state.coverage()));
    }

    private void noteIfNoRow(InspectPrinter printer) {
        if (printer.isEmpty()) {
            ns.note("no row has a key that starts with '" + prefix + "'");
        }
    }

    private void saveBackup(OfflineDirectory directory, InspectPrinter printer) throws OfflineFailure, CliFailure {
        try {
            Path parent = backup.toAbsolutePath().getParent();
            if (parent != null && parent.toRealPath().startsWith(path.toRealPath())) {
                throw new CliFailure(backup + " is inside " + path + ", which must not change; name a file elsewhere");
            }
            try (BackupTarget target = BackupTarget.create(backup, force)) {
                State state = directory.state(Optional.ofNullable(store), applyLog);
                Backup written = state.writeBackup(target.temporary(), now());
                target.publish(backup);
                printer.printBackup(backup, written, state.coverage());
            }
        } catch (IOException unwritable) {
            throw new CliFailure("cannot write " + backup + ": " + FileProblems.text(unwritable));
        }
    }

    private static Instant now() {
        try (SystemTime time = new SystemTime("ns-inspect")) {
            return Instant.ofEpochMilli(time.millis());
        }
    }
}
