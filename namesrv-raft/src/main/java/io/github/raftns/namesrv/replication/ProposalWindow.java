package io.github.raftns.namesrv.replication;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Lets commands into the log only as fast as they are applied, by their bytes. A hundred brokers that come at once are
 * committed within a second and applied for ten; until the last of them is, no read index passes that was asked for
 * after they were committed, whatever it is for. So they wait here instead, and go on in the order in which they came
 * as far as one thread lets them go on. Any thread; never blocks.
 */
final class ProposalWindow {
    private final int bytesMax;
    private final Queue<Waiting> waiting = new ArrayDeque<>(); // guarded by this, as is...
    private long bytes; // ...what was let in and has not left

    private record Waiting(int bytes, Runnable turn) {}

    /** @param bytesMax of the commands that are in at once; one larger command goes alone */
    ProposalWindow(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** @param turn proposes it: run now, or by whoever leaves; {@link #leave} must follow with the same bytes */
    void enter(int commandBytes, Runnable turn) {
        synchronized (this) {
            waiting.add(new Waiting(commandBytes, turn));
        }
        letIn();
    }

    /** The command was applied, or will not be. */
    void leave(int commandBytes) {
        synchronized (this) {
            bytes -= commandBytes;
        }
        letIn();
    }

    private void letIn() {
        List<Runnable> turns = new ArrayList<>(1);
        synchronized (this) {
            while (!waiting.isEmpty()
                    && (bytes == 0 || bytes + waiting.element().bytes() <= bytesMax)) {
                Waiting next = waiting.remove();
                bytes += next.bytes();
                turns.add(next.turn());
            }
        }
        turns.forEach(Runnable::run);
    }
}
