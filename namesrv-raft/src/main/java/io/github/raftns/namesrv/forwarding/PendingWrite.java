package io.github.raftns.namesrv.forwarding;

import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.leadership.Leadership;
import io.github.raftns.namesrv.leadership.Member;
import io.github.raftns.namesrv.leadership.NodeId;
import io.github.raftns.namesrv.read.ReadPolicy;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * One intent on its way to the leader.
 *
 * <pre>
 * attempt ---- leads here -----> desk ------- Applied, Unchanged ------------------------> done
 *    |    ---- leader known ---> forward ---- Applied, Unchanged -> own view shows it ---> done
 *    |    ---- none known                '--- Refused, Overloaded -----------------------> done
 *    |             |                     '--- NotLeader, Unknown, or another node leads
 *    |             v                                 |
 *    '--(woken)-- held <--- may be asked again ------'------------- may not -------------> done
 *       too late, or not wanted any more -------------------------------------------------> done with the last word
 *
 * deadline, in any state: done with the last word, Unknown when one is still awaited
 * </pre>
 *
 * <p>At most one attempt is under way at a time; the result is completed once, by whoever is first.
 */
final class PendingWrite {
    private final WriteSubmitter.Ports ports;
    private final Duration attemptMax;
    private final RetryScheduler held;
    private final ControllerRequest request;
    private final Duration hold;
    private final BooleanSupplier wanted;
    private final long deadlineNanos;
    private final boolean mayAskAgain;
    private final CompletableFuture<Outcome> result = new CompletableFuture<>();

    /** What is said when time runs out: the last word, or that one is awaited. */
    private volatile Outcome soFar = new Outcome.Overloaded("its time was up before it could be handed over");

    private volatile Outcome.Unknown lastUnknown;

    /** Whose word is awaited; null when no other node's is. */
    private final AtomicReference<Asked> asked = new AtomicReference<>();

    /** One attempt: compared by identity. */
    private record Asked(NodeId leader) {}

    /** @param wanted whether it may still come true; asked before each attempt */
    PendingWrite(
            WriteSubmitter.Ports ports,
            Duration attemptMax,
            RetryScheduler held,
            ControllerRequest request,
            Duration hold,
            BooleanSupplier wanted) {
        this.wanted = wanted;
        this.ports = ports;
        this.attemptMax = attemptMax;
        this.held = held;
        this.request = request;
        this.hold = hold;
        this.deadlineNanos = ports.clock().nanoTime() + hold.toNanos();
        this.mayAskAgain = RetryPolicy.isSafeToRetry(request);
    }

    CompletionStage<Outcome> start() {
        Timers.Timer deadline = ports.timers().after(hold, this::timeIsUp);
        attempt();
        return result.minimalCompletionStage().whenComplete((outcome, fault) -> deadline.cancel());
    }

    void attempt() {
        if (result.isDone()) {
            return;
        }
        // a node that stood still is woken for this and for its deadline at once
        boolean isLate = ports.clock().nanoTime() - deadlineNanos >= 0;
        if (isLate || !wanted.getAsBoolean()) {
            result.complete(soFar);
            return;
        }
        Leadership belief = ports.leadership().current();
        Optional<Member> leader = belief.leader().filter(member -> !member.id().equals(ports.self()));
        if (belief.isLeader()) {
            await();
            ports.controller().handle(request).whenComplete((outcome, fault) -> judge(word(outcome, fault), false));
        } else if (leader.isPresent()) {
            await();
            ports.metrics().forwarded();
            Asked now = new Asked(leader.get().id());
            asked.set(now);
            held.handedOver(this);
            ports.forwarder().forward(leader.get(), request, attemptTimeout()).whenComplete((outcome, fault) -> {
                if (asked.compareAndSet(now, null)) {
                    held.answered(this);
                    judge(word(outcome, fault), true);
                }
            });
            // one that took office just before did not find this submission among those handed over
            ports.leadership().current().leader().ifPresent(since -> leads(since.id()));
        } else {
            judge(new Outcome.NotLeader(""), false);
        }
    }

    /** This node leads now. One that led before, and was asked, may hang. */
    void leads(NodeId leader) {
        Asked before = asked.get();
        if (mayAskAgain && before != null && !before.leader().equals(leader) && asked.compareAndSet(before, null)) {
            held.answered(this);
            judge(new Outcome.Unknown(before.leader() + " was asked and leads no more"), true);
        }
    }

    private void await() {
        soFar = new Outcome.Unknown("no word from the leader within " + hold.toMillis() + " ms");
    }

    private Duration attemptTimeout() {
        Duration left = timeLeft();
        return mayAskAgain && left.compareTo(attemptMax) > 0 ? attemptMax : left;
    }

    private Duration timeLeft() {
        return Duration.ofNanos(Math.max(1, deadlineNanos - ports.clock().nanoTime()));
    }

    /** The ports promise never to complete exceptionally; one that breaks the promise leaves the fate unknown. */
    private static Outcome word(Outcome outcome, Throwable fault) {
        return fault == null ? outcome : new Outcome.Unknown("fault: " + fault);
    }

    private void judge(Outcome outcome, boolean remote) {
        if (outcome.isSuccess()) {
            if (remote) {
                showItHere(outcome);
            } else {
                result.complete(outcome);
            }
        } else if (outcome instanceof Outcome.NotLeader || (outcome instanceof Outcome.Unknown && mayAskAgain)) {
            if (outcome instanceof Outcome.Unknown unknown) {
                lastUnknown = unknown;
            }
            // after one try of unknown fate, "not handed over" is true of the last try only
            soFar = lastUnknown == null ? outcome : lastUnknown;
            held.hold(this);
            if (result.isDone()) {
                held.release(this);
            }
        } else {
            result.complete(lastUnknown != null && isOfOneTry(outcome) ? lastUnknown : outcome);
        }
    }

    /** It was not done by this try, and whether by one before is not said. */
    private static boolean isOfOneTry(Outcome outcome) {
        return outcome instanceof Outcome.Overloaded
                || (outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.SESSION_EXPIRED);
    }

    private void showItHere(Outcome outcome) {
        LogIndex index =
                outcome instanceof Outcome.Applied applied ? applied.index() : ((Outcome.Unchanged) outcome).index();
        soFar = new Outcome.Unknown("the leader holds it at " + index + ", this node does not yet");
        ports.barrier()
                .await(new ReadPolicy.AtLeast(index.value()), timeLeft())
                .whenComplete((shown, fault) -> result.complete(fault == null ? outcome : soFar));
    }

    private void timeIsUp() {
        held.release(this);
        result.complete(soFar);
    }
}
