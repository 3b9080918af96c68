package io.github.raftns.namesrv.node.config;

import io.github.raftns.rpc.model.ListText;
import io.github.raftns.rpc.model.Lookalikes;
import io.github.raftns.rpc.model.Printable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Holds the lines of a policy file that share a prefix, such as {@code key.ops.}, and parses their values. No message
 * repeats a value, since a secret may stand on the wrong line.
 */
final class PolicyLines {
    private static final Pattern IN_BRACKETS = Pattern.compile("\\[([^\\[\\]]*)]");

    private final Map<String, Assignment> lines = new LinkedHashMap<>();

    /** @param attribute the part of the line's key after the prefix */
    void add(String attribute, Assignment line) throws ConfigFault {
        Assignment earlier = lines.putIfAbsent(attribute, line);
        if (earlier != null && !ValueText.strip(earlier.text()).equals(ValueText.strip(line.text()))) {
            throw fault(line, "is given twice, also at " + earlier.origin() + "; remove one of the lines");
        }
    }

    boolean has(String attribute) {
        return lines.containsKey(attribute);
    }

    /** Returns a fault at the line of this attribute. */
    ConfigFault fault(String attribute, String problem) {
        return fault(lines.get(attribute), problem);
    }

    /** Returns a fault at the first line, which says that another one is missing. */
    ConfigFault missing(String key) {
        return fault(lines.values().iterator().next(), "needs a line " + Printable.excerpt(key) + "=...; add one");
    }

    /** @param parser throws {@link IllegalArgumentException} for a value that does not have the form */
    <T> Optional<T> value(String attribute, String form, Function<String, T> parser) throws ConfigFault {
        Assignment line = lines.get(attribute);
        try {
            return Optional.ofNullable(line).map(given -> parser.apply(ValueText.strip(given.text())));
        } catch (IllegalArgumentException wrong) {
            String cause =
                    Lookalikes.firstIn(line.text()).map(name -> " with " + name).orElse("");
            throw fault(line, "has a wrong value" + cause + "; expected " + form);
        }
    }

    <E extends Enum<E>> Optional<E> constant(String attribute, Class<E> type) throws ConfigFault {
        return value(
                attribute,
                "one of " + List.of(type.getEnumConstants()),
                text -> Values.constant(type, ValueText.unquoted(text)));
    }

    /** An empty list is refused, since it would lift the limit that its line seems to set. */
    List<String> list(String attribute) throws ConfigFault {
        return value(attribute, "names without wildcards, separated by commas", PolicyLines::names)
                .orElse(List.of());
    }

    private static List<String> names(String text) {
        List<String> names = ListText.items(Values.printable(text));
        if (names.isEmpty() || text.contains("*") || text.contains("${")) {
            throw new IllegalArgumentException("no list of plain names");
        }
        Matcher brackets = IN_BRACKETS.matcher(String.join(",", names));
        List<String> inner = brackets.matches() ? ListText.items(brackets.group(1)) : List.of();
        // Empty brackets are kept as a name that matches no broker, because an empty list would lift the limit.
        return (inner.isEmpty() ? names : inner).stream().distinct().sorted().toList();
    }

    private static ConfigFault fault(Assignment line, String problem) {
        return new ConfigFault(Printable.excerpt(line.key()) + " " + problem).at(line.origin());
    }
}
