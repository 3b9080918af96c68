package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.linearizability.Operation.perhapsWritten;
import static io.github.raftns.e2e.linearizability.Operation.read;
import static io.github.raftns.e2e.linearizability.Operation.written;

import io.github.raftns.client.AsyncNameServer;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.e2e.linearizability.History;
import io.github.raftns.rpc.time.Futures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reads and writes key-value items for one client, and records each operation in a history. No value is written twice.
 * Any thread may call it, and no call blocks.
 */
final class KvRegisters {
    private final int number;
    private final AsyncNameServer nameServer;
    private final String namespace;
    private final History history;
    private final AtomicInteger written = new AtomicInteger();

    /**
     * @param number of the client, by which its values are known
     * @param namespace that only this history knows, so that its items have no value at first
     */
    KvRegisters(int number, NameServerClient client, Freshness freshness, String namespace, History history) {
        this.number = number;
        this.nameServer = client.with(freshness).async();
        this.namespace = namespace;
        this.history = history;
    }

    /** Fails when nobody could say what the item holds. */
    CompletableFuture<Void> look(String item) {
        long begun = history.now();
        return nameServer
                .kv(namespace, item)
                .thenAccept(answer -> history.add(item, read(number, answer.value(), begun, history.now())));
    }

    /** Gives it the next value; fails unless that is acknowledged. */
    CompletableFuture<Void> set(String item) {
        String value = number + "-" + written.incrementAndGet();
        long begun = history.now();
        return noted(item, Optional.of(value), begun, nameServer.putKv(namespace, item, value));
    }

    /** Fails unless that is acknowledged. */
    CompletableFuture<Void> delete(String item) {
        long begun = history.now();
        return noted(item, Optional.empty(), begun, nameServer.deleteKv(namespace, item));
    }

    private CompletableFuture<Void> noted(
            String item, Optional<String> value, long begun, CompletableFuture<?> acknowledged) {
        return acknowledged.handle((stamp, fault) -> {
            if (fault == null) {
                history.add(item, written(number, value, begun, history.now()));
                return null;
            }
            if (mayHaveBeenApplied(fault)) {
                history.add(item, perhapsWritten(number, value, begun));
            }
            throw fault instanceof CompletionException already ? already : new CompletionException(fault);
        });
    }

    private static boolean mayHaveBeenApplied(Throwable fault) {
        Throwable cause = Futures.cause(fault);
        return !(cause instanceof NameServerException failure) || failure.mayHaveBeenApplied();
    }
}
