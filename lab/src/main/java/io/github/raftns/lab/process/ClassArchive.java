package io.github.raftns.lab.process;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a class-data archive for a program that the end-to-end tests start often, which saves a third of each start's CPU
 * time. The first starts record which classes they load, and the archive is made from those lists between two tests. A
 * JVM ignores an archive that does not fit it.
 */
final class ClassArchive {
    /** Making an archive costs about as much as it saves in so many starts. */
    private static final int RECORDED_STARTS = 8;

    private final List<String> jars;
    private final List<String> directories;
    private final Path home;

    ClassArchive(JavaProgram program) {
        Map<Boolean, List<String>> entries = Stream.of(program.classPath().split(File.pathSeparator))
                .collect(Collectors.partitioningBy(entry -> entry.endsWith(".jar") || entry.endsWith("*")));
        jars = entries.get(true);
        directories = entries.get(false);
        String key = Integer.toHexString(Objects.hash(jars, Runtime.version().toString()));
        home = BuildCache.directory().resolve("class-archives").resolve(program.mainClass() + "-" + key);
    }

    /** Returns the program as it uses the archive or records for it. Its jars come first, as an archive requires. */
    JavaProgram applyTo(JavaProgram program) {
        try {
            String flag = isCurrent()
                    ? "-XX:SharedArchiveFile=" + archive()
                    : "-XX:DumpLoadedClassList=" + Files.createTempFile(Files.createDirectories(home), "", ".list");
            return program.withFlags(flag, "-Xlog:cds*=off")
                    .withClassPath(Stream.concat(jars.stream(), directories.stream())
                            .collect(Collectors.joining(File.pathSeparator)));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Makes the archive if enough starts are recorded, unless another test JVM is making it. */
    void makeIfRecorded() throws IOException, InterruptedException {
        synchronized (ClassArchive.class) {
            try (FileChannel file = FileChannel.open(
                            home.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock lock = file.tryLock();
                    Stream<Path> files = Files.list(home)) {
                List<Path> lists =
                        files.filter(each -> each.toString().endsWith(".list")).toList();
                if (lock != null && !isCurrent() && lists.size() >= RECORDED_STARTS) {
                    make(lists);
                }
            }
        }
    }

    private void make(List<Path> lists) throws IOException, InterruptedException {
        Set<String> classes = new LinkedHashSet<>();
        for (Path list : lists) {
            String text = Files.readString(list);
            // A kill may have cut the last line. Newer JVMs number the classes, and two lists would clash in that.
            text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .filter(line -> !line.contains(" source: "))
                    .forEach(line -> classes.add(line.replaceFirst(" id: \\d+$", "")));
            Files.delete(list);
        }
        Path unfinished = home.resolve("unfinished.jsa");
        Command.run(
                TestJvm.java(),
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + Files.write(home.resolve("classes.txt"), classes),
                "-XX:SharedArchiveFile=" + unfinished,
                "-cp",
                String.join(File.pathSeparator, jars));
        Files.move(unfinished, archive(), StandardCopyOption.ATOMIC_MOVE);
    }

    /** A missing file has the time 0. */
    private boolean isCurrent() {
        long made = archive().toFile().lastModified();
        return made > 0 && jars.stream().allMatch(jar -> new File(jar).lastModified() < made);
    }

    private Path archive() {
        return home.resolve("classes.jsa");
    }
}
