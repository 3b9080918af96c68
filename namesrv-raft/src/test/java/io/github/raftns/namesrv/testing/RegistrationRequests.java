package io.github.raftns.namesrv.testing;

import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.testkit.RawRegistration;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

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
        DataVersion version = broker.version();
        return RawRegistration.of5(
                        RawRegistration.dataVersion(version.counter(), version.stateVersion(), version.timestamp()),
                        broker.topics().stream()
                                .map(RegistrationRequests::topic)
                                .toList(),
                        mappingTimestamp)
                .json();
    }

    /** Returns the master's address that the reply to a slave's registration names. */
    public static Optional<String> masterIn(Response reply) {
        return Optional.ofNullable(reply.extFields()).map(fields -> fields.get("masterAddr"));
    }

    private static RawRegistration.Topic topic(ReportedTopic topic) {
        Map<String, String> attributes = topic.mark() == null
                ? Map.of()
                : Map.of(topic.mark().attribute(), topic.mark().toString());
        return new RawRegistration.Topic(
                topic.name().value(),
                topic.config().readQueues(),
                topic.config().writeQueues(),
                6,
                0,
                attributes);
    }
}
