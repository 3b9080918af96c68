package io.github.raftns.lab.demo;

import static io.github.raftns.lab.comparison.BrokerPair.AFFECTED;
import static io.github.raftns.lab.comparison.BrokerPair.HEALTHY;

import io.github.raftns.lab.rocketmq.Send;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;

/** Formats the sends of two sides beside each other: a row for each second, and the totals since a fault. */
final class SendTables {

    static final String HEADER = """

            Each row counts the sends that ended in that second: stored by a broker, or failed.
            A slow send was stored, but took more than 1 s.

                   |        without the agent         |          with the agent
            second | broker-a  broker-b  slow  failed | broker-a  broker-b  slow  failed
            """;

    private static final String NO_ROUTE = "No route info of this topic";

    private static final String SUMMARY_LINE = "%-38s %17s %17s\n";

    private SendTables() {}

    static String row(int second, List<Send> withoutAgent, List<Send> withAgent) {
        return "%6s | %s | %s".formatted(second, cells(withoutAgent), cells(withAgent));
    }

    private static String cells(List<Send> sends) {
        return "%8s  %8s  %4s  %6s"
                .formatted(
                        cell(storedBy(HEALTHY, sends)),
                        cell(storedBy(AFFECTED, sends)),
                        cell(count(sends, Send::isSlow)),
                        cell(count(sends, Send::failed)));
    }

    private static String cell(long count) {
        return count == 0 ? "." : Long.toString(count);
    }

    /** Counts the sends that ended after the hang, so also those that were in flight when it began. */
    static String summary(long hangMillis, List<Send> withoutAgent, List<Send> withAgent) {
        List<Send> without = endedSince(hangMillis, withoutAgent);
        List<Send> with = endedSince(hangMillis, withAgent);
        return "\n"
                + SUMMARY_LINE.formatted("Since " + AFFECTED + " began to hang", "without the agent", "with the agent")
                + line("sends", without, with, List::size)
                + line("failed sends", without, with, sends -> count(sends, Send::failed))
                + line("slow sends", without, with, sends -> count(sends, Send::isSlow))
                + line("the last failed or slow one began at", without, with, sends -> lastAffected(hangMillis, sends));
    }

    static String afterRestart(List<Send> stock, List<Send> nodes) {
        Predicate<Send> noRoute = send -> send.failure().contains(NO_ROUTE);
        return "\n" + SUMMARY_LINE.formatted("After the restart", "stock", "raftns")
                + line("sends", stock, nodes, List::size)
                + line("failed: " + NO_ROUTE, stock, nodes, sends -> count(sends, noRoute))
                + line(
                        "failed otherwise",
                        stock,
                        nodes,
                        sends -> count(sends, noRoute.negate().and(Send::failed)))
                + line("failed in all", stock, nodes, sends -> count(sends, Send::failed));
    }

    private static String line(String title, List<Send> left, List<Send> right, Function<List<Send>, Object> figure) {
        return SUMMARY_LINE.formatted("  " + title, figure.apply(left), figure.apply(right));
    }

    static List<Send> endedWithin(long fromMillis, Duration time, List<Send> sends) {
        return endedSince(fromMillis, sends).stream()
                .filter(send -> send.endMillis() < fromMillis + time.toMillis())
                .toList();
    }

    private static List<Send> endedSince(long millis, List<Send> sends) {
        return sends.stream().filter(send -> send.endMillis() >= millis).toList();
    }

    private static String lastAffected(long hangMillis, List<Send> sends) {
        return sends.stream()
                .filter(SendTables::isSlowOrFailed)
                .map(send -> Math.max(0, send.startMillis() - hangMillis))
                .max(Long::compare)
                .map(millis -> String.format(Locale.ROOT, "%.1f s", millis / 1000.0))
                .orElse("-");
    }

    static long storedBy(String broker, List<Send> sends) {
        return count(sends, send -> send.broker().equals(broker));
    }

    static boolean isSlowOrFailed(Send send) {
        return send.failed() || send.isSlow();
    }

    private static long count(List<Send> sends, Predicate<Send> condition) {
        return sends.stream().filter(condition).count();
    }
}
