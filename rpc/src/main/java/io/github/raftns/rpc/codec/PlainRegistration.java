package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.TopicNumbers;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reads the JSON of registrations that nearly all brokers send, those without static topics. A table of ten thousand
 * topics is parsed whenever one of them changes, and that is most of what the change costs. Any other body is left to
 * {@link RegistrationJson}, and a test compares the two parsers. An instance reads one body, on one thread.
 *
 * <p>A topic's JSON is compared with that of eight earlier ones, and parsed only if more than the name differs.
 * {@code bin/bench micro RegistrationBenchmark.parse} compares this parser with Jackson.
 */
final class PlainRegistration {
    private static final byte[] FILTER_SERVERS = PlainJson.ascii("filterServerList");
    private static final byte[] WRAPPER = PlainJson.ascii("topicConfigSerializeWrapper");
    private static final byte[] VERSION = PlainJson.ascii("dataVersion");
    private static final byte[] TOPICS = PlainJson.ascii("topicConfigTable");
    private static final byte[] MAPPINGS = PlainJson.ascii("topicQueueMappingInfoMap");
    private static final byte[] STATE_VERSION = PlainJson.ascii("stateVersion");
    private static final byte[] TIMESTAMP = PlainJson.ascii("timestamp");
    private static final byte[] COUNTER = PlainJson.ascii("counter");
    private static final byte[] TOPIC = PlainJson.ascii("topicName");
    private static final byte[] READ_QUEUES = PlainJson.ascii("readQueueNums");
    private static final byte[] WRITE_QUEUES = PlainJson.ascii("writeQueueNums");
    private static final byte[] PERMISSION = PlainJson.ascii("perm");
    private static final byte[] SYSTEM_FLAGS = PlainJson.ascii("topicSysFlag");
    private static final byte[] ATTRIBUTES = PlainJson.ascii("attributes");
    private static final Map<String, byte[]> MARK_ATTRIBUTES = OrderMark.attributes().stream()
            .map(OrderMark::attribute)
            .distinct()
            .collect(Collectors.toUnmodifiableMap(name -> name, PlainJson::ascii));

    private static final int PATTERNS_MAX = 8;

    /**
     * Holds the positions of an earlier topic's JSON before and after its name, and the numbers parsed from it. The
     * topics of a table mostly differ only in their names, so the rest is compared and not parsed again.
     */
    private record Pattern(int from, int nameFrom, int nameEnd, int end, TopicNumbers numbers) {}

    private final List<Pattern> patterns = new ArrayList<>(); // the latest first
    private final byte[] text;
    private final PlainJson json;
    private final TableCollector table;
    private boolean saysFilterServers;
    private OrderMark mark; // of the topic that is being read; null for none

    /** Reads the value of the field whose name was read last; false when it is not plain. */
    @FunctionalInterface
    private interface Field {
        boolean read() throws BodyException;
    }

    private PlainRegistration(byte[] text, int from, int length, TableCollector table) {
        this.text = text;
        this.json = new PlainJson(text, from, length);
        this.table = table;
    }

    /**
     * Reads a whole body of 3.0.11 or later.
     *
     * @return false if the body is not plain; the collector must then be discarded
     * @throws BodyException if the content exceeds a limit or the memory budget
     */
    static boolean read(ByteBuffer body, TableCollector table) throws BodyException {
        int length = body.remaining();
        if (body.hasArray()) {
            int from = body.arrayOffset() + body.position();
            return new PlainRegistration(body.array(), from, length, table).body();
        }
        byte[] text = new byte[length];
        body.duplicate().get(text);
        return new PlainRegistration(text, 0, length, table).body();
    }

    private boolean body() throws BodyException {
        boolean plain = object(this::bodyField) && json.isAtEnd();
        if (!saysFilterServers) {
            table.filterServers(List.of());
        }
        return plain;
    }

    private boolean object(Field field) throws BodyException {
        if (!json.skip('{')) {
            return false;
        }
        if (json.skip('}')) {
            return true;
        }
        do {
            if (!json.name() || !field.read()) {
                return false;
            }
        } while (json.skip(','));
        return json.skip('}');
    }

    private boolean bodyField() throws BodyException {
        if (json.isNamed(WRAPPER)) {
            return object(this::wrapperField);
        }
        return json.isNamed(FILTER_SERVERS) ? filterServers() : json.skipValue();
    }

    private boolean filterServers() throws BodyException {
        saysFilterServers = true;
        if (!json.skip('[')) {
            return json.skipNull();
        }
        List<String> addresses = new ArrayList<>();
        if (!json.skip(']')) {
            do {
                String address = json.string();
                if (address == null) {
                    return false;
                }
                addresses.add(address);
                table.checkFilterServers(addresses.size());
            } while (json.skip(','));
            if (!json.skip(']')) {
                return false;
            }
        }
        table.filterServers(addresses);
        return true;
    }

