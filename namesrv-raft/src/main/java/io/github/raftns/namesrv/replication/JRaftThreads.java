package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.util.concurrent.DefaultFixedThreadsExecutorGroup;
import com.alipay.sofa.jraft.util.concurrent.FixedThreadsExecutorGroup;
import io.github.raftns.namesrv.replication.config.JvmSettings;
import io.github.raftns.namesrv.replication.peer.ThreadPools;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Keeps JRaft's pools from starting threads while Raft runs. At the host's limit on threads a start throws an error in
 * the middle of a step, and JRaft never recovers: a follower gets no more entries, or a new leader sends no heartbeats.
 * So each pool gets a fixed number of threads at the start. Only JRaft's append thread for a new leader starts later,
 * and JRaft retries that start with each request. Any thread.
 *
 * <p>The closure pools queue what 512 threads cannot take, because a rejection ends a follower's heartbeats for good
 * (sofa-jraft issue 1042).
 */
final class JRaftThreads {
    private static final int CLOSURE_THREADS = 2;
    private static final int OVERFLOW_THREADS_MAX = 512;
    private static final int REPLY_THREADS = 4;
    private static final int APPEND_REPLY_THREADS = 8;

    /**
     * Processes the replies to appends, with one thread per follower if there are enough. The limit on requests in
     * flight bounds the queues. JRaft's default threads for this would wake every second.
     */
    static final FixedThreadsExecutorGroup APPEND_REPLIES =
            new DefaultFixedThreadsExecutorGroup(IntStream.range(0, APPEND_REPLY_THREADS)
                    .mapToObj(number -> ThreadPools.completing("raft-replies-" + number))
                    .toArray(ExecutorService[]::new));

    /** Closures may wait for each other, so they are queued only if they can get no thread. */
    private static final Executor OVERFLOW = ThreadPools.direct("raft-closure", OVERFLOW_THREADS_MAX);

    private static final Executor QUEUED = ThreadPools.completing("raft-closure-queued");

    static {
        for (ThreadPoolExecutor pool : JRaftFields.closurePools()) {
            pool.setRejectedExecutionHandler((task, busy) -> runElsewhere(task));
            startFixed(pool, CLOSURE_THREADS);
        }
    }

    private JRaftThreads() {}

    /** Call it once the node is initialized. */
    @SuppressWarnings("FutureReturnValueIgnored") // the tasks do nothing
    static void start(NodeImpl node) {
        startFixed(JRaftFields.replyPool(node), REPLY_THREADS);
        // A scheduler starts one more thread for each task until it has all.
        for (int thread = 0; thread < node.getOptions().getTimerPoolSize(); thread++) {
            node.getTimerManager().schedule(() -> {}, 0, TimeUnit.SECONDS);
        }
        for (int thread = 0; thread < JvmSettings.TIMER_THREADS; thread++) {
            JRaftFields.timers(node).forEach(timer -> timer.newTimeout(expired -> {}, 0, TimeUnit.SECONDS));
        }
    }

    private static void startFixed(ThreadPoolExecutor pool, int threads) {
        pool.setCorePoolSize(threads);
        pool.setMaximumPoolSize(threads);
        pool.prestartAllCoreThreads();
    }

    private static void runElsewhere(Runnable task) {
        try {
            OVERFLOW.execute(task);
        } catch (RejectedExecutionException noThread) {
            QUEUED.execute(task);
        }
    }
}
