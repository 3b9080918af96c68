package io.github.raftns.e2e.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what Linux says about a process under {@code /proc}. */
record ProcessFiles(Path directory) {
    // These are columns of net/tcp.
    private static final int REMOTE_ADDRESS = 2;
    private static final int STATE = 3;
    private static final int INODE = 9;

    private static final String SYN_SENT = "02";

    static ProcessFiles of(long pid) {
        return new ProcessFiles(Path.of("/proc", Long.toString(pid)));
    }

    long descriptors() throws IOException {
        return list("fd").size();
    }

    List<String> threadNames() throws IOException {
        return list("task").stream().map(ProcessFiles::threadName).sorted().toList();
    }

    /** Returns a size from the file {@code status}, such as {@code VmRSS}. */
    long kib(String name) throws IOException {
        return Files.readAllLines(directory.resolve("status")).stream()
                .filter(line -> line.startsWith(name + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow(() -> new IOException(directory + "/status has no " + name));
    }

    /** Counts its attempts to connect to this port of any host that have had no answer yet. */
    long dialsTo(int port) throws IOException {
        List<String> sockets = new ArrayList<>();
        for (Path table : List.of(directory.resolve("net/tcp"), directory.resolve("net/tcp6"))) {
            if (Files.exists(table)) {
                sockets.addAll(Files.readAllLines(table));
            }
        }
        Set<String> own = list("fd").stream().map(ProcessFiles::target).collect(Collectors.toSet());
        return sockets.stream()
                .map(line -> line.strip().split(" +"))
                .filter(columns -> columns[STATE].equals(SYN_SENT)
                        && columns[REMOTE_ADDRESS].endsWith(":%04X".formatted(port))
                        && own.contains("socket:[" + columns[INODE] + "]"))
                .count();
    }

    private List<Path> list(String name) throws IOException {
        try (Stream<Path> entries = Files.list(directory.resolve(name))) {
            return entries.toList();
        }
    }

    private static String threadName(Path task) {
        try {
            return Files.readString(task.resolve("comm")).strip();
        } catch (IOException ended) {
            return "(ended)";
        }
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closed) {
            return "(closed)";
        }
    }
}
