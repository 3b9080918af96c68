package io.github.raftns.cli.command.inspect;

import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.offline.OfflineDirectory.Backup;
import io.github.raftns.rpc.offline.OfflineDirectory.Coverage;
import io.github.raftns.rpc.offline.OfflineDirectory.Entry;
import io.github.raftns.rpc.offline.OfflineDirectory.Row;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints the entries, the rows and the backup of {@code ns inspect}, as text or JSON. */
final class InspectPrinter {
    /** These characters structure a line, so a value with one is quoted. {@link Printable#field} handles others. */
    private static final Pattern BRACKET_OR_COMMA = Pattern.compile("[\\[\\]{},]");

    private final NsContext ns;
    private boolean empty = true;

    InspectPrinter(NsContext ns) {
        this.ns = ns;
    }

    /** Returns whether no entry or row was printed. */
    boolean isEmpty() {
        return empty;
    }

    /** Returns whether the output is still open. */
    boolean printEntry(Entry entry) {
        return printLine(entry.index() + " term=" + entry.term() + " " + entry.type(), entry.fields(), entry);
    }

    /** Returns whether the output is still open. */
    boolean printRow(Row row) {
        return printLine(text(row.key()), row.fields(), row);
    }

    private boolean printLine(String textStart, Map<String, Object> fields, Record document) {
        empty = false;
        if (ns.json()) {
            Json.print(ns.out(), document);
        } else {
            ns.print(fields.isEmpty() ? textStart : textStart + " " + pairs(fields));
        }
        return !ns.outputClosed();
    }

    void printBackup(Path file, Backup backup, Coverage coverage) {
        if (!ns.json()) {
            ns.print("wrote " + file + ": " + backup.rows() + (backup.rows() == 1 ? " row, " : " rows, ")
                    + backup.bytes() + " bytes, at index " + coverage.index() + " of history " + backup.historyId());
            ns.print(describe(coverage));
            return;
        }
        Json.print(
                ns.out(),
                new BackupJson(
                        file.toString(),
                        backup.bytes(),
                        backup.rows(),
                        backup.historyId(),
                        coverage.index(),
                        backup.digest(),
                        coverage.store().map(Object::toString),
                        coverage.index() - coverage.storedIndex(),
                        Math.max(0, coverage.lastLogIndex() - coverage.index())));
    }

    private record BackupJson(
            String file,
            long bytes,
            long rows,
            UUID historyId,
            long index,
            String digest,
            Optional<String> store,
            long entriesApplied,
            long entriesLeftOut) {}

    /** Says which store the rows come from, and whether they include the log entries after that store's index. */
    static String describe(Coverage coverage) {
        String text = "the rows are those of "
                + coverage.store()
                        .map(store -> "the " + store + " at index " + coverage.storedIndex())
                        .orElse("an empty state");
        if (coverage.index() > coverage.storedIndex()) {
            text += ", with log " + entries(coverage.storedIndex() + 1, coverage.index())
                    + " applied, committed or not";
        }
        if (coverage.lastLogIndex() <= coverage.index()) {
            return text + "; no readable log entry follows";
        }
        return text + "; they lack the writes of log " + entries(coverage.index() + 1, coverage.lastLogIndex())
                + (coverage.applicableIndex() > coverage.index()
                        ? "; --apply-log goes on to entry " + coverage.applicableIndex()
                        : ", which cannot be applied");
    }

    static String condition(List<String> problems) {
        return problems.isEmpty() ? "intact" : "damaged";
    }

    /** Counts a row under the first part of its key. */
    static void count(Row row, Map<String, Long> kinds) {
        kinds.merge(row.key().split("/", 2)[0], 1L, Long::sum);
    }

    static String entries(long first, long last) {
        if (last < first) {
            return "no entries";
        }
        return first == last ? "entry " + first : "entries " + first + " to " + last;
    }

    static String pairs(Map<?, ?> fields) {
        return fields.entrySet().stream()
                .map(field -> text(field.getKey()) + "=" + text(field.getValue()))
                .collect(Collectors.joining(" "));
    }

    private static String text(Object value) {
        if (value instanceof Map<?, ?> fields) {
            return "{" + pairs(fields) + "}";
        } else if (value instanceof List<?> list) {
            return list.stream().map(InspectPrinter::text).collect(Collectors.joining(", ", "[", "]"));
        }
        String text = value.toString();
        return BRACKET_OR_COMMA.matcher(text).find() ? Printable.quoted(text) : Printable.field(text);
    }
}