    private boolean wrapperField() throws BodyException {
        if (json.isNamed(TOPICS)) {
            return topics();
        }
        if (json.isNamed(VERSION)) {
            return version();
        }
        return json.isNamed(MAPPINGS) ? json.skip('{') && json.skip('}') : json.skipValue();
    }

    private boolean version() {
        long stateVersion = 0;
        long timestamp = 0;
        long counter = 0;
        if (!json.skip('{')) {
            return false;
        }
        do {
            if (!json.name()) {
                return false;
            }
            boolean isState = json.isNamed(STATE_VERSION);
            boolean isTimestamp = json.isNamed(TIMESTAMP);
            boolean isCounter = json.isNamed(COUNTER);
            long value = json.number();
            if (value == PlainJson.NONE) {
                return false;
            }
            stateVersion = isState ? value : stateVersion;
            timestamp = isTimestamp ? value : timestamp;
            counter = isCounter ? value : counter;
        } while (json.skip(','));
        table.version(new DataVersion(stateVersion, timestamp, counter));
        return json.skip('}');
    }

    private boolean topics() throws BodyException {
        if (!json.skip('{')) {
            return false;
        }
        if (json.skip('}')) {
            return true;
        }
        do {
            if (!json.name() || !(topicLikeAnEarlierOne() || topic())) {
                return false;
            }
        } while (json.skip(','));
        return json.skip('}');
    }

    /** Reads nothing unless the topic has one of the patterns. */
    private boolean topicLikeAnEarlierOne() throws BodyException {
        int from = json.position();
        for (Pattern pattern : patterns) {
            if (json.skipRepeated(pattern.from(), pattern.nameFrom())) {
                int nameFrom = json.position();
                if (json.skipString()) {
                    int nameEnd = json.position();
                    if (json.skipRepeated(pattern.nameEnd(), pattern.end())) {
                        add(nameFrom, nameEnd, pattern.numbers());
                        return true;
                    }
                }
                json.returnTo(from);
            }
        }
        return false;
    }

    /** The name's range includes its quotes. */
    private void add(int nameFrom, int nameEnd, TopicNumbers numbers) throws BodyException {
        table.topic(text, nameFrom + 1, nameEnd - nameFrom - 2, numbers);
    }

    private boolean topic() throws BodyException {
        int from = json.position();
        int nameFrom = -1;
        int nameEnd = -1;
        long readQueues = TopicNumbers.QUEUES_WHEN_ABSENT;
        long writeQueues = TopicNumbers.QUEUES_WHEN_ABSENT;
        long permission = TopicNumbers.PERMISSION_WHEN_ABSENT;
        long systemFlags = TopicNumbers.SYSTEM_FLAGS_WHEN_ABSENT;
        mark = null;
        if (!json.skip('{')) {
            return false;
        }
        do {
            boolean plain;
            if (!json.name()) {
                return false;
            } else if (json.isNamed(TOPIC)) {
                nameFrom = json.position();
                plain = json.skipString();
                nameEnd = json.position();
            } else if (json.isNamed(READ_QUEUES)) {
                readQueues = json.integer();
                plain = readQueues != PlainJson.NONE;
            } else if (json.isNamed(WRITE_QUEUES)) {
                writeQueues = json.integer();
                plain = writeQueues != PlainJson.NONE;
            } else if (json.isNamed(PERMISSION)) {
                permission = json.integer();
                plain = permission != PlainJson.NONE;
            } else if (json.isNamed(SYSTEM_FLAGS)) {
                systemFlags = json.integer();
                plain = systemFlags != PlainJson.NONE;
            } else {
                plain = json.isNamed(ATTRIBUTES) ? object(this::attribute) : json.skipValue();
            }
            if (!plain) {
                return false;
            }
        } while (json.skip(','));
        if (nameFrom < 0 || !json.skip('}')) {
            return false;
        }
        TopicNumbers numbers =
                new TopicNumbers((int) readQueues, (int) writeQueues, (int) permission, (int) systemFlags, mark);
        add(nameFrom, nameEnd, numbers);
        if (patterns.size() == PATTERNS_MAX) {
            patterns.remove(PATTERNS_MAX - 1);
        }
        patterns.add(0, new Pattern(from, nameFrom, nameEnd, json.position(), numbers));
        return true;
    }

    private boolean attribute() {
        for (Map.Entry<String, byte[]> attribute : MARK_ATTRIBUTES.entrySet()) {
            if (json.isNamed(attribute.getValue())) {
                String value = json.string();
                mark = OrderMark.after(mark, attribute.getKey(), value);
                return value != null;
            }
        }
        return json.skipValue();
    }
}
