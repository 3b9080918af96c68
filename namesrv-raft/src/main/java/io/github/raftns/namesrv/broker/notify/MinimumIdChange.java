package io.github.raftns.namesrv.broker.notify;

import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Describes a change of a broker group's smallest id, and the replicas to notify.
 *
 * @param minimum the smallest id now, held by the broker at {@code address}
 * @param offline the broker whose departure changed it; null if a registration did
 * @param haServer the replication address of the broker that joined; null if it gave none, or after a departure
 * @param recipients unmodifiable, by id
 */
record MinimumIdChange(
        BrokerName broker,
        BrokerId minimum,
        BrokerAddress address,
        BrokerAddress offline,
        String haServer,
        List<BrokerAddress> recipients) {
    MinimumIdChange {
        Objects.requireNonNull(broker, "broker");
        Objects.requireNonNull(minimum, "minimum");
        Objects.requireNonNull(address, "address");
        recipients = Collections.unmodifiableList(recipients);
    }

    /** The request as stock sends it. Its header has a broker name too, which stock never fills. */
    OutgoingRequest request() {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("minBrokerId", minimum.toString());
        fields.put("minBrokerAddr", address.value());
        if (offline != null) {
            fields.put("offlineBrokerAddr", offline.value());
        }
        if (haServer != null) {
            fields.put("haBrokerAddr", haServer);
        }
        return new OutgoingRequest(RequestCode.MIN_BROKER_ID_CHANGED, fields, EncodedBody.EMPTY, true);
    }
}
