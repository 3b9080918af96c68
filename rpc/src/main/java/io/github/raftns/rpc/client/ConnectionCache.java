package io.github.raftns.rpc.client;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Keeps one connection to each address. Callers share it, and also the attempt to make it. An entry leaves the cache
 * when its attempt fails, its connection closes or it is evicted, and the next caller connects again.
 *
 * <p>Thread-safe. Futures complete on event loops or the timer thread, and never under the cache's lock.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the results complete futures that callers hold
public final class ConnectionCache {
    private final RpcClient client;
    private final MonotonicClock clock;
    private final Map<HostPort, Entry> entries = new HashMap<>(); // guarded by this

    /** @param client borrowed; closing it closes the connections */
    public ConnectionCache(RpcClient client, MonotonicClock clock) {
        this.client = client;
        this.clock = clock;
    }

    /**
     * Runs a call on the connection to an address. If the call fails, the connection is evicted, because it may be the
     * cause.
     */
    public <T> CompletableFuture<T> call(
            HostPort address, Duration connectTimeout, Function<RpcConnection, ? extends CompletionStage<T>> call) {
        Entry entry = acquire(address, connectTimeout);
        return entry.connected
                .thenCompose(call)
                .whenComplete((result, fault) -> {
                    if (fault != null) {
                        entry.evict();
                    }
                    entry.release();
                })
                .copy(); // so that a caller who cancels it does not skip the release
    }

    /**
     * Returns the entry of an address, for a caller that decides by itself when to evict it.
     *
     * @param connectTimeout applies only if this begins a new attempt
     */
    public Entry get(HostPort address, Duration connectTimeout) {
        Entry entry = acquire(address, connectTimeout);
        entry.release();
        return entry;
    }

    /** Returns the entry of an address if it is connecting or open, and never connects. */
    public synchronized Optional<Entry> find(HostPort address) {
        return Optional.ofNullable(entries.get(address)).filter(entry -> !entry.connected.isDone() || entry.isOpen());
    }

    /** Returns the number of addresses that have a connection or an attempt. */
    public synchronized int size() {
        return entries.size();
    }

    /** Returns the entry of an address, and keeps an eviction from closing it until {@link Entry#release}. */
    public Entry acquire(HostPort address, Duration connectTimeout) {
        Entry created;
        synchronized (this) {
            Optional<Entry> known = find(address);
            if (known.isPresent()) {
                known.get().callers++;
                return known.get();
            }
            created = new Entry(address);
            entries.put(address, created);
        }
        created.connect(connectTimeout);
        return created;
    }

    /** Holds one attempt to connect, and then its connection. */
    public final class Entry {
        private final HostPort address;
        private final long begunNanos = clock.nanoTime();
        private final CompletableFuture<RpcConnection> connected = new CompletableFuture<>();
        private int callers = 1; // guarded by the cache

        private Entry(HostPort address) {
            this.address = address;
        }

        /** Returns the connection, which fails with an {@link RpcException} of kind {@code NOT_CONNECTED}. */
        public CompletionStage<RpcConnection> connection() {
            return connected.minimalCompletionStage();
        }

        public boolean isOpen() {
            return connected.isDone()
                    && !connected.isCompletedExceptionally()
                    && connected.join().isOpen();
        }

        /** Returns the time since the attempt began. */
        public Duration age() {
            return Duration.ofNanos(clock.nanoTime() - begunNanos);
        }

        /**
         * Removes this entry, but never a newer one of its address. Its attempt or connection ends as soon as no
         * caller uses it.
         *
         * @return whether it was still in the cache
         */
        public boolean evict() {
            boolean removed;
            synchronized (ConnectionCache.this) {
                removed = entries.remove(address, this);
            }
            closeIfUnused();
            return removed;
        }

        private void connect(Duration timeout) {
            CompletableFuture<RpcConnection> attempt = client.connect(address, timeout);
            connected.whenComplete((connection, fault) -> attempt.cancel(false));
            attempt.whenComplete((connection, fault) -> {
                if (fault != null) {
                    connected.completeExceptionally(fault);
                    evict();
                } else if (connected.complete(connection)) {
                    connection.onClose().thenRun(this::evict);
                } else {
                    connection.close();
                }
            });
        }

        /** Ends one use that {@link ConnectionCache#acquire} has begun. */
        public void release() {
            synchronized (ConnectionCache.this) {
                callers--;
            }
            closeIfUnused();
        }

        private void closeIfUnused() {
            synchronized (ConnectionCache.this) {
                if (callers > 0 || entries.get(address) == this) {
                    return;
                }
            }
            if (!connected.isDone()) {
                connected.completeExceptionally(new RpcException(
                        RpcException.Kind.NOT_CONNECTED, "the attempt to connect to " + address + " was cancelled"));
            }
            connected.thenAccept(RpcConnection::close);
        }
    }
}
