package io.github.raftns.namesrv.request;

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
}
