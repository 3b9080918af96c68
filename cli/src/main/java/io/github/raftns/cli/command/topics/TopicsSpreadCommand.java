package io.github.raftns.cli.command.topics;

import io.github.raftns.cli.command.BrokerSecurityOptions;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.InterruptNotice;
import io.github.raftns.cli.command.ListConverter;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.status.StatusCommand;
import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.cli.topics.Phrases;
import io.github.raftns.cli.topics.Spread;
import io.github.raftns.cli.topics.SpreadPlan;
import io.github.raftns.cli.topics.SpreadRequest;
import io.github.raftns.cli.topics.SpreadResult;
import io.github.raftns.rpc.model.BrokerName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements {@code ns topics spread}. */
@Command(
        name = "spread",
        description = {
            "Copies the topics and groups of one master to others, so that no consumer skips a message.",
            "It prints the plan, and with --apply carries it out. Run it again to finish an interrupted run.",
            "--topic also copies a topic that is ordered, closed, deleted, placed on purpose or forbidden to a group.",
            "Exits with 1 when a target could not deliver, or anything is left; the last lines say what to do."
        },
        footer = {
            "  ns topics spread --from broker-a --to broker-c",
            "  ns topics spread --from broker-a --to broker-c,broker-d --apply"
        })
final class TopicsSpreadCommand implements Callable<Integer> {
    @ParentCommand
    private TopicsCommand parent;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--from",
            paramLabel = "NAME",
            required = true,
            description = "The broker name that has the topics.")
    private BrokerName from;

    @Option(
            names = "--to",
            paramLabel = "NAME",
            required = true,
            description = "The broker names that get them, separated by commas.")
    private List<BrokerName> to;

    @Option(names = "--apply", description = "Carry the plan out.")
    private boolean apply;

    @Option(
            names = "--wait",
            paramLabel = "time",
            defaultValue = "60s",
            converter = StatusCommand.WaitTime.class,
            description = "How long consumers get to find the new queues. Default: ${DEFAULT-VALUE}")
    private Duration wait;

    @Option(
            names = "--exclude-group",
            paramLabel = "GROUP",
            converter = ListConverter.Words.class,
            description = "Leave these groups out. They may then skip or never read the messages of the targets.")
    private List<String> excludedGroups = new ArrayList<>();

    @Option(names = "--ignore-outer-addresses", description = "Go on although a target has no outer address.")
    private boolean ignoresOuterAddresses;

    @Option(
            names = "--ignore-stopped-groups",
            description = "Go on although a broadcasting group is stopped, which may then skip messages.")
    private boolean ignoresStoppedGroups;

    @Mixin
    private TopicsCommand.Selection options;

    @Mixin
    private BrokerSecurityOptions security;

    TopicsSpreadCommand() {}

    @Override
    public Integer call() throws CliFailure {
        if (to.contains(from)) {
            throw new ParameterException(spec.commandLine(), "--from and --to are both " + from);
        }
        NsContext ns = parent.ns();
        SpreadRequest request = new SpreadRequest(
                from,
                to,
                options.selection(),
                Set.copyOf(excludedGroups),
                options.ignoredSettings(),
                ignoresOuterAddresses,
                ignoresStoppedGroups);
        try (BrokerConnector brokers = security.longTimeoutConnector(ns.timeout());
                Nodes nodes = ns.connect()) {
            Spread spread = new Spread(parent.nameServers(nodes), brokers, request, nodes.progress(ns));
            List<SpreadPlan> plans = spread.plans();
            SpreadPrinter printer = new SpreadPrinter(ns, request, plans, wait);
            printer.printPlans();
            printer.printWarnings();
            return printer.printResults(apply && !printer.hasObstacles() ? apply(ns, spread) : Map.of()) ? 0 : 1;
        }
    }

    private Map<BrokerName, SpreadResult> apply(NsContext ns, Spread spread) {
        InterruptNotice notice = new InterruptNotice(
                ns,
                "Unopened copies stay read-only on "
                        + Phrases.some(
                                spread.plans().stream().map(SpreadPlan::target).toList())
                        + ", and get no messages; to finish, run this command again");
        try (notice) {
            return spread.apply(wait);
        }
    }
}
