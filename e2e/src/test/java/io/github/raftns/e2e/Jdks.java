package io.github.raftns.e2e;

import io.github.raftns.lab.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds other Java installations under {@code /usr/lib/jvm}, or where a system property says. */
public final class Jdks {
    private static final Path INSTALLED = Path.of("/usr/lib/jvm");
    private static final Pattern JAVA_VERSION = Pattern.compile("version \"(?:1\\.)?(\\d+(?:\\.0\\.[1-9]\\d*)?)");

    private Jdks() {}

    public static Path newest() throws IOException, InterruptedException {
        return find("raftns.newestJdk", "25 or newer", version -> version.feature() >= 25);
    }

    public static Path java8() throws IOException, InterruptedException {
        return find("raftns.jdk8", "8", version -> version.feature() == 8);
    }

    /** Returns a Java that fails on the control groups of newer kernels. */
    public static Path earlyJava17() throws IOException, InterruptedException {
        return find(
                "raftns.earlyJdk17", "17.0.0 to 17.0.4", version -> version.feature() == 17 && version.update() < 5);
    }

    private static Path find(String property, String needed, Predicate<Runtime.Version> fits)
            throws IOException, InterruptedException {
        TreeMap<Runtime.Version, Path> byVersion = new TreeMap<>();
        for (Path home : candidates(System.getProperty(property))) {
            Path java = home.resolve("bin/java");
            Matcher version = JAVA_VERSION.matcher(Files.exists(java) ? Command.run(java.toString(), "-version") : "");
            if (version.find()) {
                byVersion.put(Runtime.Version.parse(version.group(1)), home);
            }
        }
        return byVersion.descendingKeySet().stream()
                .filter(fits)
                .findFirst()
                .map(byVersion::get)
                .orElseThrow(() -> new IllegalStateException(
                        "This test needs Java %s, and found %s. Install one under %s, or name it with -D%s=DIR."
                                .formatted(needed, byVersion, INSTALLED, property)));
    }

    private static List<Path> candidates(String named) throws IOException {
        if (named != null) {
            return List.of(Path.of(named));
        }
        try (Stream<Path> homes = Files.isDirectory(INSTALLED) ? Files.list(INSTALLED) : Stream.empty()) {
            return homes.toList();
        }
    }
}
