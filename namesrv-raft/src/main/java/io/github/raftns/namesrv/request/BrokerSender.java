package io.github.raftns.namesrv.request;

import io.github.raftns.rpc.message.HeartbeatRequest;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import java.util.Objects;

/** Identifies a broker by name and address. Heartbeats and unregisters are matched by these, as in stock RocketMQ. */
public record BrokerSender(BrokerName name, BrokerAddress address) {
    public BrokerSender {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(address, "address");
    }

    public static BrokerSender of(BrokerIdentity broker) {
        return new BrokerSender(broker.name(), broker.address());
    }

    /** Returns null unless the request is a broker's. */
    public static BrokerSender of(Request request) {
        return switch (request) {
            case RegisterBrokerRequest register -> of(register.broker());
            case UnregisterBrokerRequest unregister -> of(unregister.broker());
            case QueryDataVersionRequest query -> of(query.broker());
            case HeartbeatRequest heartbeat -> new BrokerSender(heartbeat.name(), heartbeat.address());
            default -> null;
        };
    }
}
