package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Carries a broker's requests to one port of one server. A reply runs in the broker's process, and may never come. */
interface Connection {
    /** Holds the reply to a registration, which may name the master. */
    record Registered(boolean accepted, Optional<String> master) {}

    boolean isOpen();

    void close();

    /** Delays all that the broker sends from now on until this time has passed. */
    void stall(long millis);

    /** Returns whether the server has accepted a registration on this connection. */
    boolean hasRegistration();

    void register(Brokers registration, Consumer<Registered> reply);

    void unregister(BrokerIdentity broker, Runnable reply);

    /** Sends {@code GET_BROKER_CLUSTER_INFO}. */
    void listBrokers(Runnable reply);

    void heartbeat(FailoverHeartbeat heartbeat);

    /** Asks which server takes the requests for the controller. */
    void findController(Consumer<OptionalInt> reply);

    void ask(FailoverRequest request, Consumer<FailoverReply> reply);
}
