package io.github.raftns.client.call;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.client.api.Attempt;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.wire.SessionClose;
import io.github.raftns.rpc.wire.SessionOpened;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Makes changes that are applied once, however often they have to be sent (design D17): each gets a number in a session
 * of this client, and the cluster keeps what became of it until the client knows. The session is opened with the first
 * change, and anew when the cluster has forgotten it. Where answers take long its window is soon full: then further
 * sessions are opened, each with a window of its own.
 *
 * <p>A change whose session has ended is made in the next one if it was certainly not executed before; else it fails as
 * {@link Reason#SESSION_EXPIRED}. Any thread; the lock is held to give numbers, never while anything is sent.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
public final class SessionCaller implements Caller {
    /** Changes that wait for a session, or for room in it. */
    static final int WAITING_MAX = 10_000;
    /**
     * Open at once. With windows of 32 they hold 256 changes: so many can be made a second when each takes a second. A
     * cluster keeps 4,096 sessions of all its clients.
     */
    static final int SESSIONS_MAX = 8;
    /** After a cluster has refused a further session, for how long those that are open must do. */
    static final Duration REFUSED_FOR = Duration.ofSeconds(10);
    /** Of a change's timeout: who waits for a session must still be there to be told why there is none. */
    private static final int OPENING_PERCENT = 80;
    /** Sessions that one change may meet the end of: all that were open, and two more. */
    private static final int ENDS_MAX = SESSIONS_MAX + 2;

    private final Caller caller;
    private final Timers timers;
    private final MonotonicClock clock;

    /** How often {@link #proceed} was asked for since somebody began to. */
    private final AtomicInteger steps = new AtomicInteger();

    // guarded by this
    private final Set<Change> waiting = new LinkedHashSet<>();
    /** In the order in which they were opened. The first with room gets the next change, so the last fall idle. */
    private final List<Session> sessions = new ArrayList<>();

    private boolean opening;
    /** Why the last try to open one failed; null when it did not. */
    private NameServerException unopened;

    private long unopenedNanos;

    public SessionCaller(Caller caller, Timers timers, MonotonicClock clock) {
        this.caller = caller;
        this.timers = timers;
        this.clock = clock;
    }

    /** One change from its call to its outcome. */
    private static final class Change {
        private final Call call;
        private final long deadlineNanos;
        /** Later it is not worth sending. */
        private final long latestNanos;

        private final CompletableFuture<Reply> result = new CompletableFuture<>();
        private int sessionsEnded; // by whoever has it

        Change(Call call, long deadlineNanos) {
            this.call = call;
            this.deadlineNanos = deadlineNanos;
            this.latestNanos = deadlineNanos - call.leastForAnAttempt().toNanos();
        }
    }

    /** A change on its way. */
    private record Sent(Change change, Session session, long number, Call call) {}

    /**
     * {@inheritDoc}
     *
     * @param call of kind {@link Call.Kind#WRITE}, with a code that may join a session
     */
    @Override
    public CompletableFuture<Reply> call(Call call) {
        Change change = new Change(call, clock.nanoTime() + call.timeout().toNanos());
        submit(change);
        return change.result;
    }

    /** Ends the sessions, so that the cluster may forget them; best effort. */
    public CompletableFuture<Void> close(Duration timeout) {
        List<Session> last;
        synchronized (this) {
            last = List.copyOf(sessions);
            sessions.clear();
        }
        return CompletableFuture.allOf(
                last.stream().map(session -> close(session, timeout)).toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> close(Session session, Duration timeout) {
        SessionClose body = SessionClose.newBuilder().setSession(session.id()).build();
        return caller.call(Call.write(RequestCode.CLOSE_SESSION, timeout).with(EncodedBody.owning(body.toByteArray())))
                .handle((reply, fault) -> null);
    }

    /** The cluster was replaced by another one, where the numbers of these sessions may be somebody else's. */
    public synchronized void forget() {
        sessions.clear();
        unopened = null;
    }

    private void submit(Change change) {
        Sent sent = null;
        boolean crowded = false;
        synchronized (this) {
            Session roomy = waiting.isEmpty() ? roomy() : null;
            if (roomy != null) {
                sent = number(change, roomy);
            } else {
                crowded = waiting.size() >= WAITING_MAX;
                if (!crowded) {
                    waiting.add(change);
                }
            }
        }
        if (sent != null) {
            send(sent);
        } else if (crowded) {
            unsent(change, Reason.OVERLOADED, WAITING_MAX + " changes of this client wait already", List.of());
        } else {
            Duration wait = Duration.ofNanos(Math.max(0, change.latestNanos - clock.nanoTime()));
            Timers.Timer latest = timers.after(wait, () -> expire(change));
            change.result.whenComplete((reply, fault) -> {
                latest.cancel();
                if (change.result.isCancelled()) {
                    withdraw(change);
                }
            });
            proceed();
        }
    }

    private void expire(Change change) {
        if (withdraw(change)) {
            late(change);
        }
    }

    /** @return false when it does not wait any more */
    private synchronized boolean withdraw(Change change) {
        return waiting.remove(change);
    }

    private void late(Change change) {
        NameServerException problem;
        synchronized (this) {
            problem = sessions.isEmpty() ? unopened : null;
        }
        if (problem != null) {
            unsent(change, Reason.NO_ANSWER, problem);
        } else {
            unsent(
                    change,
                    Reason.NO_ANSWER,
                    "not sent: no session had room for it until too little was left of "
                            + change.call.timeout().toMillis() + " ms",
                    List.of());
        }
    }

    /**
     * Sends whatever has room in a session; opens another one when there is none. Outcomes that come at once ask for it
     * again while it runs: that is done after, not within.
     */
    private void proceed() {
        if (steps.getAndIncrement() > 0) {
            return;
        }
        int left;
        do {
            int taken = steps.get();
            try {
                step();
            } finally {
                left = steps.addAndGet(-taken);
            }
        } while (left > 0);
    }

    private void step() {
        List<Sent> ready = new ArrayList<>();
        List<Change> late = new ArrayList<>();
        Change first = null;
        long now = clock.nanoTime();
        synchronized (this) {
            Iterator<Change> next = waiting.iterator();
            for (Session roomy = roomy(); roomy != null && next.hasNext(); roomy = roomy()) {
                Change change = next.next();
                next.remove();
                if (now - change.latestNanos < 0) {
                    ready.add(number(change, roomy));
                } else {
                    late.add(change); // its timer is late too
                }
            }
            if (next.hasNext() && mayOpen(now)) {
                opening = true;
                first = next.next();
            }
        }
        ready.forEach(this::send);
        late.forEach(this::late);
        if (first != null) {
            // not what the first has left: of many that wait, the oldest is about to give up, and so would be every try
            open(first.call.timeout().multipliedBy(OPENING_PERCENT).dividedBy(100));
        }
    }

    /** Guarded by this. Null when none has room. */
    private Session roomy() {
        for (Session session : sessions) {
            if (!session.isFull()) {
                return session;
            }
        }
        return null;
    }

    /** Guarded by this. */
    private boolean mayOpen(long now) {
        boolean refused = unopened != null
                && unopened.reason() != Reason.NO_ANSWER
                && now - unopenedNanos < REFUSED_FOR.toNanos();
        return !opening && (sessions.isEmpty() || (sessions.size() < SESSIONS_MAX && !refused));
    }

    /** Guarded by this. */
    private Sent number(Change change, Session session) {
        long number = session.take();
        return new Sent(change, session, number, session.numbered(change.call, number, left(change)));
    }

    private Duration left(Change change) {
        return Duration.ofNanos(Math.max(1, change.deadlineNanos - clock.nanoTime()));
    }

    private void open(Duration timeout) {
        caller.call(Call.write(RequestCode.OPEN_SESSION, timeout)).whenComplete((reply, fault) -> {
            Session opened = null;
            NameServerException problem = null;
            if (fault != null) {
                problem = fault instanceof NameServerException known
                        ? known
                        : unopened(Reason.NO_ANSWER, fault.toString());
            } else if (!reply.isSuccess()) {
                problem = unopened(
                        Reason.REFUSED,
                        "code " + reply.code() + ": " + reply.response().remark());
            } else {
                try {
                    opened = new Session(SessionOpened.parseFrom(reply.body().buffer()));
                } catch (InvalidProtocolBufferException unreadable) {
                    problem = unopened(Reason.REFUSED, "the answer cannot be read: " + unreadable.getMessage());
                }
            }
            List<Change> hopeless = List.of();
            synchronized (this) {
                opening = false;
                unopened = problem;
                unopenedNanos = clock.nanoTime();
                if (opened != null) {
                    sessions.add(opened);
                } else if (sessions.isEmpty() && problem.reason() != Reason.NO_ANSWER) {
                    hopeless = List.copyOf(waiting); // else there is time for another try, or room to wait for
                    waiting.clear();
                }
            }
            for (Change change : hopeless) {
                unsent(change, problem.reason(), problem);
            }
            proceed();
        });
    }

    private static NameServerException unopened(Reason reason, String problem) {
        return new NameServerException(reason, problem, false, List.of());
    }

    private void send(Sent sent) {
        CompletableFuture<Reply> call = caller.call(sent.call());
        CallbackDispatcher.cancelWith(sent.change().result, call);
        call.whenComplete((reply, fault) -> {
            boolean expired = fault == null && reply.code() == ResponseCode.SESSION_EXPIRED;
            synchronized (this) {
                sent.session().settle(sent.number());
                if (expired) {
                    // those that are idle were not used since, and have gone as well
                    sessions.removeIf(session -> session == sent.session() || session.isIdle());
                }
            }
            Change change = sent.change();
            if (fault != null) {
                change.result.completeExceptionally(fault);
            } else if (!expired) {
                change.result.complete(reply);
            } else if (reply.doubtful() || ++change.sessionsEnded == ENDS_MAX) {
                change.result.completeExceptionally(new NameServerException(
                        Reason.SESSION_EXPIRED,
                        change.call.words() + ": the session has ended",
                        reply.doubtful(),
                        reply.attempts(String.valueOf(reply.response().remark()))));
            } else {
                submit(change);
            }
            proceed();
        });
    }

    /** @param unopened names whom it was put to, or else says itself what is wrong */
    private static void unsent(Change change, Reason reason, NameServerException unopened) {
        String why = unopened.attempts().isEmpty() ? ": " + unopened.getMessage() : "";
        unsent(change, reason, "not sent: no session could be opened" + why, unopened.attempts());
    }

    private static void unsent(Change change, Reason reason, String problem, List<Attempt> attempts) {
        change.result.completeExceptionally(
                new NameServerException(reason, change.call.words() + ": " + problem, false, attempts));
    }
}
