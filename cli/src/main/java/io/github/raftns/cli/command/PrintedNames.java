package io.github.raftns.cli.command;

import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.ClusterInfoBody;
import io.github.raftns.rpc.codec.KvTableBody;
import io.github.raftns.rpc.codec.TopicListBody;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.EventQuery;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParseResult;

/**
 * Takes back the broker names, topics and namespaces that {@code ns} has printed with escapes. It goes by the type of
 * an argument, so a command has nothing to do for it. The nodes are asked only about a name that has an escape.
 */
public final class PrintedNames {
    private static final List<Source> BROKERS = List.of(
            (server, _) -> routedBrokers(server),
            (server, _) -> listedBrokers(server),
            (server, _) -> mappedBrokers(server));
    private static final List<Source> TOPICS = List.of(PrintedNames::routedTopics, (server, _) -> listedTopics(server));
    private static final List<Source> NAMESPACES =
            List.of((server, _) -> server.kvNamespaces().getNamesList());

    private final NsContext ns;

    /** Reads some of the names that a server knows. */
    private interface Source {
        Collection<String> read(NodeConnection server, String typed) throws CallFailed, BodyException;
    }

    private interface Probe {
        boolean finds(String name) throws CallFailed;
    }

    public PrintedNames(NsContext ns) {
        this.ns = ns;
    }

    /** Replaces each such argument by the name that it stands for. An unknown name stays as it was typed. */
    public void resolveIn(ParseResult root) throws CliFailure {
        for (ParseResult command = root; command != null; command = command.subcommand()) {
            for (ArgSpec argument : new LinkedHashSet<>(command.matchedArgs())) {
                Object typed = argument.getValue();
                Object meant = resolve(typed);
                if (meant != null && !meant.equals(typed)) {
                    argument.setValue(meant);
                }
            }
        }
    }

    private Object resolve(Object value) throws CliFailure {
        return switch (value) {
            case BrokerName name ->
                new BrokerName(resolve(name.value(), BROKERS, inEvents(EventQuery.newBuilder()::setBroker)));
            case TopicName name ->
                new TopicName(resolve(name.value(), TOPICS, inEvents(EventQuery.newBuilder()::setTopic)));
            case KvNamespace name -> new KvNamespace(resolve(name.value(), NAMESPACES, (_, _) -> List.of()));
            case Optional<?> given when given.isPresent() -> Optional.of(resolve(given.get()));
            case List<?> items -> {
                List<Object> resolved = new ArrayList<>();
                for (Object item : items) {
                    resolved.add(resolve(item));
                }
                yield resolved;
            }
            case null, default -> value;
        };
    }

    /** The history counts only if no present name matches, so that a name that is gone hides none that exists. */
    private String resolve(String typed, List<Source> present, Source history) throws CliFailure {
        if (!Printable.hasEscape(typed)) {
            return typed;
        }
        try (Nodes nodes = ns.connect()) {
            return FirstAnswer.of(ns, nodes, ns.addresses(), server -> {
                        Optional<String> found = find(typed, server, present);
                        return (found.isPresent() ? found : find(typed, server, List.of(history))).orElse(typed);
                    })
                    .value();
        }
    }

    private static Optional<String> find(String typed, NodeConnection server, List<Source> sources) throws CallFailed {
        List<String> known = new ArrayList<>();
        for (Source source : sources) {
            try {
                known.addAll(source.read(server, typed));
            } catch (CallFailed failed) {
                // A policy or a setting may withhold one source from a caller who may still run the command.
                if (failed.kind() == CallFailed.Kind.NO_ANSWER || failed.kind() == CallFailed.Kind.UNAVAILABLE) {
                    throw failed;
                }
            } catch (BodyException unreadable) {
                throw NodeConnection.failure(unreadable);
            }
        }
        return Printable.resolve(typed, known);
    }

    private static Collection<String> routedBrokers(NodeConnection server) throws CallFailed, BodyException {
        return Json.texts(ClusterInfoBody.decode(server.clusterInfo()).groups().keySet());
    }

    /** A stock NameServer of RocketMQ 4 would never answer this request. */
    private static Collection<String> listedBrokers(NodeConnection server) throws CallFailed {
        List<String> names = new ArrayList<>();
        if (server.isNode()) {
            RegisteredBrokers table = server.brokers();
            table.getBrokersList().forEach(row -> names.add(row.getName()));
            table.getMasksList().forEach(mask -> names.add(mask.getBrokerName()));
            table.getGroupsList().forEach(group -> names.add(group.getName()));
        }
        return names;
    }

    private static Collection<String> mappedBrokers(NodeConnection server) throws CallFailed, BodyException {
        Optional<EncodedBody> items = server.kvTable(OuterAddressMapping.NAMESPACE);
        return items.isEmpty()
                ? List.of()
                : KvTableBody.decode(items.get()).keySet().stream()
                        .map(key -> OuterAddressMapping.Key.split(key).broker())
                        .toList();
    }

    private static Collection<String> routedTopics(NodeConnection server, String typed) throws CallFailed {
        return readingsOf(typed, name -> server.route(name).isPresent());
    }

    private static Collection<String> listedTopics(NodeConnection server) throws CallFailed, BodyException {
        return TopicListBody.names(server.topics());
    }

    private static Source inEvents(Function<String, EventQuery.Builder> query) {
        return (server, typed) -> readingsOf(
                typed,
                name -> server.isNode()
                        && server.events(query.apply(name).setLimit(1).build()).getEventsCount() > 0);
    }

    /** Asks for the typed name and for the one without escapes, where the names cannot be listed. */
    private static Collection<String> readingsOf(String typed, Probe probe) throws CallFailed {
        List<String> found = new ArrayList<>();
        for (String name : List.of(typed, Printable.unescaped(typed))) {
            if (!name.isBlank() && probe.finds(name)) {
                found.add(name);
            }
        }
        return found;
    }
}
