package io.github.raftns.rpc.model;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Holds the topics that an operator has named as unordered, whose sends may move away from a hung master. A NameServer
 * cannot see whether a topic's messages have keys, so no other topic counts. Immutable.
 *
 * <p>Each key of {@link #NAMESPACE} is a pattern: a topic's name, or a prefix followed by {@code *}. The values are
 * ignored. An {@link OrderMark} overrules every pattern.
 */
public final class UnorderedTopics {
    public static final KvNamespace NAMESPACE = new KvNamespace("UNORDERED_TOPICS");
    public static final UnorderedTopics NONE = new UnorderedTopics(List.of());

    private static final String WILDCARD = "*";

    private final Set<String> names = new HashSet<>();

    /** No prefix here begins with another, so only the last one that is not above a name can match that name. */
    private final NavigableSet<String> prefixes = new TreeSet<>();

    public UnorderedTopics(Collection<String> patterns) {
        Set<String> shortestFirst = new TreeSet<>();
        for (String pattern : patterns) {
            if (pattern.endsWith(WILDCARD)) {
                shortestFirst.add(pattern.substring(0, pattern.length() - 1));
            } else {
                names.add(pattern);
            }
        }
        for (String prefix : shortestFirst) {
            if (!hasPrefixOf(prefix)) {
                prefixes.add(prefix);
            }
        }
    }

    /**
     * Returns the pattern unchanged.
     *
     * @throws IllegalArgumentException if it cannot be a key, or has a wildcard before its end
     */
    public static String checkPattern(String pattern) {
        Names.check("topic", pattern);
        if (pattern.substring(0, pattern.length() - 1).contains(WILDCARD)) {
            throw new IllegalArgumentException("a * may stand only at the end, as in logs-*, and not as in " + pattern);
        }
        return pattern;
    }

    public boolean isEmpty() {
        return names.isEmpty() && prefixes.isEmpty();
    }

    public boolean includes(TopicName topic) {
        return names.contains(topic.value()) || hasPrefixOf(topic.value());
    }

    private boolean hasPrefixOf(String name) {
        String prefix = prefixes.floor(name);
        return prefix != null && name.startsWith(prefix);
    }
}
