package io.github.raftns.client.registration;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.call.CallbackDispatcher;
import io.github.raftns.client.call.Caller;
import io.github.raftns.client.call.Reply;
import io.github.raftns.client.registration.RegistrationStatus.Phase;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.time.WallClock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one broker registered with the cluster until it is closed. It registers the broker, sends a heartbeat every few
 * seconds, reports topics as they change, and registers again if the cluster has dropped the broker.
 *
 * <p>Heartbeats end only with the registration. One periodic task checks four times a second what is due; no step has
 * to schedule the next, so a failed step cannot end them. A step that throws or never completes counts as failed.
 *
 * <p>Any thread. One request is in flight at a time.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
public final class BrokerRegistration implements AutoCloseable {
    /** How long {@link #close} tries to unregister the broker. */
    public static final Duration UNREGISTER_TIMEOUT = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(BrokerRegistration.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** A call that has not ended this long after its timeout counts as failed. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    /**
     * Holds the dependencies of a registration.
     *
     * @param listeners calls the listener; may be slow, but must not reject a task
     * @param callbacks completes futures and runs the tasks of {@link BrokerRegistration#onEnd}, on the same terms
     */
    public record Ports(
            Caller caller,
            Timers timers,
            MonotonicClock clock,
            WallClock wallClock,
            Executor listeners,
            Executor callbacks) {}

    /** Represents a request in flight. Instances are compared by identity. */
    private static final class PendingRequest {
        private final RegistrationScheduler.Step step;
        private final long lostNanos;
        private final CompletableFuture<Void> givenUp = new CompletableFuture<>();

        PendingRequest(RegistrationScheduler.Step step, long lostNanos) {
            this.step = step;
            this.lostNanos = lostNanos;
        }

        /** Cancels the request's call, so that no further attempt is sent. */
        void giveUp() {
            givenUp.complete(null);
        }
    }

    private final Ports ports;
    private final BrokerKey broker;
    private final String name;
    private final StatusNotifier<RegistrationStatus> notifier;
    private final CompletableFuture<Farewell> unregistered = new CompletableFuture<>();
    private final Timers.Timer poller;

    /** A fault that stays is logged once, not four times a second. */
    private volatile boolean faulty;

    // guarded by this
    private final RegistrationScheduler scheduler;
    private PendingRequest inFlight; // null when nothing is
    private CompletableFuture<Void> allAcknowledged = CompletableFuture.completedFuture(null);
    private Phase phase = Phase.REGISTERING;
    private long leaveUntilNanos;
    private long nextUnregisterNanos;
    private volatile Farewell outcome; // null before the end; written under the lock, once
    private RegistrationStatus announced;

    private BrokerRegistration(
            Ports ports,
            BrokerProfile profile,
            Collection<ReportedTopic> topics,
            Consumer<RegistrationStatus> listener) {
        this.ports = ports;
        this.broker = profile.identity().key();
        this.name = profile.identity().key() + "@" + profile.identity().address();
        this.notifier = new StatusNotifier<>(this::status, listener, ports.listeners());
        long now = ports.clock().nanoTime();
        this.scheduler =
                new RegistrationScheduler(profile, TIMEOUT, ports.wallClock().millis(), now);
        scheduler.setTopics(topics, now);
        this.announced = scheduler.status(phase, now);
        this.poller = ports.timers().every(POLL_INTERVAL, () -> safely(this::act));
    }

    /**
     * Begins to register the broker; returns at once, whether or not a node can be reached.
     *
     * @param topics all that the broker holds
     * @param listener receives each change of the status; may be slow or throw
     * @throws IllegalArgumentException when a topic has invalid settings
     */
    public static BrokerRegistration begin(
            Ports ports,
            BrokerProfile profile,
            Collection<ReportedTopic> topics,
            Consumer<RegistrationStatus> listener) {
        BrokerTopics.check(topics);
        BrokerRegistration registration = new BrokerRegistration(ports, profile, topics, listener);
        registration.safely(registration::act);
        return registration;
    }

    public BrokerKey broker() {
        return broker;
    }

    /** Returns the current status. */
    public synchronized RegistrationStatus status() {
        return scheduler.status(phase, ports.clock().nanoTime());
    }

    /**
     * Replaces the broker's topics, and sends those that are new or changed. A topic that is omitted stays in the
     * routes until it is deleted there.
     *
     * @param topics all of them
     * @return completes once a node has acknowledged this update and all later ones; fails only when the registration
     *     ends before that
     * @throws IllegalArgumentException when a topic has invalid settings
     */
    public CompletableFuture<Void> update(Collection<ReportedTopic> topics) {
        BrokerTopics.check(topics);
        CompletableFuture<Void> acknowledged;
        synchronized (this) {
            if (phase == Phase.LEAVING || phase == Phase.LEFT) {
                return CompletableFuture.failedFuture(over());
            }
            scheduler.setTopics(topics, ports.clock().nanoTime());
            if (scheduler.isReporting() && allAcknowledged.isDone()) {
                allAcknowledged = new CompletableFuture<>();
            }
            acknowledged = allAcknowledged;
        }
        safely(this::act);
        return CallbackDispatcher.on(ports.callbacks(), acknowledged);
    }

    /**
     * Unregisters the broker. A topic report in flight finishes first, so that unregistering is the last request that
     * the cluster receives.
     *
     * @param within the time after which the registration ends, confirmed or not
     * @return whether the cluster has confirmed it; of several calls the first one counts
     */
    public CompletableFuture<Farewell> leave(Duration within) {
        startUnregistering(within);
        return CallbackDispatcher.on(ports.callbacks(), unregistered);
    }

    private void startUnregistering(Duration within) {
        PendingRequest heartbeat = null;
        synchronized (this) {
            if (phase != Phase.LEAVING && phase != Phase.LEFT) {
                long now = ports.clock().nanoTime();
                phase = Phase.LEAVING;
                leaveUntilNanos = now + within.toNanos();
                nextUnregisterNanos = now;
                if (inFlight != null && inFlight.step.kind() == RegistrationScheduler.Kind.HEARTBEAT) {
                    heartbeat = inFlight;
                    inFlight = null;
                }
            }
        }
        if (heartbeat != null) {
            heartbeat.giveUp();
        }
        safely(this::act);
    }

    /** Registers the broker and all its topics again, because another cluster has replaced the one that knew it. */
    public void startAnew() {
        PendingRequest before;
        synchronized (this) {
            if (phase == Phase.LEAVING || phase == Phase.LEFT) {
                return;
            }
            before = inFlight;
            inFlight = null;
            scheduler.startAnew(ports.clock().nanoTime());
        }
        if (before != null) {
            before.giveUp();
        }
        safely(this::act);
    }

    /** Runs the task like the callback of a future once the registration has ended, and at once if it has already. */
    public void onEnd(Runnable task) {
        Executor executor = unregistered.isDone() ? Runnable::run : ports.callbacks();
        unregistered.thenRun(() -> executor.execute(task));
    }

    /** Unregisters the broker and waits up to {@link #UNREGISTER_TIMEOUT}. It warns if no node has confirmed that. */
    @Override
    public void close() {
        startUnregistering(UNREGISTER_TIMEOUT);
        try {
            Farewell how = unregistered.get(UNREGISTER_TIMEOUT.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS);
            if (how == Farewell.MAYBE_UNHEARD) {
                LOG.warn("event=broker-left broker={} farewell={}", Printable.field(name), how);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException never) {
            LOG.warn("event=broker-left broker={} farewell=unknown", Printable.field(name), never);
        }
    }

    /** Does what is due, unless a request is in flight. */
    private void act() {
        PendingRequest before;
        boolean lost;
        Optional<PendingRequest> next;
        synchronized (this) {
            before = inFlight;
            next = next(ports.clock().nanoTime());
            lost = before != null && inFlight == null;
            inFlight = next.orElse(inFlight);
        }
        if (lost) {
            before.giveUp();
        }
        next.ifPresent(this::send);
        publish();
    }

    private Optional<PendingRequest> next(long now) {
        if (phase == Phase.LEFT) {
            return Optional.empty();
        }
        if (phase == Phase.LEAVING && now - leaveUntilNanos >= 0) {
            end(Farewell.MAYBE_UNHEARD);
            return Optional.empty();
        }
        if (inFlight != null) {
            if (now - inFlight.lostNanos < 0) {
                return Optional.empty();
            }
            PendingRequest lost = inFlight;
            inFlight = null;
            failed(lost, new TimeoutException("the call never ended"), now);
        }
        return (phase == Phase.LEAVING ? unregister(now) : scheduler.next(now))
                .map(step -> new PendingRequest(step, now + TIMEOUT.plus(GRACE).toNanos()));
    }

    private Optional<RegistrationScheduler.Step> unregister(long now) {
        if (now - nextUnregisterNanos < 0) {
            return Optional.empty();
        }
        Optional<RegistrationScheduler.Step> unregister = scheduler.unregister(Duration.ofNanos(leaveUntilNanos - now));
        if (unregister.isEmpty()) {
            end(Farewell.HEARD); // no registration can have reached a node
        }
        return unregister;
    }

    @SuppressWarnings("IllegalCatch") // what is thrown here is a failed step, and the next one comes all the same
    private void send(PendingRequest request) {
        try {
            CompletableFuture<Reply> call =
                    ports.caller().call(request.step.call().get());
            call.whenComplete((reply, fault) -> safely(() -> ended(request, reply, fault)));
            request.givenUp.thenRun(() -> call.cancel(false));
        } catch (Throwable fault) {
            ended(request, null, fault);
        }
    }

    private void ended(PendingRequest request, Reply reply, Throwable fault) {
        synchronized (this) {
            if (inFlight != request) {
                return; // it was given up
            }
            inFlight = null;
            long now = ports.clock().nanoTime();
            if (fault == null) {
                answered(request, reply, now);
            } else {
                failed(request, fault, now);
            }
        }
        act();
    }

    @SuppressWarnings("IllegalCatch") // an answer that cannot be read is a failed step
    private void answered(PendingRequest request, Reply reply, long now) {
        try {
            if (request.step.kind() != RegistrationScheduler.Kind.UNREGISTER) {
                scheduler.answered(request.step, reply, now);
            } else if (reply.isSuccess() || reply.code() == ResponseCode.UNKNOWN_EPOCH) {
                end(Farewell.HEARD);
            } else {
                nextUnregisterNanos = now + POLL_INTERVAL.toNanos();
            }
        } catch (Throwable unreadable) {
            failed(request, unreadable, now);
        }
    }

    private void failed(PendingRequest request, Throwable fault, long now) {
        Throwable reason = Futures.cause(fault);
        boolean maybeDone = !(reason instanceof NameServerException known) || known.mayHaveBeenApplied();
        scheduler.failed(request.step, reason, maybeDone, now);
        nextUnregisterNanos = now + POLL_INTERVAL.toNanos();
        if (phase == Phase.LEAVING
                && reason instanceof NameServerException known
                && known.reason() == NameServerException.Reason.CLOSED) {
            end(Farewell.MAYBE_UNHEARD);
        }
    }

    /** The caller holds the lock. */
    private void end(Farewell how) {
        phase = Phase.LEFT;
        outcome = how;
        if (how == Farewell.HEARD) {
            scheduler.left();
        }
    }

    /** Completes the waiting futures and notifies the listener, outside the lock. */
    private void publish() {
        Optional<CompletableFuture<Void>> waiting = Optional.empty();
        Optional<PendingRequest> unfinished = Optional.empty();
        RegistrationStatus now;
        boolean changed;
        synchronized (this) {
            if (phase == Phase.REGISTERING || phase == Phase.REGISTERED) {
                phase = scheduler.isRegistered() ? Phase.REGISTERED : Phase.REGISTERING;
            }
            if (phase == Phase.LEFT || !scheduler.isReporting()) {
                waiting = Optional.of(allAcknowledged);
                allAcknowledged = CompletableFuture.completedFuture(null); // a later update gets a future of its own
            }
            if (phase == Phase.LEFT) {
                unfinished = Optional.ofNullable(inFlight);
                inFlight = null;
            }
            now = scheduler.status(phase, ports.clock().nanoTime());
            changed = now.isNewsAfter(announced);
            announced = now;
        }
        if (now.phase() == Phase.LEFT) {
            unfinished.ifPresent(PendingRequest::giveUp);
            waiting.ifPresent(update -> update.completeExceptionally(over()));
            unregistered.complete(outcome);
            poller.cancel();
        } else {
            waiting.ifPresent(update -> update.complete(null));
        }
        if (changed) {
            LOG.info(
                    "event=broker-registration broker={} phase={} epoch={} problem={}",
                    Printable.field(name),
                    now.phase(),
                    now.epoch(),
                    Printable.quoted(now.problem().map(Throwable::toString).orElse("")));
            notifier.signal();
        }
    }

    private NameServerException over() {
        return new NameServerException(
                NameServerException.Reason.CLOSED, "the registration of " + name + " has ended", false, List.of());
    }

    @SuppressWarnings("IllegalCatch") // nothing may end the periodic task, or be lost in a future that nobody reads
    private void safely(Runnable task) {
        try {
            task.run();
            faulty = false;
        } catch (Throwable fault) {
            if (!faulty) {
                LOG.error("event=registration-fault broker={}", Printable.field(name), fault);
            }
            faulty = true;
        }
    }
}
