package io.github.raftns.namesrv.view;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;

/** Identifies the row of one topic under one broker name. */
record RowKey(BrokerName broker, TopicName topic) {
    int secretHash() {
        return 31 * SecretHash.of(broker.value()) + SecretHash.of(topic.value());
    }
}
