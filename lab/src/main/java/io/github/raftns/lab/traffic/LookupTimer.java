package io.github.raftns.lab.traffic;

import io.github.raftns.lab.process.DueTime;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Looks up one route on one node at a fixed rate over one connection, and times each answer from when its request was
 * due, so that a stall counts for every lookup that it delayed. One thread, until it is ended.
 */
public final class LookupTimer {
    private static final int ROUTE_OF_TOPIC = 105;
    private static final long PACE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int ANSWER_MILLIS_MAX = 10_000;

    private final CompletableFuture<Times> done;
    private volatile boolean ending;

    private LookupTimer(HostPort node, String topic, String wanted) {
        this.done = CompletableFuture.supplyAsync(() -> ask(node, topic, wanted), work -> {
            Thread thread = new Thread(work, "lookup-pace-" + node.port());
            thread.setDaemon(true);
            thread.start();
        });
    }

    /**
     * How long the answers took.
     *
     * @param count of answers, all of which were right
     * @param p99 99 of a hundred were quicker
     * @param max the slowest
     */
    public record Times(int count, Duration p99, Duration max) {}

    /** @param wanted what every answer must hold */
    public static LookupTimer begin(HostPort node, String topic, String wanted) {
        return new LookupTimer(node, topic, wanted);
    }

    /**
     * Ends it.
     *
     * @throws AssertionError when an answer was wrong, late or missing
     */
    public Times end() {
        ending = true;
        try {
            return done.join();
        } catch (CompletionException failure) {
            throw new AssertionError("lookups at a steady pace", failure.getCause());
        }
    }

    private Times ask(HostPort node, String topic, String wanted) {
        byte[] question = RawClient.frame(ROUTE_OF_TOPIC, Map.of("topic", topic));
        List<Long> nanos = new ArrayList<>();
        try (Socket socket = new Socket(node.host(), node.port())) {
            socket.setSoTimeout(ANSWER_MILLIS_MAX);
            socket.setTcpNoDelay(true);
            long due = System.nanoTime();
            while (!ending) {
                DueTime.await(due);
                socket.getOutputStream().write(question);
                RawResponse answer = RawClient.read(socket);
                nanos.add(System.nanoTime() - due);
                if (answer.code() != 0 || !answer.body().contains(wanted)) {
                    throw new IllegalStateException(node + " said of " + topic + ": " + answer);
                }
                due += PACE_NANOS;
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(node + " gave no answer", failure);
        }
        List<Long> sorted = nanos.stream().sorted().toList();
        return new Times(
                sorted.size(),
                Duration.ofNanos(sorted.get((int) (sorted.size() * 0.99))),
                Duration.ofNanos(sorted.getLast()));
    }
}
