package io.github.raftns.rpc.message;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds what an agent reports about its application's sends. Each text lists URL-encoded broker names between commas,
 * and stays in that form because a node keeps one for every application.
 *
 * @param used the brokers that it sends to
 * @param avoided those that it avoids now
 */
public record BrokerUse(String used, String avoided) {
    public static final BrokerUse NONE = new BrokerUse("", "");

    private static final int LENGTH_MAX = 2_048;
    private static final Pattern BROKEN_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

    /** Drops the names that lie beyond the limit. */
    public BrokerUse {
        used = cut(used);
        avoided = cut(avoided);
    }

    /** Returns the used names, including the avoided ones, which a truncated {@code used} may lack. */
    public Set<String> usedNames() {
        return names(used + "," + avoided);
    }

    public Set<String> avoidedNames() {
        return names(avoided);
    }

    private static String cut(String names) {
        return names.length() <= LENGTH_MAX
                ? names
                : names.substring(0, Math.max(0, names.lastIndexOf(',', LENGTH_MAX)));
    }

    private static Set<String> names(String text) {
        return Stream.of(text.split(",", -1))
                .filter(name -> !name.isEmpty() && !BROKEN_ESCAPE.matcher(name).find())
                .map(name -> URLDecoder.decode(name, StandardCharsets.UTF_8))
                .collect(Collectors.toSet());
    }
}
