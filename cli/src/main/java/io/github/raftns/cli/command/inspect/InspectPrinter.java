package io.github.raftns.cli.command.inspect;

import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.json.JsonValues;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.offline.OfflineDirectory.Backup;
import io.github.raftns.rpc.offline.OfflineDirectory.Coverage;
import io.github.raftns.rpc.offline.OfflineDirectory.Entry;
import io.github.raftns.rpc.offline.OfflineDirectory.Row;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
        return printLine(entry.index() + " term=" + entry.term() + " " + entry.type(), entry.fields(), json -> {
            json.writeNumberProperty("index", entry.index());
            json.writeNumberProperty("term", entry.term());
            json.writeStringProperty("type", entry.type());
        });
    }

    /** Returns whether the output is still open. */
    boolean printRow(Row row) {
        return printLine(text(row.key()), row.fields(), json -> json.writeStringProperty("key", row.key()));
    }

    private boolean printLine(String textStart, Map<String, Object> fields, Json.Writing jsonStart) {
        empty = false;
        if (ns.json()) {
            Json.print(ns.out(), json -> {
                json.writeStartObject();
                jsonStart.to(json);
                json.writeName("fields");
                JsonValues.write(json, fields);
                json.writeEndObject();
            });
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
        Json.print(ns.out(), json -> {
            json.writeStartObject();
            json.writeStringProperty("file", file.toString());
            json.writeNumberProperty("bytes", backup.bytes());
            json.writeNumberProperty("rows", backup.rows());
            json.writeStringProperty("historyId", backup.historyId().toString());
            json.writeNumberProperty("index", coverage.index());
            json.writeStringProperty("digest", backup.digest());
            Json.textOrNull(
                    json, "store", coverage.store().map(Object::toString).orElse(""));
            json.writeNumberProperty("entriesApplied", coverage.index() - coverage.storedIndex());
            json.writeNumberProperty("entriesLeftOut", Math.max(0, coverage.lastLogIndex() - coverage.index()));
            json.writeEndObject();
        });
    }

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
