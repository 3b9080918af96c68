package io.github.raftns.bench;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.SortedMap;
import java.util.TreeMap;

/** Describes the machine, JDK and commit on which figures were measured. */
final class Machine {
    private static final Path PROCESSORS = Path.of("/proc/cpuinfo");
    private static final double GIBIBYTE = 1 << 30;

    private Machine() {}

    /** This machine, this moment, and the given commit. */
    static SortedMap<String, String> describe(String commit) throws IOException {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        SortedMap<String, String> words = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        words.put("cores", system.getAvailableProcessors() + " (" + processor() + ")");
        words.put("memory", "%.1f GiB".formatted(system.getTotalMemorySize() / GIBIBYTE));
        words.put("kernel", system.getName() + " " + system.getVersion());
        words.put("JDK", System.getProperty("java.vm.name") + " " + System.getProperty("java.vm.version"));
        words.put("commit", commit);
        words.put("begun", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        return words;
    }

    private static String processor() throws IOException {
        if (!Files.isReadable(PROCESSORS)) {
            return System.getProperty("os.arch");
        }
        return Files.readAllLines(PROCESSORS).stream()
                .filter(line -> line.startsWith("model name"))
                .map(line -> line.substring(line.indexOf(':') + 1).trim())
                .findFirst()
                .orElse(System.getProperty("os.arch"));
    }
}
