package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.cluster.ThreadTimes;
import java.time.Duration;
import java.util.Map;

/** Measures the CPU time of all servers of one side, and the share that each kind of thread has in it. */
public final class CpuMeter {
    private static final Map<ThreadTimes.Kind, Figure> SHARES = Map.of(
            ThreadTimes.Kind.COMPILER, Figure.COMPILER_SHARE,
            ThreadTimes.Kind.EVENT_LOOP, Figure.EVENT_LOOP_SHARE,
            ThreadTimes.Kind.WORKER, Figure.WORKER_SHARE,
            ThreadTimes.Kind.APPLY, Figure.APPLY_SHARE,
            ThreadTimes.Kind.OTHER, Figure.OTHER_SHARE);

    /**
     * Holds the result of a measurement.
     *
     * @param shares of the time of all threads, also if the meter leaves the compilers out
     */
    public record Usage(Duration time, Figures shares) {
        /** Returns the shares, and the time for each of so many requests. */
        Figures perRequest(long requests) {
            return shares.with(Figure.CPU, time.toNanos() / 1e3 / requests);
        }
    }

    /** Holds the readings at the start of a measurement. */
    public final class Measurement {
        private final ThreadTimes threadsBefore = server.threadTimes();
        private final Duration before = server.cpu();

        /** Returns what was used since the start. Any thread. */
        public Usage finish() {
            Duration all = server.cpu().minus(before);
            return usage(all, server.threadTimes().since(threadsBefore), countsCompilers);
        }
    }

    private final Server server;
    private final boolean countsCompilers;

    private CpuMeter(Server server, boolean countsCompilers) {
        this.server = server;
        this.countsCompilers = countsCompilers;
    }

    /** Returns a meter that counts all threads. */
    static CpuMeter of(Server server) {
        return new CpuMeter(server, true);
    }

    /** Returns a meter that leaves out the time of the JIT compiler threads. */
    public static CpuMeter withoutCompilers(Server server) {
        return new CpuMeter(server, false);
    }

    public Measurement start() {
        return new Measurement();
    }

    /** The shares are of the sum of the threads, since those were read a moment apart from the whole processes. */
    static Usage usage(Duration all, Map<ThreadTimes.Kind, Duration> byKind, boolean countsCompilers) {
        Duration compiling = byKind.get(ThreadTimes.Kind.COMPILER);
        long sum = byKind.values().stream().mapToLong(Duration::toNanos).sum();
        if (sum == 0 || compiling.compareTo(all) >= 0) { // the run was within one clock tick
            return new Usage(all, Figures.NONE);
        }
        Figures shares = Figures.NONE;
        for (Map.Entry<ThreadTimes.Kind, Duration> kind : byKind.entrySet()) {
            shares = shares.with(
                    SHARES.get(kind.getKey()), 100.0 * kind.getValue().toNanos() / sum);
        }
        return new Usage(countsCompilers ? all : all.minus(compiling), shares);
    }
}
