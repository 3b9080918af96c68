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
import io.github.raftns.rpc.wire.ReadBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ns backup}, which has a node write a backup and downloads it. */
@Command(
        name = "backup",
        description = {
            "Writes the cluster's state to one verified file.",
            "A new cluster starts from it with raft.restoreFrom."
        },
        footer = "  ns backup raftns.backup")
public final class BackupCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions admin;

    @Parameters(paramLabel = "FILE", description = "The file to write, on this host.")
    private Path file;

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
        AdminCaller.Outcome source;
        try (BackupTarget target = BackupTarget.create(file, force);
                AdminCaller caller = admin.open()) {
            source = fetch(caller, target);
            target.finish();
        } catch (IOException unwritable) {
            throw new CliFailure("cannot write " + file + ": " + FileProblems.text(unwritable));
        }
        print(admin.ns(), source.node(), source.reply().getBackup());
        return 0;
    }

    /** Downloads a whole backup from one node. Backups of two nodes differ, so a broken download starts over. */
    private AdminCaller.Outcome fetch(AdminCaller caller, BackupTarget target) throws CliFailure, IOException {
        AdminRequest begin = AdminRequest.newBuilder()
                .setBeginBackup(BeginBackup.newBuilder().setStale(stale))
                .build();
        while (true) {
            AdminCaller.Outcome begun = caller.call(begin);
            Optional<String> problem =
                    download(caller, begun.node(), begun.done().getBackup(), target);
            if (problem.isEmpty()) {
                return begun;
            }
            String state = "the download from " + begun.node() + " broke off: " + problem.get();
            caller.pause(state);
            caller.noteOnce(state + "; starting over");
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

    private void print(NsContext ns, HostPort node, BackupHandle backup) {
        if (!ns.json()) {
            ns.print("wrote " + file + ": " + backup.getRows() + (backup.getRows() == 1 ? " row, " : " rows, ")
                    + backup.getBytes() + " bytes, at index " + backup.getIndex() + " of history "
                    + backup.getHistoryId() + ", from " + node);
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
                        stale));
    }

    private record Report(
            String file,
            long bytes,
            long rows,
            String historyId,
            long index,
            String digest,
            String address,
            boolean stale) {}
}
