package io.github.raftns.cli.command.compare;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.FirstAnswer;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.ListConverter;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.wire.NodeStatus;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns compare}, which shows whether the cluster can replace running stock NameServers. */
@Command(
        name = "compare",
        description = {
            "Lists every difference between running stock NameServers and this cluster: brokers, the routes of all "
                    + "topics, key-value items and cluster-wide settings.",
            "A difference is listed only if it is still there a second later."
        },
        exitCodeOnExecutionException = CompareCommand.UNKNOWN,
        exitCodeList = {
            "0:everything that was compared is equal",
            "1:something differs",
            "2:no difference was found, but not everything could be compared; or wrong usage"
        },
        footer = "  ns compare --stock old-1:9876,old-2:9876")
public final class CompareCommand implements Callable<Integer> {
    private static final int EQUAL = 0;
    private static final int DIFFERENT = 1;
    static final int UNKNOWN = 2;

    private static final String KEY_OF_OURS = "raft.nodeId=";

    @ParentCommand
    private NsContext ns;

    @Option(
            names = "--stock",
            required = true,
            paramLabel = "host:port",
            converter = ListConverter.NameServerAddresses.class,
            description = "The stock NameServers, each of which is compared, separated by commas or semicolons.")
    private List<HostPort> stock;

    @Option(
            names = "--namespace",
            paramLabel = "name",
            converter = ListConverter.Namespaces.class,
            description = "Key-value namespaces to compare beside ORDER_TOPIC_CONFIG and those of the cluster. A stock "
                    + "NameServer cannot list its namespaces; its file kvConfig.json does.")
    private List<KvNamespace> namespaces = new ArrayList<>();

    CompareCommand() {}

    @Override
    public Integer call() throws CliFailure {
        List<KvNamespace> tables;
        HostPort here;
        List<Difference> differences = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        int brokers = 0;
        int topics = 0;
        try (Nodes nodes = ns.connect()) {
            Answer<NodeStatus> asked = FirstAnswer.of(ns, nodes, ns.addresses(), NodeConnection::status);
            here = asked.address();
            tables = Comparison.namespaces(nodes, here, namespaces);
            for (HostPort each : new LinkedHashSet<>(stock)) {
                Answer<NodeConnection> theirs = nodes.open(each);
                Answer<NodeConnection> ours = nodes.open(here);
                if (theirs.given() && isOurs(nodes, each)) {
                    problems.add("cannot compare: " + each + " is a raftns node, not a stock NameServer");
                } else if (theirs.given() && ours.given()) {
                    Comparison comparison = new Comparison(nodes, theirs.value(), ours.value());
                    Comparison.Result result = comparison.run(tables);
                    comparison.warning().ifPresent(warning -> ns.note("warning: " + warning));
                    differences.addAll(result.differences());
                    problems.addAll(result.problems());
                    brokers = Math.max(brokers, result.brokers());
                    topics = Math.max(topics, result.topics());
                } else {
                    Answer<NodeConnection> silent = theirs.given() ? ours : theirs;
                    problems.add("cannot compare: " + silent.address() + ": " + silent.problem());
                }
            }
        }
        String summary = summary(here, brokers, topics, tables);
        if (ns.json()) {
            List<String> switches =
                    ClusterSetting.ofStock().stream().map(ClusterSetting::key).toList();
            Json.print(
                    ns.out(),
                    new Report(
                            differences.isEmpty() && problems.isEmpty(),
                            here.toString(),
                            Json.texts(stock),
                            new Compared(
                                    brokers,
                                    topics,
                                    tables.stream().map(KvNamespace::value).toList(),
                                    switches),
                            differences.stream().map(Difference.Json::new),
                            problems));
        } else {
            Difference.print(differences, ns.out());
            ns.print(conclusion(differences.size(), problems) + ": " + summary);
            ns.print("A stock NameServer cannot list its key-value namespaces: name those that only it has"
                    + " with --namespace.");
        }
        problems.forEach(ns::note);
        if (!differences.isEmpty()) {
            return DIFFERENT;
        }
        return problems.isEmpty() ? EQUAL : UNKNOWN;
    }

    /**
     * Returns whether the server is a raftns node, since comparing a cluster with itself proves nothing. The test uses
     * {@code READ_CONFIG} (code 319), which every server answers, unlike a native request.
     */
    private static boolean isOurs(Nodes nodes, HostPort address) {
        Answer<EncodedBody> configuration = nodes.ask(address, NodeConnection::configuration);
        return configuration.given()
                && Json.text(configuration.value()).lines().anyMatch(line -> line.startsWith(KEY_OF_OURS));
    }

    private static String conclusion(int differences, List<String> problems) {
        String count = differences + (differences == 1 ? " difference" : " differences");
        if (!problems.isEmpty()) {
            return count + ", not all compared";
        }
        return differences == 0 ? "equal" : count;
    }

    private static String summary(HostPort here, int brokers, int topics, List<KvNamespace> tables) {
        return brokers + " broker names, " + topics + " topics, key-value namespaces "
                + tables.stream().map(KvNamespace::value).collect(Collectors.joining(", ")) + " and "
                + ClusterSetting.ofStock().size() + " switches, compared with " + here;
    }

    private record Report(
            boolean equal,
            String node,
            List<String> stock,
            Compared compared,
            Stream<Difference.Json> differences,
            List<String> problems) {}

    private record Compared(int brokerNames, int topics, List<String> namespaces, List<String> switches) {}
}
