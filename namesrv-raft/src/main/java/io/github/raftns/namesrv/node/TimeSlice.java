package io.github.raftns.namesrv.node;

import com.sun.jna.Function;
import com.sun.jna.LastErrorException;
import com.sun.jna.Memory;
import com.sun.jna.Platform;
import java.util.Map;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks Linux for the shortest scheduler time slice for the event loops. Since Linux 6.12, a thread that wakes with a
 * shorter slice need not wait for the running thread to use up its own, a millisecond or more; its share of the core
 * stays the same (<a href="https://docs.kernel.org/scheduler/sched-eevdf.html">EEVDF</a>). This needs no privilege, and
 * older kernels ignore it.
 */
final class TimeSlice {
    /** The least that the kernel grants. */
    static final long NANOS = 100_000;

    private static final Logger LOG = LoggerFactory.getLogger(TimeSlice.class);

    /** By architecture; the C library has no functions for them before glibc 2.41. */
    private static final Map<String, SystemCalls> CALLS =
            Map.of("x86-64", new SystemCalls(314, 315), "aarch64", new SystemCalls(274, 275));

    // struct sched_attr, see sched_setattr(2)
    private static final long ATTRIBUTES_BYTES = 48;
    private static final long FLAGS_OFFSET = 8;
    private static final long RUNTIME_OFFSET = 24;
    private static final long SCHED_FLAG_RESET_ON_FORK = 1;
    private static final long THIS_THREAD = 0;

    private record SystemCalls(long write, long read) {}

    private TimeSlice() {}

    /**
     * Applies to the single thread of each executor, but not to threads that it starts. This loads a native library,
     * which may fail. Do not call it on an event loop.
     */
    static void shorten(Iterable<? extends Executor> threads) {
        SystemCalls calls = CALLS.get(Platform.ARCH);
        if (!Platform.isLinux() || calls == null) {
            return;
        }
        Function syscall = CLibrary.function("syscall");
        threads.forEach(thread -> thread.execute(() -> shortenOwn(syscall, calls)));
    }

    private static void shortenOwn(Function syscall, SystemCalls calls) {
        try (Memory attributes = new Memory(ATTRIBUTES_BYTES)) {
            attributes.clear();
            syscall.invokeLong(new Object[] {calls.read(), THIS_THREAD, attributes, ATTRIBUTES_BYTES, 0L});
            attributes.setLong(FLAGS_OFFSET, SCHED_FLAG_RESET_ON_FORK);
            attributes.setLong(RUNTIME_OFFSET, NANOS);
            syscall.invokeLong(new Object[] {calls.write(), THIS_THREAD, attributes, 0L});
        } catch (LastErrorException refused) {
            logUnavailable(refused);
        }
    }

    /** Logs the failure; the node works without the shorter slice. */
    static void logUnavailable(Throwable why) {
        LOG.info("event=usual-time-slice reason=\"{}\"", why.toString());
    }
}
