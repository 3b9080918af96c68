package io.github.raftns.cli.command.kv;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.Converters;
import io.github.raftns.cli.command.FirstAnswer;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.client.NameServer;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.wire.KvNamespaces;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Implements the commands under {@code ns kv}, which read and write the key-value configuration. */
@Command(
        name = "kv",
        description = "Reads and writes the key-value configuration.",
        footer = "  ns kv list",
        subcommands = {KvCommand.Get.class, KvCommand.Put.class, KvCommand.Delete.class, KvCommand.ListItems.class})
public final class KvCommand {
    /** Java substitutes this character for the bytes of an argument that the locale's encoding cannot decode. */
    private static final char REPLACEMENT_CHARACTER = '\ufffd';

    @ParentCommand
    private NsContext ns;

    KvCommand() {}

    /** Holds the two parameters that name an item. */
    static final class Item {
        @Parameters(index = "0", paramLabel = "NAMESPACE", description = "The item's namespace.")
        private KvNamespace namespace;

        @Parameters(index = "1", paramLabel = "KEY", converter = KeyConverter.class, description = "The item's key.")
        private String key;

        /** Replaces a key in its printed form by the key itself. */
        void resolveKey(NameServer cluster) {
            if (Printable.hasEscape(key)) {
                key = Printable.resolve(
                                key, cluster.kv(namespace.value()).value().keySet())
                        .orElse(key);
            }
        }

        /** Returns the item's value, or fails with the keys that may have been meant. */
        String read(NameServer cluster) throws CliFailure {
            resolveKey(cluster);
            Optional<String> value = cluster.kv(namespace.value(), key).value();
            if (value.isEmpty()) {
                Set<String> keys = cluster.kv(namespace.value()).value().keySet();
                throw new CliFailure(FailureKind.NOT_FOUND, "there is no " + this + NearNames.question(key, keys));
            }
            return value.get();
        }

        /** Prints the line, or with {@code --json} the item and, after a write, its log index. */
        void print(NsContext ns, String line, String value, Optional<Stamp> written) {
            if (!ns.json()) {
                ns.print(line);
                return;
            }
            Json.print(
                    ns.out(),
                    new ItemJson(
                            namespace.value(),
                            key,
                            value,
                            written.map(stamp -> stamp.index().value())));
        }

        @Override
        public String toString() {
            return "key '" + key + "' in namespace '" + namespace + "'";
        }
    }

    private record ItemJson(
            String namespace,
            String key,
            String value,
            @JsonInclude(Include.NON_ABSENT) Optional<Long> index) {}

