package io.github.raftns.namesrv.broker.address;

import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Says what the controller port knows about the roles of brokers. A broker in controller mode has the id 0 until it gets
 * a role, and at the remoting port it looks like a master. Any thread; never blocks.
 */
public interface ReplicaRoles {
    /** Asks the leader whether the broker is waiting for a role. The result is false if no leader answers. */
    CompletionStage<Boolean> lacksRole(BrokerSender broker);

    /** Returns whether heartbeats suggest that another live replica has messages which this broker lacks. */
    boolean mayLackMessages(BrokerSender broker);

    /**
     * Returns whether a name's brokers use this controller, and no master runs.
     *
     * @param registered the address of the routed master, if that has itself registered as id 0
     */
    CompletionStage<Boolean> lacksRunningMaster(BrokerName name, Optional<BrokerAddress> registered);
}
