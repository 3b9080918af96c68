package io.github.raftns.cli.command.inspect;

import io.github.raftns.cli.command.Ages;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.offline.BackupContent;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Prints what {@code ns inspect} shows of a backup file without options. Its components are the fields of the JSON.
 *
 * @param rows the number of rows of each kind
 */
record BackupReport(
        String file,
        String condition,
        long timeMillis,
        UUID clusterId,
        UUID historyId,
        long index,
        long term,
        String digest,
        int featureLevel,
        Map<String, Long> rows,
        List<String> problems) {
    static BackupReport of(Path file, BackupContent content, Map<String, Long> rows) {
        return new BackupReport(
                file.toString(),
                InspectPrinter.condition(content.problems()),
                content.time().toEpochMilli(),
                content.clusterId(),
                content.historyId(),
                content.index(),
                content.term(),
                content.digest(),
                content.featureLevel(),
                rows,
                content.problems());
    }

    void print(NsContext ns, Instant now) {
        if (ns.json()) {
            Json.print(ns.out(), this);
            return;
        }
        Table table = new Table("backup", Printable.of(file));
        table.row("condition", condition);
        table.row("taken", Ages.localTime(timeMillis) + ", " + Ages.ago(timeMillis, now.toEpochMilli()));
        table.row("cluster", clusterId);
        table.row("history", historyId);
        table.row("index", index);
        table.row("term", term);
        table.row("digest", digest);
        table.row("feature level", featureLevel);
        table.row("rows", InspectPrinter.pairs(rows));
        table.printTo(ns.out());
    }
}
