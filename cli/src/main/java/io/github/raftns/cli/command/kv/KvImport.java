package io.github.raftns.cli.command.kv;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.compare.Facts;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.InFlight;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Plans and performs the import of each item of a file, and records the outcomes. Repeating it is harmless, since equal
 * items are not written. Main thread only.
 */
final class KvImport {
    /** Each write is one log entry, and those that are in flight together share their Raft rounds. */
    private static final int WRITES_AT_ONCE_MAX = 256;

    /** The values in flight may have this many characters. Even a node with a small heap accepts that. */
    private static final int CHARACTERS_AT_ONCE = 16 * KvValue.LENGTH_MAX;

    /** Says what is planned for an item or, after the writes, what was done with it. */
    enum Outcome {
        NEW("to be written", "written"),
        REPLACED("to be overwritten", "overwritten"),
        EQUAL("equal", "equal"),
        KEPT("differs", "not overwritten"),
        FAILED("failed", "failed"),
        NOT_TRIED("not tried", "not tried");

        private final String plan;
        private final String done;

        Outcome(String plan, String done) {
            this.plan = plan;
            this.done = done;
        }

        String text(boolean dryRun) {
            return dryRun ? plan : done;
        }

        private boolean isWrite() {
            return this == NEW || this == REPLACED;
        }
    }

    /**
     * @param here the value that the cluster had; null if it had none
     * @param problem why it failed; empty when it did not
     */
    record Item(KvKey key, KvValue value, String here, Outcome outcome, String problem) {
        private Item with(Outcome other, String why) {
            return new Item(key, value, here, other, why);
        }

        private long growth() {
            return outcome.isWrite() ? bytesWith(value.text()) - (here == null ? 0 : bytesWith(here)) : 0;
        }

        private long bytesWith(String text) {
            return KvSize.ofItem(key.namespace().value(), key.key(), text);
        }
    }

    private final Map<KvKey, Item> items;

    private KvImport(Map<KvKey, Item> items) {
        this.items = items;
    }

    /**
     * Compares the file's items with those of the cluster. It writes nothing.
     *
     * @throws CliFailure also if the cluster has no room for the items
     */
    static KvImport plan(Nodes nodes, HostPort address, KvFile file, boolean overwrite) throws CliFailure {
        SortedSet<KvNamespace> namespaces = new TreeSet<>(nodes.kvNamespaces(address));
        file.items().keySet().forEach(key -> namespaces.add(key.namespace()));
        SortedMap<KvNamespace, Facts> here = new TreeMap<>();
        for (KvNamespace namespace : namespaces) {
            here.put(namespace, table(nodes, address, namespace));
        }
        Map<KvKey, Item> items = new LinkedHashMap<>();
        file.items().forEach((key, value) -> {
            String has = here.get(key.namespace()).things().get(Facts.WHOLE).get(key.key());
            Outcome outcome;
            if (has == null) {
                outcome = Outcome.NEW;
            } else if (has.equals(value.text())) {
                outcome = Outcome.EQUAL;
            } else {
                outcome = overwrite ? Outcome.REPLACED : Outcome.KEPT;
            }
            items.put(key, new Item(key, value, has, outcome, ""));
        });
        requireRoom(here, items.values());
        return new KvImport(items);
    }

    private static void requireRoom(Map<KvNamespace, Facts> here, Collection<Item> items) throws CliFailure {
        long bytes = 0;
        for (Map.Entry<KvNamespace, Facts> table : here.entrySet()) {
            String namespace = table.getKey().value();
            bytes += KvSize.ofNamespace(namespace);
            for (Map.Entry<String, String> item :
                    table.getValue().things().get(Facts.WHOLE).entrySet()) {
                bytes += KvSize.ofItem(namespace, item.getKey(), item.getValue());
            }
        }
        long growth = items.stream().mapToLong(Item::growth).sum();
        long excess = bytes + growth - KvValue.ALL_ITEMS_BYTES_MAX;
        if (excess > 0) {
            throw new CliFailure("the items do not fit beside those of the cluster, by " + excess + " bytes, since "
                    + KvSize.LIMIT + "; nothing was written");
        }
    }

    /** Writes the new and the replaced items. It sends no further writes after a failure. */
    void write(NodeConnection connection) {
        List<Item> writes = new ArrayList<>(items.values());
        writes.removeIf(item -> !item.outcome().isWrite());
        writes.forEach(item -> items.put(item.key(), item.with(Outcome.NOT_TRIED, "")));
        int longest =
                writes.stream().mapToInt(item -> item.value().text().length()).reduce(1, Math::max);
        InFlight.ask(
                writes,
                Math.min(WRITES_AT_ONCE_MAX, CHARACTERS_AT_ONCE / longest),
                item -> Answer.of(connection, node -> node.putKv(item.key(), item.value())),
                (item, answer) -> {
                    items.put(item.key(), answer.given() ? item : item.with(Outcome.FAILED, answer.problem()));
                    return answer.given();
                });
    }

    List<Item> items() {
        return List.copyOf(items.values());
    }

    long count(Outcome outcome) {
        return items.values().stream().filter(item -> item.outcome() == outcome).count();
    }

    private static Facts table(Nodes nodes, HostPort address, KvNamespace namespace) throws CliFailure {
        Answer<Optional<EncodedBody>> answer = nodes.ask(address, node -> node.kvTable(namespace));
        if (!answer.given()) {
            throw new CliFailure(
                    address + ": its items of namespace '" + namespace + "' cannot be read: " + answer.problem());
        }
        if (answer.value().isEmpty()) {
            return Facts.ofNoItems();
        }
        try {
            return Facts.ofKvTable(answer.value().get());
        } catch (IOException unreadable) {
            throw new CliFailure(address + ": its answer about namespace '" + namespace + "' cannot be read: "
                    + unreadable.getMessage());
        }
    }
}
