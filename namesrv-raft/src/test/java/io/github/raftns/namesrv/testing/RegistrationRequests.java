package io.github.raftns.namesrv.testing;

import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.ReportedTopic;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds {@code REGISTER_BROKER} requests (code 103) as 5.x brokers do, without the parts that a NameServer ignores.
 */
public final class RegistrationRequests {
    private RegistrationRequests() {}

    public static RegisterBrokerRequest request(Brokers broker) {
        return request(broker, body(broker, 0), 0);
    }

    public static RegisterBrokerRequest request(Brokers broker, String body, int crc32) {
        return new RegisterBrokerRequest(
                broker.identity(),
                broker.ha(),
                broker.timeoutMillis(),
                broker.actingMaster(),
                broker.zone(),
                false,
                crc32,
                ByteBuffer.wrap(body.getBytes(StandardCharsets.UTF_8)).asReadOnlyBuffer());
    }

    /** @param mappingTimestamp which differs at every repeat and means nothing */
    public static String body(Brokers broker, long mappingTimestamp) {
        String topics =
                broker.topics().stream().map(RegistrationRequests::topic).collect(Collectors.joining(","));
        return "{\"filterServerList\":[],\"topicConfigSerializeWrapper\":{\"dataVersion\":" + version(broker.version())
                + ",\"mappingDataVersion\":{\"counter\":0,\"stateVersion\":0,\"timestamp\":" + mappingTimestamp
                + "},\"topicConfigTable\":{" + topics + "},\"topicQueueMappingDetailMap\":{},"
                + "\"topicQueueMappingInfoMap\":{}}}";
    }

    /** Returns the master's address that the reply to a slave's registration names. */
    public static Optional<String> masterIn(Response reply) {
        return Optional.ofNullable(reply.extFields()).map(fields -> fields.get("masterAddr"));
    }

    private static String version(DataVersion version) {
        return "{\"counter\":" + version.counter() + ",\"stateVersion\":" + version.stateVersion() + ",\"timestamp\":"
                + version.timestamp() + "}";
    }

    private static String topic(ReportedTopic topic) {
        String attributes = topic.mark() == null ? "" : "\"" + topic.mark().attribute() + "\":\"" + topic.mark() + "\"";
        return "\"" + topic.name() + "\":{\"attributes\":{" + attributes
                + "},\"order\":false,\"perm\":6,\"readQueueNums\":"
                + topic.config().readQueues() + ",\"topicFilterType\":\"SINGLE_TAG\",\"topicName\":\"" + topic.name()
                + "\",\"topicSysFlag\":0,\"writeQueueNums\":" + topic.config().writeQueues() + "}";
    }
}
