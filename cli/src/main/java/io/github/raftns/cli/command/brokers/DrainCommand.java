package io.github.raftns.cli.command.brokers;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.github.raftns.cli.command.BrokerArgument;
import io.github.raftns.cli.command.BrokerSecurityOptions;
import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.FirstAnswer;
import io.github.raftns.cli.command.InterruptNotice;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Masks;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.cli.topics.DrainWait;
import io.github.raftns.cli.topics.NameServers;
import io.github.raftns.cli.topics.Phrases;
import io.github.raftns.cli.topics.Placement;
import io.github.raftns.cli.topics.TopicsFailure;
import io.github.raftns.rpc.inspect.OrderAdvice;
import io.github.raftns.rpc.inspect.SystemTopics;
import io.github.raftns.rpc.inspect.TopicSpread;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.DrainReply;
import io.github.raftns.rpc.wire.DrainRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements {@code ns drain}, which removes a broker name's write permission and can wait until it may stop. */
@Command(
        name = "drain",
        description = {
            "Takes the write permission of a broker name, so that producers stop sending to it.",
            "Consumers go on reading. Unlike a wipe, a drain lasts over restarts and unregistrations of the broker.",
            "With --wait, it also tells when the broker may stop. Each of --wait-max, --quiet-time, --ignore, --exclude-group and --absent-for implies it."
        },
        exitCodeList = {
            "0:it is drained; with --wait, it may stop",
            "1:it could not be done, or messages are left at --wait-max",
            "2:wrong usage",
            BacklogPrinter.CANNOT_TELL + ":with --wait, it cannot tell whether messages are left, or a topic stays open"
        },
        footer = {"  ns drain broker-a --dry-run", "  ns drain broker-a", "  ns drain broker-a --wait --absent-for 2d"})
