package io.github.raftns.client;

import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.rpc.model.HostPort;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Calls the application's {@link AddressSource} on an executor, so that a source that blocks holds neither the event
 * loop nor the timer. While a call has not returned, further polls wait for it and take no thread. Any thread.
 */
final class CustomAddressSource implements AddressSource {
    private final AddressSource source;
    private final Executor executor;

    /** Completes when the source has returned its future. Guarded by this, and null before the first poll. */
    private CompletableFuture<CompletableFuture<List<HostPort>>> call;

    CustomAddressSource(AddressSource source, Executor executor) {
        this.source = source;
        this.executor = executor;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the inner future is returned through thenCompose
    public synchronized CompletableFuture<List<HostPort>> addresses() {
        if (call == null || call.isDone()) {
            call = CompletableFuture.supplyAsync(source::addresses, executor);
        }
        return call.thenCompose(lookup -> Objects.requireNonNull(lookup, "it gives no future"));
    }

    @Override
    public void close() {
        source.close();
    }
}
