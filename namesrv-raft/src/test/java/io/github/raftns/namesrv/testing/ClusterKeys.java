package io.github.raftns.namesrv.testing;

import io.github.raftns.rpc.tls.ClusterKey;
import io.github.raftns.rpc.tls.PrivateFiles;
import io.github.raftns.rpc.tls.TlsFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Gives the nodes of a test their cluster key. */
public final class ClusterKeys {
    private ClusterKeys() {}

    /** Writes a key where the nodes whose files lie in this directory look for it, unless one is there. */
    public static void writeInto(Path directory) {
        try {
            Path file = Files.createDirectories(directory).resolve(ClusterKey.FILE_NAME);
            if (Files.notExists(file)) {
                PrivateFiles.create(file, ClusterKey.generate());
            }
        } catch (IOException | TlsFault failure) {
            throw new AssertionError(failure);
        }
    }
}
