package io.github.raftns.namesrv.node;

import io.github.raftns.rpc.codec.RegistrationBodyEncoder;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicTable;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds the registration of a made-up broker, for the warm-up. Immutable.
 *
 * @param topics the number of its topics
 */
record SyntheticBroker(int topics) {
    private static final String NAME = "raftns-warm-up";

    /** Returns a registration with a wrong checksum, which a node reads completely and then refuses. */
    OutgoingRequest damagedRegistration() {
        SortedMap<String, String> fields = fields();
        fields.put("bodyCrc32", "1");
        List<ReportedTopic> reported = new ArrayList<>(topics);
        for (int i = 0; i < topics; i++) {
            TopicName topic = new TopicName(NAME + "-%05d".formatted(i));
            reported.add(new ReportedTopic(new TopicConfig(topic, 8, 8, new Permission(6), 0), null));
        }
        TopicTable table = new TopicTable(new DataVersion(0, topics, topics), reported, FilterServers.of(List.of()));
        return OutgoingRequest.of(RequestCode.REGISTER_BROKER, fields, RegistrationBodyEncoder.encode(table));
    }

    private static SortedMap<String, String> fields() {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("brokerName", NAME);
        fields.put("brokerAddr", "127.0.0.1:1");
        fields.put("clusterName", NAME);
        fields.put("brokerId", "0");
        fields.put("haServerAddr", "127.0.0.1:2");
        return fields;
    }
}
