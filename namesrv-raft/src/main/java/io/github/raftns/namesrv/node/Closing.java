package io.github.raftns.namesrv.node;

import java.util.Deque;

/** Closes components in the reverse order of their start. */
final class Closing {
    private Closing() {}

    /** Pops and runs every action. One that throws does not keep the others from running. */
    static void inReverseOrder(Deque<Runnable> actions) {
        if (actions.isEmpty()) {
            return;
        }
        try {
            actions.pop().run();
        } finally {
            inReverseOrder(actions);
        }
    }
}
