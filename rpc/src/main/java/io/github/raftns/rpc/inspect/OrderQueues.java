package io.github.raftns.rpc.inspect;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a route's {@code orderTopicConf}, such as {@code broker-a:8;broker-b:8}, as a stock producer does. */
public final class OrderQueues {
    private static final Pattern ITEM = Pattern.compile("([^:]*):([-+]?[0-9]{1,9})(:.*)?");

    private OrderQueues() {}

    /** Returns the number of queues by broker name, where it is positive, and none if a producer cannot parse it. */
    public static SortedMap<String, Integer> parse(String text) {
        SortedMap<String, Integer> queues = new TreeMap<>();
        for (String item : text.split(";", 0)) {
            Matcher parts = ITEM.matcher(item);
            if (!parts.matches()) {
                return Collections.emptySortedMap();
            }
            queues.merge(parts.group(1), Integer.valueOf(parts.group(2)), Math::max);
        }
        queues.values().removeIf(count -> count <= 0);
        return queues;
    }
}
