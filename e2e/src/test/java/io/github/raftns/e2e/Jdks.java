package io.github.raftns.e2e;

import io.github.raftns.lab.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the oldest Java that the agent runs on, under {@code /usr/lib/jvm} or where a system property says. */
public final class Jdks {
    private static final Path INSTALLED = Path.of("/usr/lib/jvm");
    private static final String PROPERTY = "raftns.jdk8";

    private Jdks() {}

    public static Path java8() throws IOException, InterruptedException {
        List<Path> homes = candidates(System.getProperty(PROPERTY));
        for (Path home : homes) {
            Path java = home.resolve("bin/java");
            if (Files.exists(java) && Command.run(java.toString(), "-version").contains("version \"1.8.")) {
                return home;
            }
        }
        throw new IllegalStateException(
                "This test needs Java 8, which is not among %s. Install it under %s, or name it with -D%s=DIR."
                        .formatted(homes, INSTALLED, PROPERTY));
    }

    private static List<Path> candidates(String named) throws IOException {
        if (named != null) {
            return List.of(Path.of(named));
        }
        try (Stream<Path> homes = Files.isDirectory(INSTALLED) ? Files.list(INSTALLED) : Stream.empty()) {
            return homes.sorted().toList();
        }
    }
}
