package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.FileProblems;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.rpc.tls.ClusterKey;
import io.github.raftns.rpc.tls.PrivateFiles;
import io.github.raftns.rpc.tls.TlsFault;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns keygen}, which writes a new cluster key. */
@Command(
        name = "keygen",
        description = {
            "Writes a new cluster key, with which the nodes recognize each other.",
            "Run it once for a cluster, and copy the file to every node. It never replaces a file."
        },
        footer = {"  ns keygen", "  ns keygen new.pem"})
public final class KeygenCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            defaultValue = ClusterKey.FILE_NAME,
            description = "The file to create. Default: ${DEFAULT-VALUE}")
    private Path file;

    KeygenCommand() {}

    @Override
    public Integer call() throws CliFailure {
        if (file.getFileName() == null
                || file.toString().isEmpty()
                || file.toString().equals("-")) {
            throw new CliFailure("name a file for the key, such as " + ClusterKey.FILE_NAME);
        }
        try {
            PrivateFiles.create(file, ClusterKey.generate());
        } catch (FileAlreadyExistsException exists) {
            throw new CliFailure(file + " exists; name another file");
        } catch (IOException unwritable) {
            throw new CliFailure("cannot write " + file + ": " + FileProblems.text(unwritable));
        } catch (TlsFault failed) {
            throw new CliFailure(failed.getMessage());
        }
        if (ns.json()) {
            Json.print(ns.out(), Map.of("file", file.toString()));
        } else {
            ns.print("Wrote " + file + ". Put it beside each node's file as " + ClusterKey.FILE_NAME
                    + ", readable only by the node's user.");
        }
        return 0;
    }
}
