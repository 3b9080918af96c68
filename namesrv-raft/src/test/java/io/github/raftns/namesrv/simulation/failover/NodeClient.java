package io.github.raftns.namesrv.simulation.failover;

import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/** Carries the requests of one {@link ModelBroker} to the nodes. A request that gets no reply never completes. */
public interface NodeClient {
    void heartbeat(FailoverHeartbeat heartbeat);

    /** Sends a request to one controller. */
    CompletionStage<FailoverReply> send(FailoverRequest request);

    /** Registers with all NameServers, and returns the master's address from one of the replies. */
    CompletionStage<Optional<String>> register(Brokers registration);

    /** Unregisters from all NameServers, and completes when the broker waits no longer. */
    CompletionStage<Void> unregister(BrokerIdentity broker);

    CompletionStage<SortedMap<BrokerId, BrokerAddress>> memberGroup();

    void closeConnections();
}
