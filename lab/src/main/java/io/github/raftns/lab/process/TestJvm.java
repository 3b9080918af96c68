package io.github.raftns.lab.process;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Provides the paths, flags and options of the JVM that runs the tests. No other class of the lab reads system
 * properties.
 */
public final class TestJvm {
    private TestJvm() {}

    /** The module's build directory: what is kept in it outlives a run and ends with {@code mvn clean}. */
    public static Path buildDirectory() {
        return Path.of(System.getProperty("basedir", ""), "target").toAbsolutePath();
    }

    /** The root of the project's working tree. */
    public static Path projectDirectory() {
        return Path.of(System.getProperty("raftns.basedir", "")).toAbsolutePath();
    }

    public static Path javaHome() {
        return Path.of(System.getProperty("java.home"));
    }

    static String java() {
        return javaHome().resolve("bin").resolve("java").toString();
    }

    /** Our own classes and libraries, as the tests see them. */
    public static String classPath() {
        return System.getProperty("java.class.path");
    }

    /** Returns the flags that a node and {@code ns} need. The build gives them to the tests too, so they stand once. */
    public static List<String> productFlags() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> flag.startsWith("--add-")
                        || flag.startsWith("--enable-native-access=")
                        || flag.startsWith("--sun-misc-unsafe-memory-access=")
                        || flag.startsWith("-Dcom.google.protobuf.")
                        || flag.startsWith("-Djdk.net.hosts.file="))
                .toList();
    }

    /** The Maven that runs this build, else the one on the PATH, else the project's wrapper. */
    public static String maven() {
        String home = System.getProperty("maven.home");
        if (home != null) {
            Path script = Path.of(home, "bin", "mvn");
            if (Files.isExecutable(script)) {
                return script.toString();
            }
        }
        boolean installed = Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "mvn")));
        return installed ? "mvn" : projectDirectory().resolve("mvnw").toString();
    }

    /** How many rounds of the long scenarios are asked for. */
    public static int rounds() {
        return rounds(1);
    }

    /** The same for a scenario that needs several rounds in every run. */
    public static int rounds(int byDefault) {
        int rounds = Integer.getInteger("raftns.rounds", byDefault);
        if (rounds < 1) {
            throw new IllegalArgumentException("raftns.rounds=" + rounds + " is no number of rounds");
        }
        return rounds;
    }

    /** The seed of a random scenario: {@code -Draftns.seed}, or else 1, and a new one in the long form. */
    public static long seed() {
        String seed = System.getProperty("raftns.seed");
        if (seed == null) {
            return isFullForm() ? ThreadLocalRandom.current().nextLong(Long.MAX_VALUE) : 1;
        }
        try {
            return Long.parseLong(seed);
        } catch (NumberFormatException wrong) {
            throw new IllegalArgumentException("raftns.seed=" + seed + " is not a whole number", wrong);
        }
    }

    /** Whether the full form of a test is asked for and not the short one of a build. */
    public static boolean isFullForm() {
        String full = System.getProperty("raftns.full", "false");
        if (!full.isEmpty() && !full.equals("true") && !full.equals("false")) {
            throw new IllegalArgumentException("raftns.full=" + full + " is neither true nor false");
        }
        return !full.equals("false");
    }

    /** Whether children start from class-data archives, which only a run of many tests repays. */
    static boolean usesClassArchives() {
        return Boolean.getBoolean("raftns.classArchives");
    }

    /** A local repository named on the command line of the build; Maven hands it on as a system property. */
    public static Optional<String> mavenRepository() {
        return Optional.ofNullable(System.getProperty("maven.repo.local"));
    }
}
