package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.broker.liveness.BrokerDirectory;
import io.github.raftns.namesrv.broker.liveness.LivenessLimits;
import io.github.raftns.namesrv.broker.probe.Prober;
import io.github.raftns.namesrv.broker.provisional.WithoutQuorum;
import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.server.Ending;
import io.github.raftns.rpc.server.PeerAnswer;
import io.github.raftns.rpc.time.MonotonicClock;

/**
 * Lets a run replace the dependencies and limits of its nodes. By default nothing is replaced, and a {@link PlantedBug}
 * overrides some.
 */
public interface NodeOverrides {
    NodeOverrides NONE = new NodeOverrides() {};

    default WithoutQuorum withoutQuorum() {
        return WithoutQuorum.AUTO;
    }

    default Proposer proposer(Proposer real) {
        return real;
    }

    default Forwarder forwarder(Forwarder real) {
        return real;
    }

    default ReadBarrier barrier(ReadBarrier real) {
        return real;
    }

    default Prober prober(Prober real) {
        return real;
    }

    default BrokerDirectory directory(BrokerDirectory real) {
        return real;
    }

    default LivenessLimits limits(LivenessLimits real) {
        return real;
    }

    default HandlerLimits handlerLimits(HandlerLimits real) {
        return real;
    }

    default MonotonicClock clock(SimulatedNode node, NodeTime real) {
        return real;
    }

    default LeaderApi leaderApi(LeaderApi real, Proposer proposer, RouteViewHolder views) {
        return real;
    }

    /** Returns the command as state machines read it. An override can make a field pass a check that it should fail. */
    default Command read(Command command, Term term, RouteView before) {
        return command;
    }

    default Ending ending(Ending real) {
        return real;
    }

    /** Whether brokers speak through the native client. */
    default boolean nativeBrokers() {
        return false;
    }

    /** Whether brokers have slaves and stock's timing, and {@link RouteChanges} happen to them. */
    default boolean brokerGroups() {
        return false;
    }

    /** Returns the result that the node sees when the broker answers on this connection. */
    default PeerAnswer answer(long connection) {
        return PeerAnswer.ANSWERED;
    }

    /** Returns the time from a broker's unregistration to the first request of its next process. */
    default long restartNanos() {
        return 3 * EventScheduler.SECOND;
    }
}
