package io.github.raftns.namesrv.replication.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Sets the options that JRaft and bolt read only from system properties, once for the process and before their classes
 * load. A property that the operator has set is left alone, unless replication depends on it.
 */
public final class JvmSettings {
    /** The number of threads for each of JRaft's timers, whose default is one per core. */
    public static final int TIMER_THREADS = 2;

    private JvmSettings() {}

    /** @param dumps where JRaft writes its diagnostic dumps on SIGUSR2 */
    public static void apply(Path dumps) {
        Map<String, String> settings = Map.of(
                // each thread that has ever replicated would keep its send buffers, of up to 4 MiB each
                "jraft.recyclers.maxCapacityPerThread",
                "0",
                // protobuf would warn of each of JRaft's messages, which an old protoc generated
                "com.google.protobuf.use_unsafe_pre22_gencode",
                "true",
                // bolt would write its own log files in the user's home; JRaft logs the important failures too
                "sofa.middleware.log.disable",
                "true",
                "sofa.middleware.log.internal.level",
                "ERROR",
                "jraft.signal.node.describe.dir",
                dumps.toString(),
                "jraft.signal.node.metrics.dir",
                dumps.toString(),
                "jraft.signal.thread.pool.metrics.dir",
                dumps.toString());
        settings.forEach(System.getProperties()::putIfAbsent);
        // this keeps a connection's requests in order, which matters because a node rejects entries out of order
        System.setProperty("bolt.rpc.dispatch-msg-list-in-default-executor", "false");
        for (String timer : List.of("election", "vote", "step_down", "snapshot")) {
            System.getProperties()
                    .putIfAbsent("jraft.timer.global_" + timer + "_timer_workers", Integer.toString(TIMER_THREADS));
        }
    }
}
