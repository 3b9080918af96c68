package io.github.raftns.namesrv.replication;

import java.util.List;
import java.util.stream.Stream;

/**
 * Raises the threads on which JRaft exchanges messages with other nodes to the priority of the lookup threads. On a
 * machine without an idle core, a Raft heartbeat would otherwise wait behind thousands of lookups, and followers would
 * take their leader for dead. JRaft and bolt create these threads on demand and offer no hook for their priority, so
 * they are searched for periodically.
 */
final class UrgentThreads {
    /** Of their names. What writes, applies and takes snapshots is not among them: it would hold lookups up. */
    private static final List<String> PARTS = List.of(
            "Rpc-netty-server-worker",
            "bolt-netty-client-worker",
            "Bolt-default-executor",
            "JRaft-RPC-Processor",
            "JRaft-Global-",
            "DefaultTimer",
            "-AppendEntriesThread");

    private UrgentThreads() {}

    /** Raises those that there are. */
    @SuppressWarnings("ThreadPriorityCheck") // right without it as well, but for a busy machine
    static void raise() {
        ThreadGroup all = Thread.currentThread().getThreadGroup();
        while (all.getParent() != null) {
            all = all.getParent();
        }
        Thread[] threads = new Thread[all.activeCount() * 2];
        int found = all.enumerate(threads);
        Stream.of(threads)
                .limit(found)
                .filter(thread -> thread.getPriority() < Thread.MAX_PRIORITY)
                .filter(thread -> PARTS.stream().anyMatch(thread.getName()::contains))
                .forEach(thread -> thread.setPriority(Thread.MAX_PRIORITY));
    }
}
