package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.FileProblems;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.BackupHandle;
import io.github.raftns.rpc.wire.BeginBackup;
import io.github.raftns.rpc.wire.ExpectBackups;
import io.github.raftns.rpc.wire.ReadBackup;
import io.github.raftns.rpc.wire.RecordBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code ns backup}, which has a node write a backup, downloads it, and tells the cluster that it has. */
@Command(
        name = "backup",
        description = {
            "Writes the cluster's state to one verified file.",
            "A new cluster starts from it with raft.restoreFrom."
        },
        footer = {"  ns backup raftns.backup", "  ns backup --keep 7 /var/lib/raftns-backups"})
public final class BackupCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions admin;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "The file to write on this host, or with --keep a directory.")
    private Path path;

    @Option(
            names = "--keep",
            paramLabel = "N",
            description = "Write a new file into the directory, and then delete all but the last N that were written"
                    + " in this way. The cluster then expects regular backups.")
    private int keep;

    @Option(
            names = "--stale",
            description = "Take the state of the node that is asked as it is."
                    + " This needs no leader, and may miss the latest writes.")
    private boolean stale;

    @Option(names = "--force", description = "Replace FILE if it exists.")
    private boolean force;

    BackupCommand() {}

    @Override
    public Integer call() throws CliFailure {
        try {
            if (spec.commandLine().getParseResult().hasMatchedOption("--keep")) {
                require(keep > 0, "--keep must be at least 1, not " + keep);
                require(!force, "--keep replaces no file, so leave out --force");
                require(!stale, "a stale backup may be older than those that --keep would delete; name a file for it");
                require(!path.toString().isEmpty(), "the name of the directory is empty");
                addToSeries();
            } else {
                writeFile();
            }
        } catch (IOException unwritable) {
            throw new CliFailure("cannot write " + path + ": " + FileProblems.text(unwritable));
        }
        return 0;
    }

    private void require(boolean holds, String problem) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), problem);
        }
    }

    private void writeFile() throws CliFailure, IOException {
        try (BackupTarget target = BackupTarget.create(path, force);
                AdminCaller caller = admin.open()) {
            AdminCaller.Outcome source = fetch(caller, target);
            target.publish(path);
            if (!stale) { // the state of a node that is cut off may have any age
                recordWritten(caller);
            }
            print(path, source, List.of());
        }
    }

    private void addToSeries() throws CliFailure, IOException {
        // This comes first, so that a job which never gets to write its file raises the alert too.
        expectBackups();
        try (AdminCaller caller = admin.open()) {
            BackupSeries series = BackupSeries.in(path, admin.ns()::note);
            try (BackupTarget target = BackupTarget.in(path, false)) {
                target.deleteAbandoned(admin.ns()::note);
                AdminCaller.Outcome source = fetch(caller, target);
                BackupSeries.Backup written = series.read(target.temporary())
                        .orElseThrow(() -> new CliFailure(source.node()
                                + " writes a format that this ns cannot keep; use the ns of that node's release"));
                target.publish(written.file());
                recordWritten(caller);
                print(written.file(), source, series.deleteOlder(written, keep));
            }
        }
    }

    /** A failure is only a warning. The request has a caller of its own, so that the backup keeps all its time. */
    private void expectBackups() throws CliFailure {
        AdminCaller caller = admin.open();
        try (caller) {
            caller.call(AdminRequest.newBuilder()
                            .setExpectBackups(ExpectBackups.getDefaultInstance())
                            .build())
                    .done();
        } catch (CliFailure failed) {
            admin.ns().note("warning: the cluster has not recorded that backups are due: " + failed.getMessage());
        }
    }

    /** A failure is only a warning, because the backup is as good without its record. */
    private void recordWritten(AdminCaller caller) {
        try {
            caller.call(AdminRequest.newBuilder()
                            .setRecordBackup(RecordBackup.getDefaultInstance())
                            .build())
                    .done();
        } catch (CliFailure failed) {
            admin.ns()
                    .note("warning: the backup is written, but the cluster's metrics may not count it: "
                            + failed.getMessage());
        }
    }

    /**
     * Downloads a whole backup from one node, and verifies it. Backups of two nodes differ, so a broken download starts
     * over. A node that cannot write one, as on a full disk, is passed over.
     */
    private AdminCaller.Outcome fetch(AdminCaller caller, BackupTarget target) throws CliFailure, IOException {
        AdminRequest begin = AdminRequest.newBuilder()
                .setBeginBackup(BeginBackup.newBuilder().setStale(stale))
                .build();
        int otherNodes = admin.ns().addresses().size() - 1;
        while (true) {
            AdminCaller.Outcome begun = caller.call(begin);
            if (begun.reply().getResult() == AdminResult.REFUSED && otherNodes > 0) {
                otherNodes--;
                caller.noteOnce(begun.node() + " refuses: " + begun.reply().getMessage());
            } else {
                Optional<String> problem =
                        download(caller, begun.node(), begun.done().getBackup(), target);
                if (problem.isEmpty()) {
                    target.verify();
                    return begun;
                }
                String state = "the download from " + begun.node() + " broke off: " + problem.get();
                caller.pause(state);
                caller.noteOnce(state + "; starting over");
            }
            caller.askLast(begun.node());
        }
    }

    /** Returns why the download must start over, or nothing when the node has sent the end of the backup. */
    private static Optional<String> download(
            AdminCaller caller, HostPort node, BackupHandle backup, BackupTarget target)
            throws CliFailure, IOException {
        target.begin(backup.getBytes());
        while (true) {
            AdminRequest read = AdminRequest.newBuilder()
                    .setReadBackup(ReadBackup.newBuilder()
                            .setBackupId(backup.getBackupId())
                            .setOffset(target.writtenBytes()))
                    .build();
            AdminReply reply;
            try {
                reply = caller.callOnce(node, read);
            } catch (CallFailed lost) {
                return Optional.of(lost.getMessage());
            }
            if (reply.getResult() == AdminResult.UNAVAILABLE) {
                return Optional.of(reply.getMessage());
            } else if (reply.getResult() != AdminResult.DONE) {
                throw new CliFailure(node + " refuses the download: " + reply.getMessage());
            } else if (reply.getChunk().isEmpty()) {
                return Optional.empty();
            } else {
                target.append(reply.getChunk().toByteArray());
            }
        }
    }

    private void print(Path file, AdminCaller.Outcome source, List<Path> deleted) {
        NsContext ns = admin.ns();
        HostPort node = source.node();
        BackupHandle backup = source.reply().getBackup();
        if (!ns.json()) {
            ns.print("wrote " + file + ": " + backup.getRows() + (backup.getRows() == 1 ? " row, " : " rows, ")
                    + backup.getBytes() + " bytes, at index " + backup.getIndex() + " of history "
                    + backup.getHistoryId() + ", from " + node);
            deleted.forEach(old -> ns.print("deleted " + old));
            return;
        }
        Json.print(
                ns.out(),
                new Report(
                        file.toString(),
                        backup.getBytes(),
                        backup.getRows(),
                        backup.getHistoryId(),
                        backup.getIndex(),
                        backup.getDigest(),
                        node.toString(),
                        stale,
                        Json.texts(deleted)));
    }

    private record Report(
            String file,
            long bytes,
            long rows,
            String historyId,
            long index,
            String digest,
            String address,
            boolean stale,
            List<String> deleted) {}
}
