package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicTable;
import java.util.List;

/**
 * Encodes the body of {@code REGISTER_BROKER} (code 103) as a 5.x broker sends it, plain JSON. Equal tables give equal
 * bytes, so {@code mappingDataVersion}, where brokers write the time of day, is always 0. No NameServer reads it. Any
 * thread.
 */
public final class RegistrationBodyEncoder {
    private static final int TOPIC_BYTES = 160;

    private RegistrationBodyEncoder() {}

    public static EncodedBody encode(TopicTable table) {
        BodyText json = new BodyText(BodyDialect.LEGACY, 256 + table.topics().size() * TOPIC_BYTES);
        json.structure("{\"filterServerList\":");
        if (table.filterServers().said()) {
            TextListJson.write(json, table.filterServers().addresses());
        } else {
            json.structure("null"); // an absent field would mean that there are no filter servers
        }
        json.structure(",\"topicConfigSerializeWrapper\":{\"dataVersion\":")
                .structure(DataVersionBody.text(table.version()))
                .structure(",\"mappingDataVersion\":{\"counter\":0,\"stateVersion\":0,\"timestamp\":0}")
                .structure(",\"topicConfigTable\":{");
        List<ReportedTopic> topics = table.topics().toList();
        boolean first = true;
        for (ReportedTopic topic : topics) {
            if (!first) {
                json.comma();
            }
            first = false;
            json.key(topic.name().value());
            writeConfig(json, topic.config(), topic.mark());
        }
        json.structure("},\"topicQueueMappingDetailMap\":{},\"topicQueueMappingInfoMap\":{");
        first = true;
        for (ReportedTopic topic : topics) {
            if (topic.mapping() != null) {
                if (!first) {
                    json.comma();
                }
                first = false;
                json.key(topic.name().value());
                MappingJson.write(json, topic.mapping());
            }
        }
        return json.structure("}}}").toBody();
    }

    /** Writes a topic's configuration. The fields that no NameServer reads get their default values. */
    private static void writeConfig(BodyText json, TopicConfig config, OrderMark mark) {
        json.structure("{\"attributes\":{");
        if (mark != null) {
            json.key(mark.attribute());
            json.text(mark.name());
        }
        json.structure("},\"order\":false,\"perm\":")
                .number(config.permission().bits())
                .structure(",\"readQueueNums\":")
                .number(config.readQueues())
                .structure(",\"topicFilterType\":\"SINGLE_TAG\",\"topicName\":")
                .text(config.topic().value())
                .structure(",\"topicSysFlag\":")
                .number(config.systemFlags())
                .structure(",\"writeQueueNums\":")
                .number(config.writeQueues())
                .structure("}");
    }
}
