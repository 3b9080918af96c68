package io.github.raftns.cli.command.brokers;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Masks;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.topics.DrainWait.Count;
import io.github.raftns.cli.topics.Phrases;
import io.github.raftns.cli.topics.Remainder;
import io.github.raftns.cli.topics.Remainder.Effect;
import io.github.raftns.rpc.model.BrokerName;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints the messages that {@code ns drain --wait} finds on a broker, and whether the broker may stop. */
final class BacklogPrinter {
    /** This exit code is not 3, because the JVM exits with 3 when it runs out of memory. */
    static final int CANNOT_TELL = 4;

    private static final int ROWS_OF_A_KIND_MAX = 10;

    private final NsContext ns;
    private final BrokerName broker;
    private final Set<String> explained = new HashSet<>();

    BacklogPrinter(NsContext ns, BrokerName broker) {
        this.ns = ns;
        this.broker = broker;
    }

    /** Prints the table whenever a row has advice that the user has not seen yet. */
    void printNews(Count count) {
        if (hasNewAdvice(count.left())) {
            printTable(count.left());
        }
    }

    private boolean hasNewAdvice(List<Remainder> left) {
        return left.stream().anyMatch(each -> !explained.contains(each.advice()));
    }

    private void printTable(List<Remainder> left) {
        if (ns.json() || left.isEmpty()) {
            return;
        }
        Table table = new Table("KIND", "MESSAGES", "TOPIC", "GROUP");
        for (Remainder.Kind kind : kindsOf(left)) {
            List<Remainder> rows =
                    left.stream().filter(each -> each.kind() == kind).toList();
            rows.stream()
                    .limit(ROWS_OF_A_KIND_MAX)
                    .forEach(each -> table.row(
                            kind,
                            kind.effect == Effect.COUNTED ? each.messages() : "unknown",
                            each.topic(),
                            each.group()));
            if (rows.size() > ROWS_OF_A_KIND_MAX) {
                table.row(kind, "", "(" + (rows.size() - ROWS_OF_A_KIND_MAX) + " more rows; --json lists all)", "");
            }
        }
        table.printTo(ns.out());
        if (hasNewAdvice(left)) {
            left.stream()
                    .collect(Collectors.groupingBy(Remainder::advice, LinkedHashMap::new, Collectors.toList()))
                    .forEach((advice, rows) -> {
                        Remainder.Kind kind = rows.get(0).kind();
                        String named = Phrases.some(
                                rows.stream().map(Remainder::describe).toList());
                        if (explained.add(advice)) {
                            ns.print((advice.equals(kind.advice) ? kind.toString() : named) + ": " + advice + ".");
                        }
                    });
            ns.print("To accept the loss of a kind, add --ignore <KIND>.");
        }
    }

    /** Returns the exit code. */
    int printEnd(Count count) {
        printTable(count.left());
        if (!count.waived().isEmpty()) {
            ns.note("left out by your options: "
                    + Phrases.some(
                            count.waived().stream().map(Remainder::describe).toList()));
        }
        if (count.mayStop()) {
            if (!ns.json()) {
                ns.print(broker + " may stop. Afterwards, run: " + Masks.undrainCommand(broker.value()));
            }
            return 0;
        }
        if (!count.isFinal()) {
            ns.note(broker + " may not stop yet, because "
                    + (count.has(Effect.COUNTED) ? "messages are left on it" : "the quiet time is not over")
                    + ". It stays drained; to wait longer, run this again");
            return 1;
        }
        String kinds = kindsOf(count.left()).stream()
                .filter(kind -> kind.effect != Effect.COUNTED)
                .map(Remainder.Kind::toString)
                .collect(Collectors.joining(","));
        ns.note((count.has(Effect.STAYS_OPEN)
                        ? "producers can still send to " + broker + ", so it may not stop. Mend that"
                        : "cannot tell whether all messages of " + broker + " are read. Check that yourself")
                + "; to accept the risk, add --ignore " + kinds);
        if (!count.has(Effect.STAYS_OPEN)) {
            ns.explainExit(new CliFailure("cannot tell whether all messages of " + broker + " are read"));
        }
        return CANNOT_TELL;
    }

    private static Set<Remainder.Kind> kindsOf(List<Remainder> remainders) {
        return remainders.stream()
                .map(Remainder::kind)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Remainder.Kind.class)));
    }

    /** Holds the fields that {@code --wait} adds to the JSON of a drain. */
    record CountJson(boolean mayStop, List<RemainderJson> left, List<RemainderJson> waived) {
        CountJson(Count count) {
            this(
                    count.mayStop(),
                    count.left().stream().map(RemainderJson::new).toList(),
                    count.waived().stream().map(RemainderJson::new).toList());
        }
    }

    record RemainderJson(String kind, Long messages, String topic, String group, String advice) {
        RemainderJson(Remainder each) {
            this(
                    each.kind().toString(),
                    each.kind().effect == Effect.COUNTED ? each.messages() : null,
                    Json.orNull(each.topic()),
                    Json.orNull(each.group()),
                    each.advice());
        }
    }
}
