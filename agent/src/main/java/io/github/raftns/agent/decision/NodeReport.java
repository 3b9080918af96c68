package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.Reply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps one node informed of some facts about the application. A node keeps a report for as long as its connection
 * lasts, so one is sent only when it or the connection changes. It is sent as ext-fields of a {@link ServerCheck}.
 */
final class NodeReport {
    private final Map<String, String> none;
    private final BackgroundTask task;
    private final Executor workers;

    private Connection connection; // null while there is none
    private Map<String, String> acknowledged; // null while the node's copy is unknown

    /** @param none the empty report, which a node assumes for a new connection */
    NodeReport(Map<String, String> none, Executor workers, LongSupplier nanoClock) {
        this.none = none;
        this.task = new BackgroundTask(workers, nanoClock);
        this.workers = workers;
    }

    /** @param used the connections on which instances now use a raftns node */
    void poll(Stream<Connection> used, Map<String, String> present) {
        if (!task.isIdle()) {
            return;
        }
        List<Connection> toNodes = used.collect(Collectors.toList());
        if (!toNodes.contains(connection)) {
            withdraw();
            connection = toNodes.isEmpty() ? null : toNodes.get(0);
            acknowledged = none;
        }
        Connection target = connection;
        if (target != null && !present.equals(acknowledged)) {
            acknowledged = null;
            task.start(() -> {
                Optional<Reply> reply = target.getKv(ServerCheck.UNUSED_NAME, ServerCheck.KEY, present);
                acknowledged = reply.filter(Reply::isAllowedRead).isPresent() ? present : null;
                return acknowledged != null;
            });
        }
    }

    /** Clears the report on its connection, which may stay open for minutes and count the application twice. */
    void withdraw() {
        Connection former = connection;
        if (former != null && !none.isEmpty() && former.isOpen()) {
            workers.execute(() -> former.getKvOneway(ServerCheck.UNUSED_NAME, ServerCheck.KEY, none));
        }
    }
}
