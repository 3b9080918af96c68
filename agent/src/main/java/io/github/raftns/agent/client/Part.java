package io.github.raftns.agent.client;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Lists the parts of the agent. Each works on one interface of a {@link Client}, and is turned off separately. */
public enum Part {
    NAMESERVERS,
    ROUTES,
    SENDS,
    CONSUMERS;

    /** Returns the parts that can work. Routes come from the chosen NameServer, and consumers follow the routes. */
    public static Set<Part> active(Predicate<Part> isIntact) {
        Set<Part> parts = EnumSet.allOf(Part.class);
        parts.removeIf(isIntact.negate());
        if (!parts.contains(NAMESERVERS) || !parts.contains(ROUTES)) {
            parts.removeAll(EnumSet.of(ROUTES, CONSUMERS));
        }
        return parts;
    }

    /** Returns a text such as {@code nameservers,sends}, or {@code none}. */
    public static String names(Set<Part> parts) {
        return parts.isEmpty() ? "none" : parts.stream().map(Part::toString).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
