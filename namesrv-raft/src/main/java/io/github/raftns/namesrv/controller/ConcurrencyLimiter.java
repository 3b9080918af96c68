package io.github.raftns.namesrv.controller;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/**
 * A few at once, the others in the order of their coming. Any thread.
 *
 * @param <T> told apart by {@code equals}
 */
final class ConcurrencyLimiter<T> {
    private final int atOnce;
    private final Set<T> running = new HashSet<>(); // guarded by this
    private final Queue<T> waiting = new ArrayDeque<>(); // guarded by this

    ConcurrencyLimiter(int atOnce) {
        this.atOnce = atOnce;
    }

    /** @return whether its turn is now; else {@link #leave} of another gives it out */
    synchronized boolean enter(T newcomer) {
        if (running.size() == atOnce) {
            waiting.add(newcomer);
            return false;
        }
        return running.add(newcomer);
    }

    synchronized int waiting() {
        return waiting.size();
    }

    /** @return whose turn is now */
    synchronized Optional<T> leave(T one) {
        if (!running.remove(one)) {
            throw new IllegalStateException("it was not its turn: " + one);
        }
        Optional<T> next = Optional.ofNullable(waiting.poll());
        next.ifPresent(running::add);
        return next;
    }
}
