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
 * What a broker that does not exist would say. Immutable.
 *
 * @param topics how many it has
 */
record SyntheticBroker(int topics) {
    private static final String NAME = "raftns-warm-up";

    /** With its whole table. */
    OutgoingRequest registration() {
        return registration(fields());
    }

    /** The same broker when it has got another topic. */
    SyntheticBroker grown() {
        return new SyntheticBroker(topics + 1);
    }

    /** With a checksum that is not that of its body: all of it is read, and nothing comes of it. */
    OutgoingRequest damagedRegistration() {
        SortedMap<String, String> fields = fields();
        fields.put("bodyCrc32", "1");
        return registration(fields);
    }

    OutgoingRequest goodbye() {
        return OutgoingRequest.of(RequestCode.UNREGISTER_BROKER, fields());
    }

    TopicName topic(int number) {
        return new TopicName(NAME + "-%05d".formatted(number));
    }

    private OutgoingRequest registration(SortedMap<String, String> fields) {
        List<ReportedTopic> reported = new ArrayList<>(topics);
        for (int i = 0; i < topics; i++) {
            reported.add(new ReportedTopic(new TopicConfig(topic(i), 8, 8, new Permission(6), 0), null));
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
