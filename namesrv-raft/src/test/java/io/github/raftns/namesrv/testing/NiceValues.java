package io.github.raftns.namesrv.testing;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Reads the nice values of a process's threads on Linux. */
public final class NiceValues {
    /** Of those behind the name, see proc_pid_stat(5). */
    private static final int NICE_FIELD = 16;

    private NiceValues() {}

    /**
     * Of all threads of a process, by their names.
     *
     * @throws IOException also when one ends meanwhile
     */
    public static Map<String, Integer> byThread(long pid) throws IOException {
        Map<String, Integer> nice = new TreeMap<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path thread : threads) {
                String stat = Files.readString(thread.resolve("stat"));
                int nameEnd = stat.lastIndexOf(") ");
                nice.put(
                        stat.substring(stat.indexOf('(') + 1, nameEnd),
                        Integer.valueOf(stat.substring(nameEnd + 2).split(" ", -1)[NICE_FIELD]));
            }
        }
        return nice;
    }
}
