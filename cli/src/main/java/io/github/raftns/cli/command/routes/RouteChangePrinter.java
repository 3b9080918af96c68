package io.github.raftns.cli.command.routes;

import com.fasterxml.jackson.annotation.JsonRawValue;
import io.github.raftns.cli.command.Ages;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Permissions;
import io.github.raftns.cli.command.Table;
import io.github.raftns.client.api.RouteListener;
import io.github.raftns.client.api.RouteUpdate;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.RouteBody;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Prints how each update of a watch differs from the routes before it: one row for each broker name that changed in a
 * route, or one JSON object for each topic. One thread at a time.
 */
final class RouteChangePrinter implements RouteListener {
    private final NsContext ns;
    private final boolean allTopics;
    private final LongSupplier wallMillis;
    private final Table table = new Table("TIME", "TOPIC", "CHANGE", "BROKER", "ROUTE");
    private final Map<String, EncodedBody> routes = new HashMap<>();
    private boolean begun;

    /** @param allTopics whether all topics are watched; their initial routes are too many, and are not printed */
    RouteChangePrinter(NsContext ns, boolean allTopics, LongSupplier wallMillis) {
        this.ns = ns;
        this.allTopics = allTopics;
        this.wallMillis = wallMillis;
    }

    @Override
    public void changed(RouteUpdate update) {
        long now = wallMillis.getAsLong();
        update.routes().forEach((topic, route) -> {
            EncodedBody after = route.map(present -> present.json()).orElse(null);
            EncodedBody before = after == null ? routes.remove(topic) : routes.put(topic, after);
            // After a gap, the client delivers unchanged routes too.
            if (begun ? !Objects.equals(before, after) : !allTopics) {
                if (ns.json()) {
                    printJson(now, update.index().value(), topic, before, after);
                } else {
                    printRows(Ages.localTime(now), topic, before, after);
                }
            }
        });
        if (!begun && allTopics) {
            ns.note("watching all topics, of which " + routes.size() + " have a route now");
        }
        if (table.hasNewRows()) {
            table.printTo(ns.out());
        }
        begun = true;
    }

    /** {@code before} or {@code after} is null if the topic had or has no route. */
    private void printJson(long now, long index, String topic, EncodedBody before, EncodedBody after) {
        Json.print(
                ns.out(),
                new ChangeJson(now, index, topic, change(before, after), after == null ? null : Json.text(after)));
    }

    private record ChangeJson(
            long timeMillis,
            long index,
            String topic,
            String change,
            @JsonRawValue String route) {}

    private void printRows(String time, String topic, EncodedBody before, EncodedBody after) {
        Map<String, String> was = brokers(before);
        Map<String, String> is = brokers(after);
        SortedSet<String> changed = new TreeSet<>(was.keySet());
        changed.addAll(is.keySet());
        changed.removeIf(broker -> Objects.equals(was.get(broker), is.get(broker)));
        for (String broker : changed) {
            String gone = after == null ? "no route" : "";
            table.row(time, topic, change(was.get(broker), is.get(broker)), broker, is.getOrDefault(broker, gone));
        }
        if (changed.isEmpty()) {
            table.row(time, topic, change(before, after), "", after == null ? "no route" : "other fields; see --json");
        }
    }

    private String change(Object before, Object after) {
        if (!begun) {
            return "current";
        }
        if (before == null) {
            return "added";
        }
        return after == null ? "removed" : "changed";
    }

    /** Returns the permission, queue counts and addresses of each broker name in a route, as text. */
    private static Map<String, String> brokers(EncodedBody body) {
        if (body == null) {
            return Map.of();
        }
        TopicRoute route;
        try {
            route = RouteBody.decode(body);
        } catch (BodyException impossible) {
            throw new IllegalStateException("a route that the client has read cannot be read again", impossible);
        }
        Map<String, String> brokers = new HashMap<>();
        route.queues()
                .forEach(queues -> brokers.put(
                        queues.broker().value(),
                        Permissions.text(queues.permission()) + " read=" + queues.readQueues() + " write="
                                + queues.writeQueues()));
        route.groups()
                .forEach(broker -> broker.addresses()
                        .forEach((id, address) -> brokers.merge(
                                broker.name().value(),
                                id.value() + "=" + address.value(),
                                (text, more) -> text + " " + more)));
        return brokers;
    }
}
