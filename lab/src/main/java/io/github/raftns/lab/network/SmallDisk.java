package io.github.raftns.lab.network;

import io.github.raftns.lab.process.ResourceHolder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Moves a directory onto a small file system of its own, which can be filled. Needs root; owned by the test thread. */
public final class SmallDisk implements AutoCloseable {
    private static final String MOUNT =
            "mv \"$0\" \"$0.moved\" && mkdir \"$0\" && mount -t tmpfs -o size=512m tmpfs \"$0\""
                    + " && cp -a \"$0.moved/.\" \"$0\" && rm -r \"$0.moved\"";
    private static final String UNMOUNT =
            "rm -f \"$0/filler\"; cp -a \"$0\" \"$0.moved\"; umount -l \"$0\" && mv -T \"$0.moved\" \"$0\"";

    private final Path filler;
    private final ResourceHolder mount;

    /** No process may use the directory now, or when this is closed. */
    public SmallDisk(Path directory) throws InterruptedException {
        filler = directory.resolve("filler");
        mount = RootAccess.require(
                "a file system of its own",
                () -> ResourceHolder.begin(List.of(), MOUNT, UNMOUNT, List.of(directory.toString())));
    }

    /** Takes all the room that is left. */
    public void fill() throws IOException {
        try (OutputStream out = Files.newOutputStream(filler, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            byte[] block = new byte[1 << 20];
            while (true) {
                out.write(block);
            }
        } catch (IOException failure) {
            if (!String.valueOf(failure.getMessage()).contains("No space left")) {
                throw failure;
            }
        }
    }

    public void makeRoom() throws IOException {
        Files.delete(filler);
    }

    @Override
    public void close() {
        mount.close();
    }
}
