package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Permission;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Decodes the body of {@code REGISTER_TOPIC} (code 217): a {@code TopicRouteData} of which only {@code queueDatas}
 * counts. Any thread.
 *
 * <p>It reads token by token, because the mapper's first use would stop an event loop that serves lookups for up to
 * half a second.
 */
final class TopicQueuesBody {
    /** The most entries for one topic. There is one for each broker name, and a cluster has some hundreds. */
    static final int ENTRIES_MAX = 10_000;

    /** The body limit. It fits thousands of broker names, and is low because event loops parse the body. */
    static final int BYTES_MAX = 512 << 10;

    private TopicQueuesBody() {}

    /**
     * Returns the entries by broker name, or none without a body. Of two entries for one name, the last counts.
     *
     * @throws BodyException when it is not readable, an entry names no broker, or there are too many
     */
    static List<RouteQueues> decode(ByteBuffer body) throws BodyException {
        if (!body.hasRemaining()) {
            return List.of();
        }
        BodyException.checkSize("topic route", body, BYTES_MAX);
        SortedMap<BrokerName, RouteQueues> queues = new TreeMap<>();
        try (JsonParser parser = LenientJson.body(new BufferInput(body))) {
            parser.nextToken();
            if (parser.currentToken() == null) {
                throw BodyException.malformed("topic route: expected an object, found nothing");
            }
            if (JsonValues.startsObject(parser, "topic route")) {
                readRoute(parser, queues);
            }
            if (parser.nextToken() != null) {
                throw BodyException.malformed("topic route: something follows the object");
            }
        } catch (JacksonException notJson) {
            throw new BodyException(
                    BodyException.Kind.MALFORMED,
                    "topic route: not readable JSON: " + JsonProblem.of(notJson),
                    notJson);
        }
        return new ArrayList<>(queues.values());
    }

    private static void readRoute(JsonParser parser, SortedMap<BrokerName, RouteQueues> queues) throws BodyException {
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            if (!name.equals("queueDatas")) {
                parser.skipChildren();
            } else if (JsonValues.startsArray(parser, name)) {
                readEntries(parser, queues);
            }
        }
    }

    private static void readEntries(JsonParser parser, SortedMap<BrokerName, RouteQueues> queues) throws BodyException {
        for (int entries = 1; parser.nextToken() != JsonToken.END_ARRAY; entries++) {
            if (entries > ENTRIES_MAX) {
                throw BodyException.malformed("queueDatas: more than " + ENTRIES_MAX + " entries");
            }
            RouteQueues entry = readQueues(parser);
            queues.put(entry.broker(), entry);
        }
    }

    static RouteQueues readQueues(JsonParser parser) throws BodyException {
        if (!JsonValues.startsObject(parser, "queueDatas")) {
            throw BodyException.malformed("queueDatas: an entry is null");
        }
        String broker = null;
        int readQueues = 0;
        int writeQueues = 0;
        int permission = 0;
        int systemFlags = 0;
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            switch (name) {
                case "brokerName" -> broker = JsonValues.text(parser, name);
                case "readQueueNums" -> readQueues = JsonValues.integer(parser, name, 0);
                case "writeQueueNums" -> writeQueues = JsonValues.integer(parser, name, 0);
                case "perm" -> permission = JsonValues.integer(parser, name, 0);
                case "topicSysFlag" -> systemFlags = JsonValues.integer(parser, name, 0);
                default -> parser.skipChildren();
            }
        }
        try {
            return new RouteQueues(
                    new BrokerName(broker), readQueues, writeQueues, Permission.of(permission), systemFlags);
        } catch (IllegalArgumentException refused) {
            throw BodyException.malformed("queueDatas: " + refused.getMessage());
        }
    }
}
