package io.github.raftns.e2e.sidebyside;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.zip.CRC32;

/**
 * Builds the requests of one broker, which all go over that broker's own connection.
 *
 * @param address loopback, for a server may try to reach it
 */
record Replica(String cluster, String name, long id, String address, ClientVersion version, HeaderForm form) {
    Ask register(Table table) {
        return identified(Codes.REGISTER_BROKER)
                .with("haServerAddr", address + "1")
                .with("compressed", "false")
                .body(table.body(version, name).json());
    }

    Ask registerCompressed(Table table) {
        EncodedBody body = EncodedBody.owning(table.body(version, name).compressed());
        CRC32 sum = new CRC32();
        sum.update(body.buffer());
        return identified(Codes.REGISTER_BROKER)
                .with("haServerAddr", address + "1")
                .with("compressed", "true")
                .with("bodyCrc32", Long.toString(sum.getValue() & 0x7fff_ffff))
                .body(body);
    }

    Ask unregister() {
        return identified(Codes.UNREGISTER_BROKER);
    }

    Ask queryVersion(Table table) {
        return identified(Codes.QUERY_VERSION).body(table.dataVersion(version));
    }

    Ask heartbeat() {
        return identified(Codes.HEARTBEAT).without("brokerId");
    }

    Ask group() {
        return Ask.of(Codes.MEMBER_GROUP)
                .as(version, form)
                .with("clusterName", cluster)
                .with("brokerName", name);
    }

    Replica at(String other) {
        return new Replica(cluster, name, id, other, version, form);
    }

    Replica in(String other) {
        return new Replica(other, name, id, address, version, form);
    }

    Replica id(long other) {
        return new Replica(cluster, name, other, address, version, form);
    }

    Ask identified(int code) {
        return Ask.of(code)
                .by(cluster + "/" + address)
                .as(version, form)
                .with("clusterName", cluster)
                .with("brokerName", name)
                .with("brokerId", Long.toString(id))
                .with("brokerAddr", address);
    }
}
