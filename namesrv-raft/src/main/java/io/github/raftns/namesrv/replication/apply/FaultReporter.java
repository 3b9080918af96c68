package io.github.raftns.namesrv.replication.apply;

import io.github.raftns.rpc.time.DaemonThreads;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the first fatal fault of this node and reports it. During startup the fault is thrown by {@code start}.
 * Afterwards the listener is called once, on a thread of its own, because it ends the process, and the shutdown waits
 * for the thread that found the fault. Thread-safe.
 */
public final class FaultReporter {
    private static final Logger LOG = LoggerFactory.getLogger(FaultReporter.class);

    private final AtomicReference<Fault> first = new AtomicReference<>();
    private final AtomicReference<StateListener> pendingListener = new AtomicReference<>();

    public record Fault(String reason, Throwable cause) {}

    /** Reports a fault. Any after the first are consequences of it and are only logged. */
    public void report(String reason, Throwable cause) {
        LOG.error("fault: {}", reason, cause);
        if (first.compareAndSet(null, new Fault(reason, cause))) {
            notifyListener();
        }
    }

    public Optional<Fault> first() {
        return Optional.ofNullable(first.get());
    }

    /** Sets the listener, which is also notified of a fault that has already happened. */
    public void setListener(StateListener listener) {
        pendingListener.set(listener);
        notifyListener();
    }

    private void notifyListener() {
        Fault fault = first.get();
        if (fault == null) {
            return;
        }
        StateListener listener = pendingListener.getAndSet(null);
        if (listener != null) {
            DaemonThreads.startOrRun("replication-fault", () -> listener.failed(fault.reason(), fault.cause()));
        }
    }
}
