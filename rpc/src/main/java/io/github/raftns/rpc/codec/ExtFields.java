package io.github.raftns.rpc.codec;

import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Holds the ext-fields of one received header. It uses an array, because a header has few fields and a map would cost
 * more to build than it saves. If a name is sent twice, the last value counts, as in stock.
 */
public final class ExtFields {
    static final ExtFields NONE = new ExtFields(new String[0], 0);

    private final String[] texts; // names and values, alternating
    private final int used;

    private ExtFields(String[] texts, int used) {
        this.texts = texts;
        this.used = used;
    }

    static ExtFields of(Map<String, String> fields) {
        String[] texts = fields.entrySet().stream()
                .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                .toArray(String[]::new);
        return new ExtFields(texts, texts.length);
    }

    /** Returns the value, or null if the field was not sent. */
    public String get(String name) {
        for (int i = used - 2; i >= 0; i -= 2) {
            if (texts[i].equals(name)) {
                return texts[i + 1];
            }
        }
        return null;
    }

    public SortedMap<String, String> toMap() {
        SortedMap<String, String> map = new TreeMap<>();
        for (int i = 0; i < used; i += 2) {
            map.put(texts[i], texts[i + 1]);
        }
        return map;
    }

    /** Collects the fields of one header; refuses more than the limit. */
    static final class Collector {
        /** Capacity for three fields, which is more than most lookups have. */
        private static final int USUAL = 6;

        private final int limit;
        private String[] texts = new String[USUAL];
        private int used;

        Collector(int limit) {
            this.limit = limit;
        }

        void add(String name, String value) throws FrameException {
            if (used == 2 * limit) {
                throw new FrameException("header has more than " + limit + " ext-fields");
            }
            if (used == texts.length) {
                texts = Arrays.copyOf(texts, 4 * used);
            }
            texts[used] = name;
            texts[used + 1] = value;
            used += 2;
        }

        ExtFields collected() {
            return used == 0 ? NONE : new ExtFields(texts, used);
        }
    }
}
