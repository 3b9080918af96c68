package io.github.raftns.namesrv.server.http;

import io.github.raftns.rpc.time.DaemonThreads;
import io.github.raftns.rpc.time.ThreadPool;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Function;

/** Runs the handlers of some routes on one thread, and limits their requests. */
final class Worker implements AutoCloseable {
    private final String name;
    private final Semaphore permits;
    private final ThreadPoolExecutor thread;

    Worker(String name, int inFlightMax) {
        this.name = name;
        permits = new Semaphore(inFlightMax);
        // The permits bound the queue. Tasks are discarded only after the port has closed.
        thread = ThreadPool.started(1, new LinkedBlockingQueue<>(), DaemonThreads.named("raftns-http-" + name));
        thread.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    /** A request counts until its handler has answered, even if its client has left. */
    CompletionStage<Response> submit(Function<Executor, CompletionStage<Response>> handler) {
        if (!permits.tryAcquire()) {
            return CompletableFuture.failedFuture(
                    RequestFailed.unavailable("too many " + name + " requests are waiting; try again in a moment"));
        }
        return CompletableFuture.<Executor>completedFuture(thread)
                .thenComposeAsync(handler, thread)
                .whenComplete((response, failure) -> permits.release());
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
