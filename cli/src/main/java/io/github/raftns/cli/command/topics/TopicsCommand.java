package io.github.raftns.cli.command.topics;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterFilter;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.FirstAnswer;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.ListConverter;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.cli.topics.DeliverySetting;
import io.github.raftns.cli.topics.NameServers;
import io.github.raftns.cli.topics.TopicSelection;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.TopicListBody;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.TopicName;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements {@code ns topics}, which lists all topics, and holds what its subcommands share. */
@Command(
        name = "topics",
        description = "Lists all topics, one a line, as the first reachable node knows them.",
        synopsisSubcommandLabel = "[COMMAND]",
        footer = {"  ns topics", "  ns topics -c DefaultCluster", "  ns topics check"},
        subcommands = {
            TopicsCommand.Listing.class,
            TopicsCheckCommand.class,
            TopicsSpreadCommand.class,
            TopicsUnorderedCommand.class
        })
public final class TopicsCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterFilter cluster;

    @Command(name = "list", description = "Does what 'ns topics' does.", footer = "  ns topics list")
    static final class Listing implements Callable<Integer> {
        @ParentCommand
        private TopicsCommand parent;

        @Mixin
        private ClusterFilter cluster;

        @Override
        public Integer call() throws CliFailure {
            return parent.list(cluster.name().isPresent() ? cluster : parent.cluster);
        }
    }

    /** Holds the options that choose topics and settings. */
    static final class Selection {
        @Option(
                names = {"-t", "--topic"},
                paramLabel = "TOPIC",
                split = ",",
                description = "Take only these topics.")
        private List<TopicName> named = new ArrayList<>();

        @Option(names = "--exclude", paramLabel = "TOPIC", split = ",", description = "Leave these topics out.")
        private List<TopicName> excluded = new ArrayList<>();

        @Option(
                names = "--ignore-setting",
                paramLabel = "KEY",
                converter = ListConverter.DeliverySettings.class,
                description = "Accept that the brokers differ in these settings.")
        private List<DeliverySetting> ignoredSettings = new ArrayList<>();

        Set<DeliverySetting> ignoredSettings() {
            return Set.copyOf(ignoredSettings);
        }

        TopicSelection selection() {
            return new TopicSelection(new TreeSet<>(named), new TreeSet<>(excluded));
        }
    }

    TopicsCommand() {}

    NsContext ns() {
        return ns;
    }

    void refuseCluster() {
        if (cluster.name().isPresent()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--cluster before a subcommand would be ignored; write it after 'check', or else leave it out");
        }
    }

    /** Returns a reader that tries the leader, the other members, and then the given addresses, which may be stock. */
    NameServers nameServers(Nodes nodes) throws CliFailure {
        refuseCluster();
        ClusterStatus clusterStatus = ClusterStatus.take(
                nodes,
                nodes.askAll(ns.addresses(), NodeConnection::isNode).stream()
                        .filter(answer -> Boolean.TRUE.equals(answer.value()))
                        .map(Answer::address)
                        .toList());
        Set<HostPort> all =
                new LinkedHashSet<>(clusterStatus.present().isEmpty() ? List.of() : clusterStatus.leaderFirst());
        all.addAll(ns.addresses());
        return nodes.nameServers(List.copyOf(all));
    }

    @Override
    public Integer call() throws CliFailure {
        return list(cluster);
    }

    private int list(ClusterFilter only) throws CliFailure {
        Answer<EncodedBody> answer;
        try (Nodes nodes = ns.connect()) {
            if (only.name().isPresent()) {
                only.among(nodes.nameServers(ns.addresses()).brokers().values().stream()
                        .map(group -> group.cluster().value()));
            }
            answer = FirstAnswer.of(
                    ns,
                    nodes,
                    ns.addresses(),
                    node -> only.name().isPresent()
                            ? node.topicsOfCluster(only.name().get())
                            : node.topics());
        }
        if (ns.json()) {
            Json.print(ns.out(), answer.value());
            return 0;
        }
        try {
            TopicListBody.names(answer.value()).forEach(ns::print);
        } catch (BodyException unreadable) {
            throw new CliFailure(answer.address() + ": its answer cannot be read: " + unreadable.getMessage());
        }
        return 0;
    }
}
