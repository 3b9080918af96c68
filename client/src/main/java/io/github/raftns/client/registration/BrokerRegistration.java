package io.github.raftns.client.registration;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.call.CallbackDispatcher;
import io.github.raftns.client.call.Caller;
import io.github.raftns.client.call.Reply;
import io.github.raftns.client.registration.RegistrationStatus.Phase;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.time.WallClock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one broker registered with the cluster until it is closed: registers it once, sends a beat every few seconds, tells
 * of changed topics as they change, and registers it anew when the cluster does not know it any more.
 *
 * <p>Nothing ends the beat but the end of the registration. One periodic task, begun with it, looks four times a second
 * what is due; no step plans the next one, so none can fail to. Whatever goes wrong in a step, or never ends, is a failed
 * step.
 *
 * <p>Any thread. One request is under way at a time.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
public final class BrokerRegistration implements AutoCloseable {
    /** How long {@link #close} tries to say goodbye. */
    public static final Duration GOODBYE_MAX = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(BrokerRegistration.class);
    private static final Duration LOOK = Duration.ofMillis(250);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** Beyond its timeout, after which a call that has not ended is taken for lost. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    /**
     * What a registration stands on.
     *
     * @param listeners where the listener is called; may be slow, full or closed
     */
    public record Ports(Caller caller, Timers timers, MonotonicClock clock, WallClock wallClock, Executor listeners) {}

    /** One request, known by its identity. */
    private static final class Exchange {
        private final RegistrationScheduler.Step step;
        private final long lostNanos;
        private final CompletableFuture<Void> givenUp = new CompletableFuture<>();

        Exchange(RegistrationScheduler.Step step, long lostNanos) {
            this.step = step;
            this.lostNanos = lostNanos;
        }

        /** Its outcome counts no more, and what was not sent is not to be. */
        void giveUp() {
            givenUp.complete(null);
        }
    }

    private final Ports ports;
    private final BrokerKey broker;
    private final String name;
    private final Notices<RegistrationStatus> notices;
    private final CompletableFuture<Farewell> farewell = new CompletableFuture<>();
    private final Timers.Timer looking;

    /** A fault that stays is logged once, not four times a second. */
    private volatile boolean faulty;

