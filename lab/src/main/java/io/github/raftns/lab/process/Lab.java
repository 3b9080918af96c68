package io.github.raftns.lab.process;

import io.github.raftns.testkit.PortBlock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gives one test a directory and a block of ports for its child processes, and kills them all when it is closed. Log
 * files, TSV files and flight recordings stay in the build directory, everything else goes.
 *
 * <p>Owned by the test thread.
 */
public final class Lab implements AutoCloseable {
    /** Few tests here take longer; a child that is older was forgotten. */
    private static final Duration LIFETIME_MAX = Duration.ofMinutes(10);

    private final Path directory;
    private final Path lifeGuardJar;
    private final PortBlock ports;
    private final Duration lifetimeMax;
    private final Deque<ChildProcess> children = new ArrayDeque<>();
    private final List<ClassArchive> archives = new ArrayList<>();
    private int childrenStarted;

    /** Null while the directories belong to the user of this JVM. */
    private UserPrincipal owner;

    private Lab(Path directory, Path lifeGuardJar, PortBlock ports, Duration lifetimeMax) {
        this.lifetimeMax = lifetimeMax;
        this.directory = directory;
        this.lifeGuardJar = lifeGuardJar;
        this.ports = ports;
    }

    /** @param name of the test; its log files are found under it */
    public static Lab open(String name) {
        return open(name, LIFETIME_MAX);
    }

    /** @param lifetimeMax after which its children are killed whatever they do */
    public static Lab open(String name, Duration lifetimeMax) {
        return open(TestJvm.buildDirectory(), name, lifetimeMax);
    }

    private static Lab open(Path parent, String name, Duration lifetimeMax) {
        try {
            Path all = Files.createDirectories(parent.resolve("lab"));
            Path directory = Files.createTempDirectory(all, name + "-");
            return new Lab(directory, ChildMainJar.writeInto(directory), PortBlock.claim(), lifetimeMax);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Opens a lab below {@code parent} whose directories belong to its owner, so that children can run as that user. */
    public static Lab openIn(Path parent, String name, Duration lifetimeMax) {
        try {
            UserPrincipal owner = Files.getOwner(parent);
            Lab lab = open(parent, name, lifetimeMax);
            lab.owner = owner;
            Files.setOwner(lab.directory, owner);
            return lab;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** A directory of this lab, made when first asked for. */
    public Path directory(String name) {
        try {
            Path made = Files.createDirectories(directory.resolve(name));
            return owner == null ? made : Files.setOwner(made, owner);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Below 80, and no other lab on this machine has the same now. */
    public int number() {
        return ports.number();
    }

    public int freePort() {
        return ports.one();
    }

    /** A listening port for a broker, which takes the two ports below and above it as well. */
    public int freeBrokerPort() {
        return ports.run(5) + 2;
    }

    public ChildProcess start(
            String name, Path workingDirectory, JavaProgram program, Map<String, String> environment) {
        return start(name, workingDirectory, program, environment, line -> {});
    }

    /** @param listener gets every line the child prints, on the child's reader thread */
    public ChildProcess start(
            String name,
            Path workingDirectory,
            JavaProgram program,
            Map<String, String> environment,
            Consumer<String> listener) {
        return start(
                new ChildSpec(
                        name,
                        words(program),
                        workingDirectory,
                        environment,
                        nextLog(name),
                        Optional.empty(),
                        lifetimeMax),
                listener);
    }

    /** A child whose standard error goes to a file of its own. */
    public ChildProcess startApart(String name, Path workingDirectory, JavaProgram program, Path errors) {
        return start(
                new ChildSpec(
                        name,
                        words(program),
                        workingDirectory,
                        Map.of(),
                        nextLog(name),
                        Optional.of(errors),
                        lifetimeMax),
                line -> {});
    }

    /** Starts a program that is not given as a Java class. It must see to it that it ends if this JVM is killed. */
    public ChildProcess startCommand(String name, List<String> words) {
        return startCommand(name, words, line -> {});
    }

    /** @param listener gets every line the child prints, on the child's reader thread */
    public ChildProcess startCommand(String name, List<String> words, Consumer<String> listener) {
        return start(
                new ChildSpec(name, words, directory, Map.of(), nextLog(name), Optional.empty(), lifetimeMax),
                listener);
    }

    private ChildProcess start(ChildSpec spec, Consumer<String> listener) {
        ChildProcess child = ChildProcess.start(spec, listener);
        children.push(child);
        return child;
    }

    private List<String> words(JavaProgram program) {
        JavaProgram started = program;
        if (owner == null && TestJvm.usesClassArchives()) { // another user could not write into the cache
            ClassArchive archive = new ClassArchive(program);
            archives.add(archive);
            started = archive.applyTo(program);
        }
        return started.words(lifeGuardJar, directory("tmp"), lifetimeMax);
    }

    private Path nextLog(String name) {
        childrenStarted++;
        return directory.resolve("%03d-%s.log".formatted(childrenStarted, name));
    }

    /** Kills all children and clears up; when interrupted, only kills. */
    @Override
    public void close() throws IOException {
        children.forEach(ChildProcess::destroy);
        try {
            for (ChildProcess child : children) {
                child.kill();
            }
            for (ClassArchive archive : archives) {
                archive.makeIfRecorded();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return;
        } finally {
            ports.close();
        }
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                boolean kept = isTextLog(path)
                        || path.toString().endsWith(".tsv")
                        || path.toString().endsWith(".jfr")
                        || (Files.isDirectory(path) && !isEmpty(path));
                if (!kept) {
                    Files.delete(path);
                }
            }
        }
    }

    /** RocksDB's write-ahead logs, such as {@code 000012.log}, take tens of megabytes each. */
    private static boolean isTextLog(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(".log") && !name.matches("\\d+\\.log");
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> content = Files.list(directory)) {
            return content.findAny().isEmpty();
        }
    }
}
