package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.namesrv.simulation.NodeOverrides;
import io.github.raftns.namesrv.simulation.failover.ModelBroker;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;

/** Lets a {@link FailoverBug} change the nodes' dependencies, and what passes through the controller port. */
interface Tampering extends NodeOverrides {
    Tampering NOTHING = new Tampering() {};

    /** Followers would wait a second for each small table that they offer to a leader with another threshold. */
    @Override
    default HandlerLimits handlerLimits(HandlerLimits simulated) {
        return HandlerLimits.DEFAULT;
    }

    default FailoverHeartbeat heartbeat(ModelBroker sender, FailoverHeartbeat real) {
        return real;
    }

    default FailoverRequest request(ModelBroker sender, FailoverRequest real) {
        return real;
    }

    default FailoverReply reply(ModelBroker sender, FailoverRequest request, FailoverReply real) {
        return real;
    }
}
