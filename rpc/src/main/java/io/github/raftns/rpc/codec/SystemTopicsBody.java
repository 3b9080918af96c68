package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.Collection;

/** Encodes the reply body of {@code SYSTEM_TOPICS} (code 304), in the legacy dialect. Any thread. */
public final class SystemTopicsBody {
    private static final int NAME_BYTES = 32;

    private SystemTopicsBody() {}

    /**
     * @param names the cluster names and broker names, which are written in this order
     * @param broker the broker that the client asks for further system topics; null if there is none
     */
    public static EncodedBody encode(Collection<String> names, BrokerAddress broker) {
        BodyText json = new BodyText(BodyDialect.LEGACY, 64 + names.size() * NAME_BYTES);
        json.structure("{");
        if (broker != null) {
            json.structure("\"brokerAddr\":").text(broker.value()).comma();
        }
        json.structure("\"topicList\":");
        TextListJson.write(json, names);
        return json.structure("}").toBody();
    }
}
