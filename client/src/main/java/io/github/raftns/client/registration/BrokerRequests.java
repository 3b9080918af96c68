package io.github.raftns.client.registration;

import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.call.Call;
import io.github.raftns.rpc.codec.DataVersionBody;
import io.github.raftns.rpc.codec.RegistrationBodyEncoder;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Registration;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;

/** Builds the requests that a broker sends. All of them are idempotent. */
final class BrokerRequests {
    private static final int CRC_MASK = 0x7FFF_FFFF;

    private BrokerRequests() {}

    /**
     * @param epoch of the registration to update; {@link Epoch#NONE} for a new registration
     * @param topicCount how many topics the broker holds in all
     */
    static Call register(Registration registration, Epoch epoch, int topicCount, Duration timeout) {
        EncodedBody body = RegistrationBodyEncoder.encode(registration.table());
        SortedMap<String, String> fields = fields(registration.broker(), epoch);
        if (registration.haServerAddress() != null) {
            fields.put("haServerAddr", registration.haServerAddress());
        }
        if (registration.heartbeatTimeoutMillis() > 0) {
            fields.put("heartbeatTimeoutMillis", Long.toString(registration.heartbeatTimeoutMillis()));
        }
        fields.put("enableActingMaster", Boolean.toString(registration.actingMaster() == ActingMaster.ENABLED));
        if (registration.zone() != null) {
            fields.put("__ZONE_NAME", registration.zone());
        }
        fields.put(ExtensionFields.TOPICS, Integer.toString(topicCount));
        fields.put("compressed", "false");
        fields.put("bodyCrc32", Integer.toString(checksum(body)));
        Call call = write(RequestCode.REGISTER_BROKER, fields, body, timeout);
        return epoch.equals(Epoch.NONE)
                ? call
                : call.touching(registration.table().topics().stream()
                        .map(topic -> topic.config().topic().value())
                        .toList());
    }

    /**
     * Builds a heartbeat: {@code QUERY_DATA_VERSION} (code 322) asks whether the cluster still has this registration at
     * this data version.
     */
    static Call heartbeat(BrokerIdentity broker, Epoch epoch, DataVersion version, int topicCount, Duration timeout) {
        SortedMap<String, String> fields = fields(broker, epoch);
        fields.put(ExtensionFields.TOPICS, Integer.toString(topicCount));
        return write(RequestCode.QUERY_DATA_VERSION, fields, DataVersionBody.encode(version), timeout);
    }

    /**
     * @param epoch {@link Epoch#NONE} if it is not known
     * @param timestamp the timestamp that all data versions of this registration share
     */
    static Call unregister(BrokerIdentity broker, Epoch epoch, long timestamp, Duration timeout) {
        SortedMap<String, String> fields = fields(broker, epoch);
        fields.put(ExtensionFields.TIMESTAMP, Long.toString(timestamp));
        return write(RequestCode.UNREGISTER_BROKER, fields, EncodedBody.EMPTY, timeout);
    }

    private static SortedMap<String, String> fields(BrokerIdentity broker, Epoch epoch) {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("clusterName", broker.cluster().value());
        fields.put("brokerName", broker.name().value());
        fields.put("brokerId", broker.id().toString());
        fields.put("brokerAddr", broker.address().value());
        if (!epoch.equals(Epoch.NONE)) {
            fields.put(ExtensionFields.EPOCH, epoch.toString());
        }
        return fields;
    }

    private static Call write(int code, SortedMap<String, String> fields, EncodedBody body, Duration timeout) {
        return new Call(code, fields, body, Call.Kind.WRITE, Freshness.local(), timeout);
    }

    private static int checksum(EncodedBody body) {
        CRC32 crc = new CRC32();
        crc.update(body.buffer());
        return (int) crc.getValue() & CRC_MASK;
    }
}
