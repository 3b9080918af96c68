package io.github.raftns.cli.command.inspect;

import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.json.JsonValues;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.offline.DirectorySummary;
import io.github.raftns.rpc.offline.DirectorySummary.Identity;
import io.github.raftns.rpc.offline.DirectorySummary.LogRange;
import io.github.raftns.rpc.offline.DirectorySummary.Store;
import io.github.raftns.rpc.offline.DirectorySummary.UnreadableStore;
import io.github.raftns.rpc.offline.DirectorySummary.Vote;
import io.github.raftns.rpc.offline.OfflineDirectory;
import io.github.raftns.rpc.offline.OfflineDirectory.Coverage;
import io.github.raftns.rpc.offline.OfflineDirectory.State;
import io.github.raftns.rpc.offline.OfflineFailure;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import tools.jackson.core.JsonGenerator;

/**
 * Prints what {@code ns inspect} shows without options.
 *
 * @param coverage of the state that {@code --rows} would print, if a store is verified
 * @param rows the number of rows of each kind in that state
 */
record InspectSummary(
        Path path, DirectorySummary parts, Optional<Coverage> coverage, Map<String, Long> rows, List<String> problems) {
    private static final String UNREADABLE = "cannot be read";

    static InspectSummary of(Path path, OfflineDirectory directory) throws OfflineFailure {
        DirectorySummary parts = directory.summary();
        Optional<Coverage> coverage = Optional.empty();
        Map<String, Long> rows = new TreeMap<>();
        if (parts.stores().stream().anyMatch(Store::verified)) {
            State state = directory.state(Optional.empty(), false);
            coverage = Optional.of(state.coverage());
            state.forEachRow("", row -> {
                rows.merge(row.key().split("/", 2)[0], 1L, Long::sum);
                return true;
            });
        }
        return new InspectSummary(path, parts, coverage, rows, directory.problems());
    }

    void print(NsContext ns) {
        if (ns.json()) {
            Json.print(ns.out(), this::write);
            return;
        }
        overview().printTo(ns.out());
        if (!parts.stores().isEmpty() || !parts.unreadableStores().isEmpty()) {
            ns.print("");
            stores().printTo(ns.out());
        }
        if (coverage.isPresent()) {
            ns.print("");
            ns.print(InspectPrinter.describe(coverage.get()));
        }
    }

    private String condition() {
        return problems.isEmpty() ? "intact" : "damaged";
    }

    private Table overview() {
        Table table = new Table("directory", Printable.of(path.toString()));
        table.row("condition", condition());
        parts.identity()
                .ifPresentOrElse(identity -> addIdentity(table, identity), () -> table.row("identity", UNREADABLE));
        table.row("term", parts.vote().map(vote -> Long.toString(vote.term())).orElse(UNREADABLE));
        parts.vote().ifPresent(vote -> table.row("voted for", vote.votedFor()));
        table.row(
                "log",
                parts.log()
                        .map(log -> InspectPrinter.entries(log.firstIndex(), log.lastIndex()))
                        .orElse(UNREADABLE));
        table.row("rows", coverage.isPresent() ? InspectPrinter.pairs(rows) : "no store is intact");
        parts.formerContent().forEach(folder -> table.row("set aside", folder));
        return table;
    }

    private static void addIdentity(Table table, Identity identity) {
        table.row("format", identity.format());
        table.row("node", identity.nodeId());
        identity.incarnation().ifPresent(id -> table.row("incarnation", id));
        table.row("cluster", identity.clusterId());
        table.row("history", identity.historyId());
        identity.ancestors().forEach(id -> table.row("ancestor", id));
    }

    private Table stores() {
        Table table = new Table("STORE", "INDEX", "TERM", "DIGEST", "VERIFIED", "LEVEL", "MEMBERS", "PATH");
        for (Store store : parts.stores()) {
            table.row(
                    store.kind(),
                    store.index(),
                    store.term(),
                    store.digest(),
                    store.verified() ? "yes" : "no",
                    store.featureLevel(),
                    String.join(",", store.members()),
                    store.path());
        }
        parts.unreadableStores()
                .forEach(store -> table.row(store.kind(), "", "", UNREADABLE, "no", "", "", store.path()));
        return table;
    }

    private void write(JsonGenerator json) {
        Optional<Identity> identity = parts.identity();
        Optional<LogRange> log = parts.log().filter(range -> !range.isEmpty());
        json.writeStartObject();
        json.writeStringProperty("directory", path.toString());
        json.writeStringProperty("condition", condition());
        writeOrNull(json, "format", identity.map(Identity::format));
        writeOrNull(json, "nodeId", identity.map(Identity::nodeId));
        writeOrNull(json, "incarnation", identity.flatMap(Identity::incarnation).map(UUID::toString));
        writeOrNull(json, "clusterId", identity.map(Identity::clusterId).map(UUID::toString));
        writeOrNull(json, "historyId", identity.map(Identity::historyId).map(UUID::toString));
        Json.texts(json, "ancestors", texts(identity.map(Identity::ancestors).orElse(List.of())));
        writeOrNull(json, "term", parts.vote().map(Vote::term));
        Json.textOrNull(json, "votedFor", parts.vote().map(Vote::votedFor).orElse(""));
        writeOrNull(json, "firstLogIndex", log.map(LogRange::firstIndex));
        writeOrNull(json, "lastLogIndex", log.map(LogRange::lastIndex));
        json.writeArrayPropertyStart("stores");
        for (Store store : parts.stores()) {
            writeStore(json, store);
        }
        json.writeEndArray();
        json.writeArrayPropertyStart("unreadableStores");
        for (UnreadableStore store : parts.unreadableStores()) {
            json.writeStartObject();
            json.writeStringProperty("name", store.kind().toString());
            json.writeStringProperty("path", store.path().toString());
            json.writeEndObject();
        }
        json.writeEndArray();
        writeOrNull(json, "store", coverage.flatMap(Coverage::store).map(Object::toString));
        json.writeName("rows");
        JsonValues.write(json, rows);
        Json.texts(json, "setAside", texts(parts.formerContent()));
        Json.texts(json, "problems", problems);
        json.writeEndObject();
    }

    private static void writeStore(JsonGenerator json, Store store) {
        json.writeStartObject();
        json.writeStringProperty("name", store.kind().toString());
        json.writeNumberProperty("index", store.index());
        json.writeNumberProperty("term", store.term());
        json.writeStringProperty("digest", store.digest());
        json.writeBooleanProperty("verified", store.verified());
        json.writeNumberProperty("featureLevel", store.featureLevel());
        Json.texts(json, "members", store.members());
        json.writeStringProperty("path", store.path().toString());
        json.writeEndObject();
    }

    private static void writeOrNull(JsonGenerator json, String name, Optional<?> value) {
        JsonValues.write(json, name, value.orElse(null));
    }

    private static List<String> texts(List<?> values) {
        return values.stream().map(Object::toString).toList();
    }
}
