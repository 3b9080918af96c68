package io.github.raftns.cli.command.inspect;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.offline.DirectorySummary;
import io.github.raftns.rpc.offline.DirectorySummary.Identity;
import io.github.raftns.rpc.offline.DirectorySummary.LogRange;
import io.github.raftns.rpc.offline.DirectorySummary.Store;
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

/**
 * Prints what {@code ns inspect} shows of a directory without options.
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
                InspectPrinter.count(row, rows);
                return true;
            });
        }
        return new InspectSummary(path, parts, coverage, rows, directory.problems());
    }

    void print(NsContext ns) {
        if (ns.json()) {
            Json.print(ns.out(), report());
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

    private Table overview() {
        Table table = new Table("directory", Printable.of(path.toString()));
        table.row("condition", InspectPrinter.condition(problems));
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

    private Report report() {
        Optional<Identity> identity = parts.identity();
        Optional<LogRange> log = parts.log().filter(range -> !range.isEmpty());
        return new Report(
                path.toString(),
                InspectPrinter.condition(problems),
                identity.map(Identity::format),
                identity.map(Identity::nodeId),
                identity.flatMap(Identity::incarnation),
                identity.map(Identity::clusterId),
                identity.map(Identity::historyId),
                identity.map(Identity::ancestors).orElse(List.of()),
                parts.vote().map(Vote::term),
                parts.vote().map(Vote::votedFor).map(Json::orNull),
                log.map(LogRange::firstIndex),
                log.map(LogRange::lastIndex),
                parts.stores().stream().map(StoreJson::new).toList(),
                parts.unreadableStores().stream()
                        .map(store -> new UnreadableJson(
                                store.kind().toString(), store.path().toString()))
                        .toList(),
                coverage.flatMap(Coverage::store).map(Object::toString),
                rows,
                Json.texts(parts.formerContent()),
                problems);
    }

    private record Report(
            String directory,
            String condition,
            Optional<Integer> format,
            Optional<String> nodeId,
            Optional<UUID> incarnation,
            Optional<UUID> clusterId,
            Optional<UUID> historyId,
            List<UUID> ancestors,
            Optional<Long> term,
            Optional<String> votedFor,
            Optional<Long> firstLogIndex,
            Optional<Long> lastLogIndex,
            List<StoreJson> stores,
            List<UnreadableJson> unreadableStores,
            Optional<String> store,
            Map<String, Long> rows,
            @JsonProperty("setAside") List<String> formerContent,
            List<String> problems) {}

    private record StoreJson(
            String name,
            long index,
            long term,
            String digest,
            boolean verified,
            int featureLevel,
            List<String> members,
            String path) {
        StoreJson(Store store) {
            this(
                    store.kind().toString(),
                    store.index(),
                    store.term(),
                    store.digest(),
                    store.verified(),
                    store.featureLevel(),
                    store.members(),
                    store.path().toString());
        }
    }

    private record UnreadableJson(String name, String path) {}
}
