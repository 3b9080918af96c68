package io.github.raftns.agent;

import io.github.raftns.agent.stock.Connection;
import io.github.raftns.agent.stock.Reply;
import java.io.UnsupportedEncodingException;
import java.net.URLEncoder;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * Keeps one node informed of the brokers that the application sends to, and of those that it avoids. A node keeps a
 * report for as long as its connection lasts, so one is sent only when it or the connection changes. It is sent as
 * ext-fields of the health check of a node, which older nodes ignore.
 */
final class BrokerReport {
    private static final String USED = "raftnsBrokers";
    private static final String AVOIDED = "raftnsAvoided";

    /** Nodes ignore the names beyond this in each field. */
    private static final int LENGTH_MAX = 2_048;

    private static final Map<String, String> NONE = fields(Collections.emptyList());

    private final BackgroundTask task;
    private final Executor workers;

    private Connection connection; // null while there is none
    private Map<String, String> acknowledged = NONE; // null while the node's copy is unknown

    /** @param workers must log what the work throws */
    BrokerReport(BackgroundTask task, Executor workers) {
        this.task = task;
        this.workers = workers;
    }

    /** @param toNodes the connections on which instances now use a raftns node */
    void poll(List<Connection> toNodes, Collection<BrokerHealth> brokers) {
        if (!task.isIdle()) {
            return;
        }
        if (!toNodes.contains(connection)) {
            withdraw();
            connection = toNodes.isEmpty() ? null : toNodes.get(0);
            acknowledged = NONE;
        }
        Connection target = connection;
        Map<String, String> present = fields(brokers);
        if (target != null && !present.equals(acknowledged)) {
            acknowledged = null;
            task.start(() -> {
                if (!ServerCheck.send(target, present)
                        .filter(Reply::isAllowedRead)
                        .isPresent()) {
                    return false;
                }
                acknowledged = present;
                return true;
            });
        }
    }

    /** The former connection may stay open for minutes, and the application would count twice. */
    void withdraw() {
        Connection former = connection;
        if (former != null && former.isOpen()) {
            workers.execute(() -> ServerCheck.sendOneway(former, NONE));
        }
    }

    static Map<String, String> fields(Collection<BrokerHealth> brokers) {
        Map<String, String> fields = new HashMap<>();
        fields.put(USED, names(brokers, BrokerHealth::isUsed));
        fields.put(AVOIDED, names(brokers, BrokerHealth::isAvoided));
        return fields;
    }

    private static String names(Collection<BrokerHealth> brokers, Predicate<BrokerHealth> wanted) {
        StringJoiner text = new StringJoiner(",");
        brokers.stream()
                .filter(wanted)
                .map(broker -> encoded(broker.name()))
                .distinct()
                .sorted()
                .filter(name -> text.length() + 1 + name.length() <= LENGTH_MAX)
                .forEachOrdered(text::add);
        return text.length() == 0 ? "," : text.toString(); // an empty field counts as absent
    }

    private static String encoded(String name) {
        try {
            return URLEncoder.encode(name, "UTF-8");
        } catch (UnsupportedEncodingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