    /** Validates a key. {@link KvKey} needs a namespace for that, so an arbitrary one is used. */
    static final class KeyConverter implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            return Converters.name(text, key -> new KvKey(KvNamespace.ORDER_TOPIC_CONFIG, key).key());
        }
    }

    /** Holds the option that says how fresh a read must be. */
    public static final class Reading {
        @Option(
                names = "--stale",
                description = "Take what a node has. This needs no leader, and may miss the latest writes.")
        private boolean stale;

        public NameServer of(NameServerClient client) {
            return client.with(stale ? Freshness.local() : Freshness.linearizable());
        }
    }

    @Command(
            name = "get",
            description = {"Prints the value of one item.", "Exits with 1 when there is no such item."},
            footer = "  ns kv get ORDER_TOPIC_CONFIG TopicTest")
    static final class Get implements Callable<Integer> {
        @ParentCommand
        private KvCommand kv;

        @Mixin
        private Item item;

        @Mixin
        private Reading reading;

        @Override
        public Integer call() throws CliFailure {
            try (NameServerClient client = NameServerClient.start(kv.ns.clientOptions())) {
                String value = item.read(reading.of(client));
                item.print(kv.ns, value, value, Optional.empty());
                if (!kv.ns.json() && !Printable.of(value).equals(value)) {
                    kv.ns.note("the value has control characters, which are shown as escapes; --json has it exactly");
                }
            }
            return 0;
        }
    }

    @Command(
            name = "put",
            description = "Sets one item. Write -- before a value that starts with a dash.",
            footer = "  ns kv put ORDER_TOPIC_CONFIG TopicTest broker-a:8")
    static final class Put implements Callable<Integer> {
        @ParentCommand
        private KvCommand kv;

        @Mixin
        private Item item;

        @Parameters(index = "2", paramLabel = "VALUE", description = "The value, which may be empty.")
        private KvValue value;

        @Override
        public Integer call() throws CliFailure {
            if ((item + value.text()).indexOf(REPLACEMENT_CHARACTER) >= 0) {
                throw new CliFailure("an argument is not valid in the encoding of this locale, so nothing was written;"
                        + " set a locale that matches the terminal, such as LC_ALL=C.UTF-8");
            }
            try (NameServerClient client = NameServerClient.start(kv.ns.clientOptions())) {
                item.resolveKey(client.with(Freshness.linearizable()));
                Stamp written = client.putKv(item.namespace.value(), item.key, value.text());
                item.print(kv.ns, "put " + item, value.text(), Optional.of(written));
            }
            return 0;
        }
    }

    @Command(
            name = "delete",
            description = {"Deletes one item.", "Exits with 1 when there is no such item."},
            footer = "  ns kv delete ORDER_TOPIC_CONFIG TopicTest")
    static final class Delete implements Callable<Integer> {
        @ParentCommand
        private KvCommand kv;

        @Mixin
        private Item item;

        @Override
        public Integer call() throws CliFailure {
            try (NameServerClient client = NameServerClient.start(kv.ns.clientOptions())) {
                String value = item.read(client.with(Freshness.linearizable()));
                Stamp written = client.deleteKv(item.namespace.value(), item.key);
                item.print(kv.ns, "deleted " + item, value, Optional.of(written));
            }
            return 0;
        }
    }

    @Command(
            name = "list",
            description = {
                "Lists the items of a namespace, or without one the namespaces.",
                "Exits with 1 when the namespace has no items."
            },
            footer = {"  ns kv list", "  ns kv list ORDER_TOPIC_CONFIG"})
    static final class ListItems implements Callable<Integer> {
        @ParentCommand
        private KvCommand kv;

        @Parameters(paramLabel = "NAMESPACE", arity = "0..1", description = "The namespace whose items are listed.")
        private KvNamespace namespace;

        @Mixin
        private Reading reading;

        @Override
        public Integer call() throws CliFailure {
            NsContext ns = kv.ns;
            if (namespace != null) {
                print(ns, items(ns));
            } else if (ns.json()) {
                Json.print(ns.out(), namespaces(ns));
            } else {
                namespaces(ns).getNamesList().forEach(ns::print);
            }
            return 0;
        }

        private static KvNamespaces namespaces(NsContext ns) throws CliFailure {
            try (Nodes nodes = ns.connect()) {
                return FirstAnswer.ofLeader(ns, nodes, NodeConnection::kvNamespaces)
                        .value();
            }
        }

        private Map<String, String> items(NsContext ns) throws CliFailure {
            Map<String, String> items;
            try (NameServerClient client = NameServerClient.start(ns.clientOptions())) {
                items = reading.of(client).kv(namespace.value()).value();
            }
            if (items.isEmpty()) {
                List<String> others = new ArrayList<>(namespaces(ns).getNamesList());
                others.remove(namespace.value());
                throw new CliFailure(
                        FailureKind.NOT_FOUND,
                        "namespace '" + namespace + "' has no items" + NearNames.question(namespace.value(), others));
            }
            return items;
        }

        private static void print(NsContext ns, Map<String, String> items) {
            if (ns.json()) {
                Json.print(ns.out(), items);
            } else {
                Table table = new Table("KEY", "VALUE");
                items.forEach((key, value) -> table.row(key, value));
                table.printTo(ns.out());
            }
        }
    }
}
