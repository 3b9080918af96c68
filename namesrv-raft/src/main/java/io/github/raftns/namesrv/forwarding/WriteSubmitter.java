package io.github.raftns.namesrv.forwarding;

import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.leadership.ControllerApi;
import io.github.raftns.namesrv.leadership.Forwarder;
import io.github.raftns.namesrv.leadership.LeadershipWatch;
import io.github.raftns.namesrv.leadership.NodeId;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.read.ReadBarrier;
import io.github.raftns.namesrv.read.ReadPolicy;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Brings an intent to the leader, from any node: to the desk here when this node leads, else over one hop. Says success
 * only for what this node itself shows, so that a client reading from the node it wrote to reads its own write.
 *
 * <p>An intent that certainly was not handed over is held and tried again, at each change of leadership and at a short
 * interval, until its time is up; one of unknown fate only when asking twice does no harm. A leader that hangs is not
 * waited for once another leads. Every stage completes within the hold, and never exceptionally. Any thread; never
 * blocks.
 */
public final class WriteSubmitter {
    /** The rooms and ports it stands on. */
    public record Ports(
            NodeId self,
            LeadershipWatch leadership,
            ControllerApi controller,
            Forwarder forwarder,
            ReadBarrier barrier,
            MonotonicClock clock,
            Timers timers,
            Executor workers,
            NodeMetrics metrics) {}

    private final Ports ports;
    private final SubmitLimits limits;
    private final RetryScheduler held;

    public WriteSubmitter(Ports ports, SubmitLimits limits) {
        this.ports = ports;
        this.limits = limits;
        this.held = new RetryScheduler(ports.timers(), ports.workers(), limits.retryInterval(), () -> ports.leadership()
                .current()
                .leader()
                .isPresent());
        ports.leadership().onChange(belief -> belief.leader().ifPresent(leader -> held.leads(leader.id())));
    }

    /** @param hold how long the sender can bear to wait */
    public CompletionStage<Outcome> submit(ControllerRequest request, Duration hold) {
        return submit(request, hold, () -> true);
    }

    /**
     * @param hold how long the sender can bear to wait
     * @param wanted whether it may still come true; what nobody waits for any more is not tried again
     */
    public CompletionStage<Outcome> submit(ControllerRequest request, Duration hold, BooleanSupplier wanted) {
        return new PendingWrite(ports, limits.attemptTimeout(), held, request, hold, wanted).start();
    }

    /** Completes once this node shows whatever was committed at the call; exceptionally when it cannot in that time. */
    public CompletionStage<Void> catchUp(Duration timeout) {
        return ports.barrier().await(ReadPolicy.LINEARIZABLE, timeout);
    }

    /** See {@link ControllerApi#expect}. */
    public Runnable expect(BrokerKey broker, RegistrationHash hash) {
        return ports.controller().expect(broker, hash);
    }

    public SubmitLimits limits() {
        return limits;
    }
}
