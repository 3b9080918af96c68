package io.github.raftns.cli.command;

import io.github.raftns.rpc.time.DaemonThreads;

/** Tells the user what a command leaves behind if a signal, such as Ctrl-C, ends the process before {@link #close}. */
public final class InterruptNotice implements AutoCloseable {
    private volatile boolean isDue = true;

    public InterruptNotice(NsContext ns, String leftBehind) {
        Runtime.getRuntime()
                .addShutdownHook(DaemonThreads.named("raftns-interrupted").newThread(() -> {
                    if (isDue) {
                        ns.note("interrupted. " + leftBehind);
                    }
                }));
    }

    @Override
    public void close() {
        isDue = false;
    }
}
