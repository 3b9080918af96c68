package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.wire.PeerMessages;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Epoch;

/**
 * Identifies a broker and the epoch of its registration in messages between nodes. Reading throws
 * {@link IllegalArgumentException} for invalid names and numbers.
 */
record PeerRegistration(BrokerKey broker, Epoch epoch) {
    static PeerRegistration of(PeerMessages.Registration message) {
        return of(message.getBrokerName(), message.getBrokerId(), message.getEpoch());
    }

    static PeerRegistration of(String brokerName, long brokerId, long epoch) {
        return new PeerRegistration(
                new BrokerKey(new BrokerName(brokerName), new BrokerId(brokerId)), new Epoch(epoch));
    }

    PeerMessages.Registration message() {
        return PeerMessages.Registration.newBuilder()
                .setBrokerName(broker.name().value())
                .setBrokerId(broker.id().value())
                .setEpoch(epoch.index())
                .build();
    }
}
