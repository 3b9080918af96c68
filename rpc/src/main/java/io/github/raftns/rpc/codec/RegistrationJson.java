package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.TopicNumbers;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Parses the JSON body of a registration of 4.9 or 5.x as a stream, by its fields and not by the sender's version. One
 * thread, one body.
 *
 * <p>It reads token by token, so that {@link BodyLimits} stops a large table before that is in memory, and so that the
 * first registration does not wait half a second for the mapper.
 */
final class RegistrationJson {
    private static final String TOPICS = "topicConfigTable";
    private static final String MAPPINGS = "topicQueueMappingInfoMap";

    private final JsonParser parser;
    private final TableCollector table;

    RegistrationJson(JsonParser parser, TableCollector table) {
        this.parser = parser;
        this.table = table;
    }

    /** Reads a whole body. Before RocketMQ 3.0.11, the body was the topic wrapper alone. */
    void body(boolean bareWrapper) throws BodyException {
        parser.nextToken();
        requireValue("body");
        if (bareWrapper) {
            wrapper();
        } else if (JsonValues.startsObject(parser, "body")) {
            boolean saysFilterServers = false;
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                switch (name) {
                    case "filterServerList" -> {
                        saysFilterServers = true;
                        filterServers();
                    }
                    case "topicConfigSerializeWrapper" -> wrapper();
                    default -> parser.skipChildren();
                }
            }
            if (!saysFilterServers) {
                table.filterServers(
                        List.of()); // as in stock, absent means none; only an explicit null keeps the known ones
            }
        }
        requireEnd("body");
    }

    void filterServersAlone() throws BodyException {
        parser.nextToken();
        requireValue("filter servers");
        filterServers();
        requireEnd("filter servers");
    }

    void mappingAlone() throws BodyException {
        parser.nextToken();
        requireValue("topic mapping");
        if (!JsonValues.startsObject(parser, "topic mapping")) {
            throw BodyException.malformed("topic mapping: a record is null");
        }
        table.mapping(mapping(null));
        requireEnd("topic mapping");
    }

    private void wrapper() throws BodyException {
        if (!JsonValues.startsObject(parser, "topicConfigSerializeWrapper")) {
            return;
        }
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            switch (name) {
                case "dataVersion" -> table.version(DataVersionBody.read(parser, name));
                case TOPICS -> topics();
                case MAPPINGS -> mappings();
                default -> parser.skipChildren();
            }
        }
    }

    private void filterServers() throws BodyException {
        if (!JsonValues.startsArray(parser, "filterServerList")) {
            return;
        }
        List<String> addresses = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            String address = JsonValues.text(parser, "filterServerList");
            if (address != null) {
                addresses.add(address);
                table.checkFilterServers(addresses.size());
            }
        }
        table.filterServers(addresses);
    }

    private void topics() throws BodyException {
        if (!JsonValues.startsObject(parser, TOPICS)) {
            return;
        }
        for (String key = parser.nextName(); key != null; key = parser.nextName()) {
            parser.nextToken();
            if (JsonValues.startsObject(parser, TOPICS)) {
                topic(key);
            }
        }
    }

    private void topic(String key) throws BodyException {
        String topic = null;
        int readQueues = TopicNumbers.QUEUES_WHEN_ABSENT;
        int writeQueues = TopicNumbers.QUEUES_WHEN_ABSENT;
        int permission = TopicNumbers.PERMISSION_WHEN_ABSENT;
        int systemFlags = TopicNumbers.SYSTEM_FLAGS_WHEN_ABSENT;
        OrderMark mark = null;
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            switch (name) {
                case "topicName" -> topic = JsonValues.text(parser, name);
                case "readQueueNums" -> readQueues = JsonValues.integer(parser, name, readQueues);
                case "writeQueueNums" -> writeQueues = JsonValues.integer(parser, name, writeQueues);
                case "perm" -> permission = JsonValues.integer(parser, name, permission);
                case "topicSysFlag" -> systemFlags = JsonValues.integer(parser, name, systemFlags);
                case "attributes" -> mark = markAfterAttributes(mark);
                default -> parser.skipChildren();
            }
        }
        if (topic == null) {
            table.skip(key, "its entry has no topicName");
        } else {
            table.topic(topic, new TopicNumbers(readQueues, writeQueues, permission, systemFlags, mark));
        }
    }

    /** Returns the order mark after reading a topic's attributes. Other attributes of any form are skipped. */
    private OrderMark markAfterAttributes(OrderMark known) throws BodyException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            parser.skipChildren();
            return known;
        }
        OrderMark mark = known;
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            mark = OrderMark.after(mark, name, parser.getString());
            parser.skipChildren();
        }
        return mark;
    }

    private void mappings() throws BodyException {
        if (!JsonValues.startsObject(parser, MAPPINGS)) {
            return;
        }
        for (String key = parser.nextName(); key != null; key = parser.nextName()) {
            parser.nextToken();
            if (JsonValues.startsObject(parser, MAPPINGS)) {
                table.mapping(mapping(key));
            }
        }
    }

    private MappingJson.Fields mapping(String topicWhenAbsent) throws BodyException {
        return MappingJson.read(parser, topicWhenAbsent, table::countMappedQueue);
    }

    private void requireValue(String where) throws BodyException {
        if (parser.currentToken() == null) {
            throw BodyException.malformed(where + ": expected JSON, found nothing");
        }
    }

    private void requireEnd(String where) throws BodyException {
        if (parser.nextToken() != null) {
            throw BodyException.malformed(where + ": something follows the JSON value");
        }
    }
}
