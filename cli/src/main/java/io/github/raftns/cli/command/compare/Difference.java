package io.github.raftns.cli.command.compare;

import io.github.raftns.cli.command.Table;
import io.github.raftns.rpc.model.HostPort;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Describes one difference between a stock NameServer and the cluster.
 *
 * @param subject a broker name, a topic, a key-value namespace or a setting
 * @param field empty if only one side has the subject, or if the subject has a single value
 * @param atStock the stock NameServer's value; empty if it has none
 * @param here the cluster's value; empty if it has none
 * @param note an explanation or advice; may be empty
 */
record Difference(HostPort stock, Part part, String subject, String field, String atStock, String here, String note) {
    /** Lists the parts of a NameServer's state that are compared. */
    enum Part {
        BROKER,
        TOPIC,
        ROUTE,
        KV,
        SETTING;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Holds a difference as the JSON of a command shows it. */
    record Json(String stock, String part, String of, String what, String atStock, String here, String note) {
        Json(Difference each) {
            this(
                    each.stock().toString(),
                    each.part().toString(),
                    each.subject(),
                    each.field(),
                    each.atStock(),
                    each.here(),
                    each.note());
        }
    }

    static void print(List<Difference> differences, PrintWriter out) {
        if (differences.isEmpty()) {
            return;
        }
        Table table = new Table("STOCK SERVER", "PART", "OF", "WHAT", "AT STOCK", "HERE", "NOTE");
        for (Difference difference : differences) {
            table.row(
                    difference.stock(),
                    difference.part(),
                    difference.subject(),
                    difference.field(),
                    difference.atStock(),
                    difference.here(),
                    difference.note());
        }
        table.printTo(out);
    }

    Difference with(String other) {
        return new Difference(stock, part, subject, field, atStock, here, other);
    }

    /** Returns a key that identifies this difference regardless of its values. */
    String about() {
        return stock + "\n" + part + "\n" + subject + "\n" + field;
    }

    /**
     * Compares two responses. Each key of {@link Facts#things} becomes the subject of its differences.
     *
     * @param whole the subject to use for {@link Facts#WHOLE}
     */
    static List<Difference> ofThings(HostPort stock, Part part, String whole, Facts atStock, Facts here) {
        List<Difference> found = new ArrayList<>();
        for (String thing : union(atStock.things(), here.things())) {
            compare(atStock.things().get(thing), here.things().get(thing))
                    .forEach((field, values) -> found.add(new Difference(
                            stock,
                            part,
                            thing.equals(Facts.WHOLE) ? whole : thing,
                            field,
                            values.atStock(),
                            values.here(),
                            "")));
        }
        return found;
    }

    /** Compares two routes of one topic. A route is empty if that server does not know the topic. */
    static List<Difference> ofRoutes(HostPort stock, String topic, Optional<Facts> atStock, Optional<Facts> here) {
        List<Difference> found = new ArrayList<>();
        if (atStock.isEmpty() || here.isEmpty()) {
            if (atStock.isPresent() || here.isPresent()) {
                found.add(new Difference(stock, Part.ROUTE, topic, "", brokers(atStock), brokers(here), ""));
            }
            return found;
        }
        SortedMap<String, SortedMap<String, String>> theirs = atStock.get().things();
        SortedMap<String, SortedMap<String, String>> ours = here.get().things();
        for (String thing : union(theirs, ours)) {
            // Both sides have the topic itself, even if one has no topic-level fields.
            SortedMap<String, String> none = thing.equals(Facts.WHOLE) ? new TreeMap<>() : null;
            compare(theirs.getOrDefault(thing, none), ours.getOrDefault(thing, none))
                    .forEach((field, values) -> found.add(new Difference(
                            stock,
                            Part.ROUTE,
                            topic,
                            (thing + " " + field).strip(),
                            values.atStock(),
                            values.here(),
                            "")));
        }
        return found;
    }

    private record Values(String atStock, String here) {}

    /** Returns the differing values by field. If one side is null, the only entry is under {@link Facts#VALUE}. */
    private static SortedMap<String, Values> compare(Map<String, String> theirs, Map<String, String> ours) {
        SortedMap<String, Values> found = new TreeMap<>();
        if (theirs == null || ours == null) {
            found.put(
                    Facts.VALUE,
                    new Values(theirs == null ? "" : Facts.describe(theirs), ours == null ? "" : Facts.describe(ours)));
            return found;
        }
        for (String field : union(theirs, ours)) {
            String atStock = theirs.getOrDefault(field, "");
            String here = ours.getOrDefault(field, "");
            if (!atStock.equals(here) || theirs.containsKey(field) != ours.containsKey(field)) {
                found.put(field, new Values(atStock, here));
            }
        }
        return found;
    }

    private static String brokers(Optional<Facts> route) {
        return route.map(facts -> "on " + String.join(", ", facts.things().keySet()))
                .orElse("");
    }

    private static SortedSet<String> union(Map<String, ?> one, Map<String, ?> other) {
        SortedSet<String> all = new TreeSet<>(one.keySet());
        all.addAll(other.keySet());
        return all;
    }
}
