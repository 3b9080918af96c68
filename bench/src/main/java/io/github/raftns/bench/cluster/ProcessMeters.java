package io.github.raftns.bench.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The meters of a process that may be started again. Main thread. */
final class ProcessMeters implements AutoCloseable {
    private final LongSupplier pid;
    private JvmMeters current; // null while nobody is asked

    /** @param pid of whatever runs now */
    ProcessMeters(LongSupplier pid) {
        this.pid = pid;
        current();
    }

    JvmMeters current() {
        if (current == null) {
            current = JvmMeters.of(pid.getAsLong());
        }
        return current;
    }

    /** User and system time of all its threads. */
    Duration cpu() {
        return ProcessHandle.of(pid.getAsLong())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow(() -> new IllegalStateException("process " + pid.getAsLong() + " has ended"));
    }

    /** As Linux tells it, see proc(5). */
    long residentBytes() {
        try (Stream<String> status = Files.lines(Path.of("/proc/" + pid.getAsLong() + "/status"))) {
            String kibibytes =
                    status.filter(line -> line.startsWith("VmRSS:")).findFirst().orElseThrow();
            return Long.parseLong(kibibytes.replaceAll("\\D", "")) << 10;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** To be called before the process ends; its successor can be asked again. */
    @Override
    public void close() {
        if (current != null) {
            current.close();
            current = null;
        }
    }
}
