package io.github.raftns.client.cli;

import io.github.raftns.client.node.BrokerConnector;
import io.github.raftns.client.topics.Progress;
import io.github.raftns.client.topics.Spread;
import io.github.raftns.client.topics.SpreadPlan;
import io.github.raftns.client.topics.TopicSelection;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
            "Copies the topics and groups of one master to another, so that no consumer skips a message.",
            "It prints the plan, and with --apply carries it out. Run it again to finish an interrupted run.",
            "--topic also copies a topic that is ordered, deleted, placed on purpose or forbidden to a group.",
            "Exits with 1 when a step fails, a topic is changed meanwhile, or one of --topic cannot be copied."
        },
        footer = {
            "  ns topics spread --from broker-a --to broker-c",
            "  ns topics spread --from broker-a --to broker-c --exclude payments --apply"
        })
final class TopicsSpreadCommand implements Callable<Integer> {
    /** By default, a consumer polls its routes every 30 s and rebalances every 20 s. */
    private static final Duration USUAL_CONSUMER_DELAY = Duration.ofSeconds(50);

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

    @Option(names = "--to", paramLabel = "NAME", required = true, description = "The broker name that gets them.")
    private BrokerName to;

    @Option(names = "--apply", description = "Carry the plan out.")
    private boolean apply;

    @Option(
            names = "--wait",
            paramLabel = "time",
            defaultValue = "60s",
            converter = StatusCommand.WaitTime.class,
            description = "How long consumers get to find the new queues. Default: ${DEFAULT-VALUE}")
    private Duration wait;

    @Mixin
    private TopicsCommand.Selection options;

    @Mixin
    private BrokerSecurityOptions security;

    TopicsSpreadCommand() {}

    @Override
    public Integer call() throws CliFailure {
        if (from.equals(to)) {
            throw new ParameterException(spec.commandLine(), "--from and --to are both " + from);
        }
        NsMain ns = parent.ns();
        TopicSelection selection = options.selection();
        try (BrokerConnector brokers = security.connector(ns.timeout());
                Nodes nodes = ns.connect()) {
            Spread spread = new Spread(parent.nameServers(nodes), brokers, from, to, selection);
            SpreadPlan plan = spread.plan();
            SpreadPrinter printer = new SpreadPrinter(ns, from, to, plan);
            printer.printPlan();
            if (wait.compareTo(USUAL_CONSUMER_DELAY) <= 0
                    && !plan.topicsToOpen().isEmpty()) {
                ns.note("warning: consumers with RocketMQ's default settings need a --wait of 60s");
            }
            Map<TopicName, Spread.Outcome> outcomes =
                    apply ? spread.apply(wait, new Progress(nodes::nanoTime, nodes::pause, ns::note)) : Map.of();
            printer.printResult(apply, outcomes);
            List<SpreadPlan.Entry> refused = plan.topics().stream()
                    .filter(entry -> entry.action() == SpreadPlan.Action.SKIP
                            && selection.named().contains(entry.topic()))
                    .toList();
            refused.forEach(entry -> ns.note(entry.topic() + " cannot be copied, because "
                    + entry.reason().orElseThrow().text()));
            return refused.isEmpty() && !outcomes.containsValue(Spread.Outcome.CHANGED) ? 0 : 1;
        }
    }
}
