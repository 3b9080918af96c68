package io.github.raftns.namesrv.simulation.lifecycle;

import io.github.raftns.namesrv.replication.lifecycle.CannotRun;
import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.Hello;
import io.github.raftns.namesrv.replication.lifecycle.HelloReply;
import io.github.raftns.namesrv.replication.lifecycle.LifecycleSettings;
import io.github.raftns.namesrv.replication.lifecycle.NodeLifecycle;
import io.github.raftns.namesrv.replication.lifecycle.NodeLifecycle.NodeHost;
import io.github.raftns.namesrv.replication.lifecycle.PeerCalls;
import io.github.raftns.namesrv.replication.lifecycle.RaftRuntime;
import io.github.raftns.namesrv.simulation.EventScheduler;
import io.github.raftns.namesrv.simulation.NodeTime;
import io.github.raftns.namesrv.simulation.Violation;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Runs the real {@link NodeLifecycle} of one node over simulated ports, from its start until it is killed or exits. */
final class SimulatedProcess implements NodeHost, PeerCalls {
    private static final long CALL_TIMEOUT = 400 * EventScheduler.MILLI;

    /** Unwinds the lifecycle of a process that was killed in the middle of a round. */
    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** What a node really held when it answered a hello. */
    record Answer(Optional<History> history, LogEntry log) {}

    private record Reply(HelloReply reply, Answer truth) {}

    private final LifecycleCluster cluster;
    private final Machine machine;
    private final LifecycleSettings settings;
    private final NodeTime time;
    private final NodeLifecycle lifecycle;
    private final List<Answer> answers = new ArrayList<>();
    private int callsInFlight;
    private Optional<SimulatedRuntime> runtime = Optional.empty();

    SimulatedProcess(LifecycleCluster cluster, Machine machine, LifecycleSettings settings) {
        this.cluster = cluster;
        this.machine = machine;
        this.settings = settings;
        this.time = new NodeTime(cluster.events, 1);
        SimulatedStorage storage = new SimulatedStorage(cluster, machine, this);
        this.lifecycle = new NodeLifecycle(
                settings, new NodeLifecycle.Ports(storage, storage, this, this, time, time, cluster::newId));
    }

    Machine machine() {
        return machine;
    }

    LifecycleSettings settings() {
        return settings;
    }

    NodeTime time() {
        return time;
    }

    NodeLifecycle lifecycle() {
        return lifecycle;
    }

    Optional<SimulatedRuntime> runtime() {
        return runtime;
    }

    /** Returns the answers to the hellos of the last round. */
    List<Answer> answers() {
        return answers;
    }

    /** Marks a point inside a round at which the process may be killed. */
    void mayCrash() {
        if (cluster.faulty && cluster.events.chance(0.02)) {
            cluster.note(Occurrence.CRASH_AT_STORAGE_STEP, machine);
            machine.kill();
            machine.startLater();
            throw new Killed();
        }
    }

    void runtimeStopped() {
        runtime = Optional.empty();
        mayCrash();
    }

    @Override
    public RaftRuntime start(DiskState disk) {
        if (runtime.isPresent() || disk.condition() != DiskState.Condition.INTACT) {
            throw new IllegalStateException("a second replica, or one on a directory that is " + disk.condition());
        }
        runtime = Optional.of(new SimulatedRuntime(cluster, this));
        return runtime.get();
    }

    @Override
    public void refuse(CannotRun reason) {
        cluster.note(Occurrence.REMOVED_NODE_EXITED, reason.getMessage());
        machine.kill();
    }

    @Override
    public void fail(Throwable cause) {
        if (!(cause instanceof Killed)) {
            Violation violation = new Violation(
                    "the lifecycle never fails",
                    machine + ": " + cause + " at "
                            + Arrays.stream(cause.getStackTrace()).limit(6).toList());
            cluster.events.broken(violation);
        }
    }

    @Override
    public CompletionStage<Optional<HelloReply>> hello(HostPort address, Hello hello) {
        if (callsInFlight == 0) {
            answers.clear();
        }
        callsInFlight++;
        CompletableFuture<Optional<Reply>> result = new CompletableFuture<>();
        time.after(Duration.ofNanos(CALL_TIMEOUT), () -> result.complete(Optional.empty()));
        if (cluster.faulty && cluster.events.chance(0.02)) {
            cluster.count(Occurrence.LOST_HELLO);
        } else {
            long delay = helloDelay();
            cluster.network.call(this, address, delay, callee -> {
                Answer truth = new Answer(callee.machine.disk.history, callee.machine.disk.log);
                Optional<Reply> reply = callee.lifecycle.hello(hello).map(answer -> new Reply(answer, truth));
                cluster.network.reply(this, helloDelay(), () -> result.complete(reply));
            });
        }
        return result.thenApply(reply -> {
            callsInFlight--;
            return reply.flatMap(this::receive);
        });
    }

    private long helloDelay() {
        if (cluster.faulty && cluster.events.chance(0.03)) {
            cluster.count(Occurrence.DELAYED_HELLO);
            return cluster.events.between(0, 2 * CALL_TIMEOUT);
        }
        return 0;
    }

    private Optional<HelloReply> receive(Reply reply) {
        answers.add(reply.truth());
        boolean fromSuccessor = reply.truth().log().holdsData()
                && reply.truth()
                        .history()
                        .flatMap(other -> machine.disk.history.map(other::replaces))
                        .orElse(false);
        if (fromSuccessor) {
            runtime.ifPresent(SimulatedRuntime::reachedSuccessor);
        }
        return fromSuccessor && cluster.has(PlantedFault.SUCCESSOR_HIDDEN_FROM_OLD_MEMBERS)
                ? Optional.empty()
                : Optional.of(reply.reply());
    }

    @Override
    public CompletionStage<Optional<AdminReply>> administer(HostPort address, AdminRequest request) {
        CompletableFuture<Optional<AdminReply>> result = new CompletableFuture<>();
        time.after(Duration.ofSeconds(2), () -> result.complete(Optional.empty()));
        cluster.network.call(
                this,
                address,
                0,
                callee -> callee.lifecycle
                        .administerHere(request)
                        .thenAccept(
                                reply -> cluster.network.reply(this, 0, () -> result.complete(Optional.of(reply)))));
        return result;
    }
}
