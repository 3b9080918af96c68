package io.github.raftns.namesrv.request;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import java.util.Objects;

/** A broker as its requests name it: what heartbeats and goodbyes are matched by, as in stock. */
public record BrokerSender(BrokerName name, BrokerAddress address) {
    public BrokerSender {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(address, "address");
    }

    public static BrokerSender of(BrokerIdentity broker) {
        return new BrokerSender(broker.name(), broker.address());
    }
}