public final class DrainCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Spec
    private CommandSpec spec;

    @Mixin
    private BrokerArgument argument;

    private BrokerName broker;

    @Option(
            names = "--dry-run",
            description =
                    "Only list the topics that would lose their last writable broker, in all or in its zone. Exits with 1 if there are any.")
    private boolean dryRun;

    @Mixin
    private DrainWaitOptions waiting;

    @Mixin
    private BrokerSecurityOptions security;

    private List<BrokerName> fencedOthers = List.of();

    DrainCommand() {}

    @Override
    public Integer call() throws CliFailure {
        broker = argument.required();
        if (dryRun && waiting.isGiven()) {
            throw new ParameterException(spec.commandLine(), "--dry-run does not drain, so it cannot wait");
        }
        try (BrokerConnector brokers = waiting.isGiven()
                        ? security.longTimeoutConnector(ns.timeout())
                        : security.connector(ns.timeout());
                Nodes nodes = ns.connect()) {
            List<HostPort> leaderFirst =
                    ClusterStatus.take(nodes, ns.addresses()).leaderFirst();
            NameServers servers = nodes.nameServers(leaderFirst);
            if (dryRun) {
                Placement placement = readRoutes(servers, nodes);
                placement.master(broker, servers);
                return listLastWritable(withTopicsInUse(placement, brokers));
            }
            Drained drained = drain(nodes, leaderFirst, servers, brokers);
            if (!waiting.isGiven()) {
                printJson(drained, Optional.empty());
                return 0;
            }
            return await(
                    drained,
                    new DrainWait(
                            servers,
                            brokers,
                            broker,
                            drained.reply().getOrderTopicsList(),
                            waiting.options(),
                            nodes.progress(ns)));
        }
    }

    private Placement readRoutes(NameServers servers, Nodes nodes) {
        fencedOthers = servers.fencedMasters().stream()
                .filter(other -> !other.equals(broker))
                .sorted()
                .toList();
        return Placement.readForBroker(broker, servers, nodes.progress(ns));
    }

    private Placement withTopicsInUse(Placement placement, BrokerConnector brokers) {
        return placement.withTopicsInUse(brokers, broker::equals, warning -> ns.note("warning: " + warning));
    }

    private int listLastWritable(Placement placement) {
        List<String> topics = lastWritable(placement);
        if (ns.json()) {
            Json.print(ns.out(), Map.of("lastWritableTopics", topics));
        } else if (topics.isEmpty()) {
            ns.print("Each topic that " + broker + " takes messages for has another writable broker.");
        } else {
            topics.forEach(ns::print);
            ns.note("a drain would fail the sends to these topics; " + howToCopy());
            noteSpecialCases(placement);
        }
        return topics.isEmpty() ? 0 : 1;
    }

    private List<String> lastWritable(Placement placement) {
        return placement.writableOnlyAt(broker, true, fencedOthers).stream()
                .map(TopicName::value)
                .toList();
    }

    private void noteSpecialCases(Placement placement) {
        fencedOthers.forEach(other -> ns.note(other + " does not count as writable, because its master is fenced"));
        List<TopicName> topics = new ArrayList<>(placement.writableOnlyAt(broker, true, fencedOthers));
        if (topics.contains(SystemTopics.AUTO_CREATION)) {
            ns.note(SystemTopics.AUTO_CREATION + " serves the sends to new topics, and cannot be copied; if they are"
                    + " needed, start another broker with autoCreateTopicEnable");
        }
        if (topics.contains(SystemTopics.TRACES)) {
            ns.note(SystemTopics.TRACES + " takes the traces of messages, and cannot be copied; if they are needed,"
                    + " start another broker with traceTopicEnable");
        }
        topics.removeAll(Set.copyOf(placement.writableOnlyAt(broker, false, fencedOthers)));
        if (!topics.isEmpty()) {
            ns.note("the sends to " + Phrases.some(topics) + " fail only if producers stay in the zone of " + broker
                    + " (rocketmq.zone.mode); those need another broker in that zone");
        }
    }

    /** The command lacks {@code --apply}, because {@code --topic} overrules the guard for ordered topics. */
    private String howToCopy() {
        return "a copy mends that, but moves the keys of an ordered topic, so see the plan for each: ns topics spread"
                + TopicSpread.option("from", broker.value()) + " --to <BROKER> --topic <TOPIC>";
    }

    private record Drained(DrainReply reply, List<String> lastWritableTopics, Optional<Placement> placement) {}

    /** Drains even if the routes cannot be read. The broker may be sick, so it is contacted only after the drain. */
    private Drained drain(Nodes nodes, List<HostPort> leaderFirst, NameServers servers, BrokerConnector brokers)
            throws CliFailure {
        Optional<Placement> placement = Optional.empty();
        Optional<String> unread = Optional.empty();
        try {
            placement = Optional.of(readRoutes(servers, nodes));
        } catch (TopicsFailure failed) {
            unread = Optional.of(failed.getMessage());
        }
        DrainReply reply = send(ns, nodes, leaderFirst, broker, true);
        if (!ns.json()) {
            ns.print(broker + (reply.getChanged() ? " is drained (" : " was already drained (")
                    + Phrases.count(reply.getTopics(), "topic") + "); to end the drain, run: "
                    + Masks.undrainCommand(broker.value()));
        }
        placement = placement.map(routed -> withTopicsInUse(routed, brokers));
        List<String> topics = placement.map(this::lastWritable).orElse(List.of());
        if (!topics.isEmpty()) {
            ns.note("warning: a drain fails the sends to " + String.join(", ", topics) + ", because " + broker
                    + " is their last writable broker; " + howToCopy());
            noteSpecialCases(placement.orElseThrow());
        }
        unread.ifPresent(why -> ns.note("warning: topics may have lost their last writable broker, since the routes"
                + " could not be read: " + why));
        for (String topic : reply.getOrderTopicsList()) {
            ns.note("warning: producers of " + topic + " still send to " + broker
                    + ", because its order configuration names it; to stop them, leave that name out. "
                    + OrderAdvice.howToChange(topic));
        }
        return new Drained(reply, topics, placement);
    }

    private int await(Drained drained, DrainWait wait) throws CliFailure {
        BacklogPrinter printer = new BacklogPrinter(ns, broker);
        InterruptNotice notice = new InterruptNotice(
                ns,
                broker + " stays drained, and may not stop yet; run this command again, or: "
                        + Masks.undrainCommand(broker.value()));
        try (notice) {
            DrainWait.Count last = wait.await(drained.placement(), printer::printNews);
            printJson(drained, Optional.of(last));
            return printer.printEnd(last);
        } catch (TopicsFailure failed) {
            throw new CliFailure(failed.kind(), failed.getMessage() + ". It is unknown whether messages are left");
        }
    }

    /** @param count null without {@code --wait} */
    private record Report(
            boolean known,
            boolean changed,
            int topics,
            List<String> nearNames,
            List<String> orderTopics,
            List<String> lastWritableTopics,
            @JsonUnwrapped BacklogPrinter.CountJson count) {}

    private void printJson(Drained drained, Optional<DrainWait.Count> count) {
        if (ns.json()) {
            DrainReply reply = drained.reply();
            Json.print(
                    ns.out(),
                    new Report(
                            reply.getKnown(),
                            reply.getChanged(),
                            reply.getTopics(),
                            reply.getNearNamesList(),
                            reply.getOrderTopicsList(),
                            drained.lastWritableTopics(),
                            count.map(BacklogPrinter.CountJson::new).orElse(null)));
        }
    }

    /**
     * Begins or ends a drain.
     *
     * @throws CliFailure if the name is unknown; with {@code --json}, it first prints the reply
     */
    static DrainReply send(NsContext ns, Nodes nodes, List<HostPort> leaderFirst, BrokerName broker, boolean drain)
            throws CliFailure {
        DrainRequest request = DrainRequest.newBuilder()
                .setBroker(broker.value())
                .setDrain(drain)
                .build();
        DrainReply reply = FirstAnswer.toChange(ns, nodes, leaderFirst, node -> node.drain(request))
                .value();
        if (!reply.getKnown()) {
            if (ns.json()) {
                Json.print(ns.out(), reply);
            }
            String question = NearNames.question(reply.getNearNamesList());
            throw new CliFailure(
                    FailureKind.NOT_FOUND,
                    "there is no broker name '" + broker + "'" + (question.isEmpty() ? "." : question)
                            + " It may have left; to find out, run: ns events"
                            + TopicSpread.option("broker", broker.value()));
        }
        return reply;
    }
}
