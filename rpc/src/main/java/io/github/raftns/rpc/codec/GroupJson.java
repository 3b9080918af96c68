package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JsonParser;

/** Reads and writes {@code BrokerData} and its address map, which several bodies hold. */
final class GroupJson {
    /** The estimated bytes of one address with its key. It only sets a buffer's initial size. */
    static final int ADDRESS_BYTES = 32;

    private GroupJson() {}

    static void write(BodyText json, RouteGroup group) {
        json.structure("{\"brokerAddrs\":");
        writeAddresses(json, group.addresses());
        json.structure(",\"brokerName\":").text(group.name().value());
        json.structure(",\"cluster\":").text(group.cluster().value());
        json.structure(",\"enableActingMaster\":").bool(group.actingMaster());
        if (group.zone() != null) {
            json.structure(",\"zoneName\":").text(group.zone());
        }
        json.structure("}");
    }

    /** Reads the object whose start is the parser's current token. */
    static RouteGroup read(JsonParser parser, String where) throws BodyException {
        if (!JsonValues.startsObject(parser, where)) {
            throw BodyException.malformed(where + ": an entry is null");
        }
        SortedMap<BrokerId, BrokerAddress> addresses = new TreeMap<>();
        String broker = null;
        String cluster = null;
        String zone = null;
        boolean actingMaster = false;
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            switch (name) {
                case "brokerAddrs" -> addresses = readAddresses(parser, name);
                case "brokerName" -> broker = JsonValues.text(parser, name);
                case "cluster" -> cluster = JsonValues.text(parser, name);
                case "zoneName" -> zone = JsonValues.text(parser, name);
                case "enableActingMaster" -> actingMaster = Boolean.parseBoolean(JsonValues.text(parser, name));
                default -> parser.skipChildren();
            }
        }
        return new RouteGroup(new BrokerName(broker), new ClusterName(cluster), addresses, actingMaster, zone);
    }

    private static SortedMap<BrokerId, BrokerAddress> readAddresses(JsonParser parser, String where)
            throws BodyException {
        SortedMap<BrokerId, BrokerAddress> addresses = new TreeMap<>();
        if (JsonValues.startsObject(parser, where)) {
            for (String key = parser.nextName(); key != null; key = parser.nextName()) {
                parser.nextToken();
                try {
                    addresses.put(new BrokerId(Long.parseLong(key)), new BrokerAddress(JsonValues.text(parser, where)));
                } catch (NumberFormatException notANumber) {
                    throw BodyException.malformed(where + ": a key is not a broker's number");
                }
            }
        }
        return addresses;
    }

    static void writeAddresses(BodyText json, SortedMap<BrokerId, BrokerAddress> addresses) {
        json.structure("{");
        boolean first = true;
        for (Map.Entry<BrokerId, BrokerAddress> address : addresses.entrySet()) {
            if (!first) {
                json.comma();
            }
            first = false;
            json.integerKey(address.getKey().value()).text(address.getValue().value());
        }
        json.structure("}");
    }
}
