package io.github.raftns.e2e.linearizability;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Records all operations on a set of registers that start out empty. Linearizability is a property of each register
 * alone (Herlihy and Wing), so each is checked separately. Thread-safe.
 */
public final class History {
    private final LongSupplier nanos;
    private final long origin;
    private final Map<String, Collection<Operation>> byRegister = new ConcurrentHashMap<>();
    private final AtomicInteger size = new AtomicInteger();

    /** @param nanos of a monotonic clock that all clients share */
    public History(LongSupplier nanos) {
        this.nanos = nanos;
        this.origin = nanos.getAsLong();
    }

    /** Nanoseconds since the history began. */
    public long now() {
        return nanos.getAsLong() - origin;
    }

    public void add(String register, Operation operation) {
        byRegister
                .computeIfAbsent(register, any -> new ConcurrentLinkedQueue<>())
                .add(operation);
        size.incrementAndGet();
    }

    /** Operations so far. */
    public int size() {
        return size.get();
    }

    /**
     * Looks for what no order of the operations explains, once nobody adds any more: at most one for each register,
     * which is its first.
     *
     * @throws IllegalStateException when too much happened at once on one register to look through all of it
     */
    public List<Violation> violations() {
        return byRegister.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(register -> RegisterSearch.violation(register.getKey(), new ArrayList<>(register.getValue())))
                .flatMap(Optional::stream)
                .toList();
    }
}
