package io.github.raftns.lab.network;

import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Delays the syncs of servers by a preloaded library, as a slow disk would. Needs a C compiler. */
public final class SlowSyncs {
    private final Path library;

    private SlowSyncs(Path library) {
        this.library = library;
    }

    public static SlowSyncs compile(Lab lab) throws IOException, InterruptedException {
        Path source = Files.createTempDirectory(lab.directory(""), "syncs").resolve("slow-sync.c");
        Path library = source.resolveSibling("slow-sync.so");
        try (InputStream text = SlowSyncs.class.getResourceAsStream("/slow-sync.c")) {
            Files.copy(text, source);
        }
        Command.run(
                "cc", "-Wall", "-Wextra", "-Werror", "-shared", "-fPIC", "-o", library.toString(), source.toString());
        return new SlowSyncs(library);
    }

    /** Returns the command that runs the server of this number. Its syncs are not delayed at first. */
    public List<String> wrapper(int server) {
        return List.of("env", "LD_PRELOAD=" + library, "SLOW_SYNC=" + delayFile(server));
    }

    public void delay(int server, Duration eachSync) throws IOException {
        Files.write(delayFile(server), new byte[Math.toIntExact(eachSync.toMillis())]);
    }

    private Path delayFile(int server) {
        return library.resolveSibling("delay-" + server);
    }
}
