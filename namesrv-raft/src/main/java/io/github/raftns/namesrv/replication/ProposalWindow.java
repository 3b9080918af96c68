package io.github.raftns.namesrv.replication;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Limits the bytes that are proposed but not yet applied, so that commands enter the log only as fast as they are
 * applied. A hundred brokers that register at once are committed within a second but take ten to apply, and every later
 * ReadIndex would wait for all of them. So they wait here instead, and are released in arrival order as far as a single
 * thread releases them. Thread-safe; never blocks.
 */
final class ProposalWindow {
    private final int bytesMax;
    private final Queue<Waiting> waiting = new ArrayDeque<>(); // guarded by this, as is...
    private long bytes; // ...what was let in and has not left

    private record Waiting(int bytes, Runnable propose) {}

    /** @param bytesMax of the commands that are in at once; one larger command goes alone */
    ProposalWindow(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** @param propose proposes it: run now, or by whoever leaves; {@link #leave} must follow with the same bytes */
    void enter(int commandBytes, Runnable propose) {
        synchronized (this) {
            waiting.add(new Waiting(commandBytes, propose));
        }
        release();
    }

    /** The command was applied, or will not be. */
    void leave(int commandBytes) {
        synchronized (this) {
            bytes -= commandBytes;
        }
        release();
    }

    private void release() {
        List<Runnable> released = new ArrayList<>(1);
        synchronized (this) {
            while (!waiting.isEmpty()
                    && (bytes == 0 || bytes + waiting.element().bytes() <= bytesMax)) {
                Waiting next = waiting.remove();
                bytes += next.bytes();
                released.add(next.propose());
            }
        }
        released.forEach(Runnable::run);
    }
}
