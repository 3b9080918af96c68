package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.broker.liveness.LivenessLimits;
import io.github.raftns.namesrv.broker.provisional.WithoutQuorum;
import io.github.raftns.namesrv.node.NodeCore;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.request.NodeInfo;
import io.github.raftns.namesrv.request.access.AccessControl;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.request.health.NodeCondition;
import io.github.raftns.namesrv.server.handler.Administration;
import io.github.raftns.namesrv.server.watch.WatchLimits;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.rpc.codec.BodyLimits;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.time.WallClock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Supplies the arguments of a {@link NodeCore} that runs on a test's only thread. */
public final class NodeCores {
    private static final int CONTROLLER_PORT = 9_878;

    private NodeCores() {}

    /** Returns the configuration of a node that has a controller port, and no limit that depends on the heap. */
    public static NodeCore.Config config(
            Member self,
            List<Member> members,
            WithoutQuorum withoutQuorum,
            LivenessLimits liveness,
            HandlerLimits handlers) {
        return new NodeCore.Config(
                new NodeInfo("simulated", TestNode.HISTORY, self, 1, "1", members, 0, 0),
                Optional.of(new HostPort(self.remoting().host(), CONTROLLER_PORT)),
                withoutQuorum,
                liveness,
                handlers,
                TestNode.UNLIMITED,
                AdmissionLimits.DEFAULT,
                WatchLimits.DEFAULT,
                BodyLimits.defaults());
    }

    /** Runs all timers on {@code time}, and proposals on their caller. */
    public static <T extends Timers & WallClock> NodeCore.Threads threads(
            MonotonicClock clock, T time, Executor workers, Executor eventLoop) {
        return new NodeCore.Threads(
                clock, time, time, time, time, time, time, Runnable::run, workers, List.of(eventLoop));
    }

    /** Returns the administration of a healthy node that lets everybody in. */
    public static Administration openAdministration() {
        return new Administration(
                AccessControl.off(),
                new ScriptedConfiguration(),
                () -> new NodeCondition(true, false, List.of(), List.of(), NodeCondition.Security.NONE),
                (request, sender) -> {
                    throw new AssertionError("no cluster command is expected");
                },
                new TestNode.Audit());
    }
}