    // guarded by this
    private final RegistrationScheduler scheduler;
    private Exchange underWay; // null when nothing is
    private CompletableFuture<Void> allSaid = CompletableFuture.completedFuture(null);
    private Phase phase = Phase.REGISTERING;
    private long leaveUntilNanos;
    private long nextGoodbyeNanos;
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
        this.notices = new Notices<>(this::status, listener, ports.listeners());
        long now = ports.clock().nanoTime();
        this.scheduler =
                new RegistrationScheduler(profile, TIMEOUT, ports.wallClock().millis(), now);
        scheduler.hold(topics, now);
        this.announced = scheduler.status(phase, now);
        this.looking = ports.timers().every(LOOK, () -> safely(this::act));
    }

    /**
     * Begins to register the broker; returns at once, whatever the cluster is like.
     *
     * @param topics all that the broker holds
     * @param listener hears how things stand whenever that changes; may be slow or throw
     * @throws IllegalArgumentException when a topic has settings that there are not
     */
    public static BrokerRegistration begin(
            Ports ports,
            BrokerProfile profile,
            Collection<ReportedTopic> topics,
            Consumer<RegistrationStatus> listener) {
        HeldTopics.check(topics);
        BrokerRegistration registration = new BrokerRegistration(ports, profile, topics, listener);
        registration.safely(registration::act);
        return registration;
    }

    /** Whose registration it is. */
    public BrokerKey broker() {
        return broker;
    }

    /** How the registration stands now. */
    public synchronized RegistrationStatus status() {
        return scheduler.status(phase, ports.clock().nanoTime());
    }

    /**
     * Takes these topics for those that the broker holds; only what is new or changed is sent. One that is left out stays
     * in the routes until it is deleted there.
     *
     * @param topics all of them
     * @return completes once a node has acknowledged everything there is to say, this and what came after it; fails only
     *     when the registration ends before that
     * @throws IllegalArgumentException when a topic has settings that there are not
     */
    public CompletableFuture<Void> update(Collection<ReportedTopic> topics) {
        HeldTopics.check(topics);
        CompletableFuture<Void> said;
        synchronized (this) {
            if (phase == Phase.LEAVING || phase == Phase.LEFT) {
                return CompletableFuture.failedFuture(over());
            }
            scheduler.hold(topics, ports.clock().nanoTime());
            if (scheduler.isReporting() && allSaid.isDone()) {
                allSaid = new CompletableFuture<>();
            }
            said = allSaid;
        }
        safely(this::act);
        return CallbackDispatcher.on(ports.listeners(), said);
    }

    /**
     * Says goodbye. What is under way comes first, so that the goodbye is the last that the cluster hears.
     *
     * @param within after which the registration has ended in any case
     * @return whether the cluster has heard it; of several calls the first one counts
     */
    public CompletableFuture<Farewell> leave(Duration within) {
        sayGoodbye(within);
        return CallbackDispatcher.on(ports.listeners(), farewell);
    }

    private void sayGoodbye(Duration within) {
        Exchange beat = null;
        synchronized (this) {
            if (phase != Phase.LEAVING && phase != Phase.LEFT) {
                long now = ports.clock().nanoTime();
                phase = Phase.LEAVING;
                leaveUntilNanos = now + within.toNanos();
                nextGoodbyeNanos = now;
                if (underWay != null && underWay.step.kind() == RegistrationScheduler.Kind.BEAT) {
                    beat = underWay;
                    underWay = null;
                }
            }
        }
        if (beat != null) {
            beat.giveUp();
        }
        safely(this::act);
    }

    /** The cluster was replaced by another one, which has never heard of the broker: everything is said again. */
    public void startAnew() {
        Exchange before;
        synchronized (this) {
            if (phase == Phase.LEAVING || phase == Phase.LEFT) {
                return;
            }
            before = underWay;
            underWay = null;
            scheduler.startAnew(ports.clock().nanoTime());
        }
        if (before != null) {
            before.giveUp();
        }
        safely(this::act);
    }

    /** Runs the task once the registration has ended, at once if it has already. */
    public void onEnd(Runnable task) {
        farewell.thenRun(task);
    }

    /** Says goodbye and waits for it, {@link #GOODBYE_MAX} at most; a log line says when it may not have been heard. */
    @Override
    public void close() {
        sayGoodbye(GOODBYE_MAX);
        try {
            Farewell how = farewell.get(GOODBYE_MAX.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS);
            if (how == Farewell.MAYBE_UNHEARD) {
                LOG.warn("event=broker-left broker={} farewell={}", name, how);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException never) {
            LOG.warn("event=broker-left broker={} farewell=unknown", name, never);
        }
    }

    /** Does what is due, unless something is under way. */
    private void act() {
        Exchange before;
        boolean lost;
        Optional<Exchange> next;
        synchronized (this) {
            before = underWay;
            next = next(ports.clock().nanoTime());
            lost = before != null && underWay == null;
            underWay = next.orElse(underWay);
        }
        if (lost) {
            before.giveUp();
        }
        next.ifPresent(this::send);
        publish();
    }

    private Optional<Exchange> next(long now) {
        if (phase == Phase.LEFT) {
            return Optional.empty();
        }
        if (phase == Phase.LEAVING && now - leaveUntilNanos >= 0) {
            end(Farewell.MAYBE_UNHEARD);
            return Optional.empty();
        }
        if (underWay != null) {
            if (now - underWay.lostNanos < 0) {
                return Optional.empty();
            }
            Exchange lost = underWay;
            underWay = null;
            failed(lost, new TimeoutException("the call never ended"), now);
        }
        return (phase == Phase.LEAVING ? goodbye(now) : scheduler.next(now))
                .map(step -> new Exchange(step, now + TIMEOUT.plus(GRACE).toNanos()));
    }

    private Optional<RegistrationScheduler.Step> goodbye(long now) {
        if (now - nextGoodbyeNanos < 0) {
            return Optional.empty();
        }
        Optional<RegistrationScheduler.Step> goodbye = scheduler.goodbye(Duration.ofNanos(leaveUntilNanos - now));
        if (goodbye.isEmpty()) {
            end(Farewell.HEARD); // there is nothing to take back
        }
        return goodbye;
    }

    @SuppressWarnings("IllegalCatch") // what is thrown here is a failed step, and the next one comes all the same
    private void send(Exchange exchange) {
        try {
            CompletableFuture<Reply> call =
                    ports.caller().call(exchange.step.call().get());
            call.whenComplete((reply, fault) -> safely(() -> ended(exchange, reply, fault)));
            exchange.givenUp.thenRun(() -> call.cancel(false));
        } catch (Throwable fault) {
            ended(exchange, null, fault);
        }
    }

    private void ended(Exchange exchange, Reply reply, Throwable fault) {
        synchronized (this) {
            if (underWay != exchange) {
                return; // it was given up
            }
            underWay = null;
            long now = ports.clock().nanoTime();
            if (fault == null) {
                answered(exchange, reply, now);
            } else {
                failed(exchange, fault, now);
            }
        }
        act();
    }

    @SuppressWarnings("IllegalCatch") // an answer that cannot be read is a failed step
    private void answered(Exchange exchange, Reply reply, long now) {
        try {
            if (exchange.step.kind() != RegistrationScheduler.Kind.GOODBYE) {
                scheduler.answered(exchange.step, reply, now);
            } else if (reply.isSuccess() || reply.code() == ResponseCode.UNKNOWN_EPOCH) {
                end(Farewell.HEARD);
            } else {
                nextGoodbyeNanos = now + LOOK.toNanos();
            }
        } catch (Throwable unreadable) {
            failed(exchange, unreadable, now);
        }
    }

    private void failed(Exchange exchange, Throwable fault, long now) {
        Throwable reason = fault instanceof CompletionException && fault.getCause() != null ? fault.getCause() : fault;
        boolean maybeDone = !(reason instanceof NameServerException known) || known.mayHaveBeenApplied();
        scheduler.failed(exchange.step, reason, maybeDone, now);
        nextGoodbyeNanos = now + LOOK.toNanos();
        if (phase == Phase.LEAVING
                && reason instanceof NameServerException known
                && known.reason() == NameServerException.Reason.CLOSED) {
            end(Farewell.MAYBE_UNHEARD);
        }
    }

    /** The state is held. */
    private void end(Farewell how) {
        phase = Phase.LEFT;
        outcome = how;
        if (how == Farewell.HEARD) {
            scheduler.left();
        }
    }

    /** Tells those who wait and those who listen what has become of it all; the state is not held meanwhile. */
    private void publish() {
        Optional<CompletableFuture<Void>> waiting = Optional.empty();
        Optional<Exchange> unfinished = Optional.empty();
        RegistrationStatus now;
        boolean news;
        synchronized (this) {
            if (phase == Phase.REGISTERING || phase == Phase.REGISTERED) {
                phase = scheduler.isRegistered() ? Phase.REGISTERED : Phase.REGISTERING;
            }
            if (phase == Phase.LEFT || !scheduler.isReporting()) {
                waiting = Optional.of(allSaid);
                allSaid = CompletableFuture.completedFuture(null); // who comes now waits for what comes now
            }
            if (phase == Phase.LEFT) {
                unfinished = Optional.ofNullable(underWay);
                underWay = null;
            }
            now = scheduler.status(phase, ports.clock().nanoTime());
            news = now.isNewsAfter(announced);
            announced = now;
        }
        if (now.phase() == Phase.LEFT) {
            unfinished.ifPresent(Exchange::giveUp);
            waiting.ifPresent(update -> update.completeExceptionally(over()));
            farewell.complete(outcome);
            looking.cancel();
        } else {
            waiting.ifPresent(update -> update.complete(null));
        }
        if (news) {
            LOG.info(
                    "event=broker-registration broker={} phase={} epoch={} problem=\"{}\"",
                    name,
                    now.phase(),
                    now.epoch(),
                    now.problem().map(Throwable::toString).orElse(""));
            notices.tell();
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
                LOG.error("event=registration-fault broker={}", name, fault);
            }
            faulty = true;
        }
    }
}
