package io.github.raftns.client.cluster;

import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the {@link AddressSource}, one poll at a time and each with a deadline. A poll that fails changes nothing. Any
 * thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
final class AddressPoller {
    private static final Logger LOG = LoggerFactory.getLogger(AddressPoller.class);

    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(10);

    private final AddressSource source;
    private final Timers timers;
    private final Consumer<List<HostPort>> reader;
    private final AtomicBoolean polling = new AtomicBoolean();

    private volatile String problem = "the source of addresses has not answered yet";

    AddressPoller(AddressSource source, Timers timers, Consumer<List<HostPort>> reader) {
        this.source = source;
        this.timers = timers;
        this.reader = reader;
    }

    /** Starts a poll unless one is in flight, and returns at once. */
    void poll() {
        if (!polling.compareAndSet(false, true)) {
            return;
        }
        CompletableFuture<List<HostPort>> answer = ask().copy();
        Timers.Timer deadline = timers.after(
                POLL_TIMEOUT,
                () -> answer.completeExceptionally(
                        new TimeoutException("no answer within " + POLL_TIMEOUT.toSeconds() + " s")));
        answer.whenComplete((addresses, fault) -> {
            deadline.cancel();
            polling.set(false);
            if (fault != null) {
                failed(String.valueOf(Futures.cause(fault)));
            } else if (addresses == null || addresses.isEmpty()) {
                failed("it names no address");
            } else {
                problem = "";
                read(addresses);
            }
        });
    }

    /** The first connections are made here, so this is where an unsuitable version of Netty shows. */
    @SuppressWarnings("IllegalCatch") // it would be lost in a future that nobody reads
    private void read(List<HostPort> addresses) {
        try {
            reader.accept(addresses);
        } catch (RuntimeException | LinkageError fault) {
            LOG.error("cannot connect to {}; if a library clashes, use raftns-client-shaded", addresses, fault);
        }
    }

    /** Returns why the last poll found no address, or an empty text if it found one. */
    String problem() {
        return problem;
    }

    @SuppressWarnings("IllegalCatch") // polling must continue whatever a custom source throws
    private CompletableFuture<List<HostPort>> ask() {
        try {
            return Objects.requireNonNull(source.addresses(), "it gives no future");
        } catch (Throwable fault) {
            return CompletableFuture.failedFuture(fault);
        }
    }

    private void failed(String why) {
        if (problem.isEmpty()) {
            LOG.warn("event=addresses-unknown, the last ones are kept: {}", why);
        }
        problem = "the source of addresses failed: " + why;
    }
}
