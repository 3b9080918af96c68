package io.github.raftns.e2e.failover;

import io.github.raftns.lab.rocketmq.RawMessageClient;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Sends a few messages a second, on a thread of its own, to the master that the route of one group names. It reads the
 * route after every few sends and after each failure, from each NameServer in turn, and keeps the last master while none answers.
 */
final class GroupProducer implements AutoCloseable {
    private static final int SENDS_PER_LOOKUP = 5;

    /** @param sentNanos when the send began, by {@link System#nanoTime} */
    record Acknowledgement(long number, HostPort broker, long sentNanos) {}

    private final String group;
    private final List<HostPort> nameServers;
    private final RawMessageClient client;
    private final AtomicLong numbers;
    private final Duration interval;
    private final Consumer<Acknowledgement> listener;
    private final BiConsumer<Long, Send> failures;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> sending;

    private Optional<HostPort> master = Optional.empty();
    private int lookups;
    private int sendsUntilLookup;
    private volatile String lastFailure = "none";

    GroupProducer(
            String group,
            Duration interval,
            List<HostPort> nameServers,
            RawMessageClient client,
            AtomicLong numbers,
            Consumer<Acknowledgement> listener,
            BiConsumer<Long, Send> failures) {
        this.group = group;
        this.nameServers = nameServers;
        this.client = client;
        this.numbers = numbers;
        this.interval = interval;
        this.listener = listener;
        this.failures = failures;
        this.sending = thread.scheduleWithFixedDelay(this::sendOne, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    String lastFailure() {
        return lastFailure;
    }

    private void sendOne() {
        long startMillis = System.currentTimeMillis();
        if (sendsUntilLookup == 0) {
            lookUp();
            sendsUntilLookup = SENDS_PER_LOOKUP;
        }
        if (master.isPresent() && sendTo(master.get())) {
            sendsUntilLookup--;
        } else {
            sendsUntilLookup = 0;
            reportFailures(startMillis, System.currentTimeMillis());
        }
    }

    /** The sends that were due during a failed one have failed too. Otherwise a timeout would cost less than a refusal. */
    private void reportFailures(long startMillis, long endMillis) {
        for (long due = startMillis; due <= endMillis; due += interval.toMillis()) {
            long number = numbers.incrementAndGet();
            failures.accept(number, new Send(Long.toString(number), group, due, endMillis, "", lastFailure));
        }
    }

    private void lookUp() {
        HostPort nameServer = nameServers.get(lookups++ % nameServers.size());
        try {
            master = client.routedMaster(nameServer, group);
            if (master.isEmpty()) {
                lastFailure = nameServer + " routes to no master";
            }
        } catch (IOException failure) {
            lastFailure = nameServer + ": " + failure;
        }
    }

    private boolean sendTo(HostPort broker) {
        Acknowledgement expected = new Acknowledgement(numbers.incrementAndGet(), broker, System.nanoTime());
        try {
            if (client.send(broker, expected.number(), 0)) {
                listener.accept(expected);
                return true;
            }
            lastFailure = broker + " did not acknowledge";
        } catch (IOException failure) {
            lastFailure = broker + ": " + failure;
        }
        return false;
    }

    /** Stops sending, and throws the fault that has ended the sends earlier, if there was one. */
    @Override
    public void close() throws IOException {
        try (client) {
            if (sending.isDone()) {
                sending.get();
            }
            thread.shutdown();
            if (!thread.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("the producer of " + group + " does not stop");
            }
        } catch (ExecutionException fault) {
            throw new IllegalStateException("the producer of " + group + " has failed", fault);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            thread.shutdownNow();
        }
    }
}
