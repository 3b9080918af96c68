package io.github.raftns.cli.command.restart;

import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.restart.Reason.Cause;
import io.github.raftns.cli.command.restart.Reason.Step;
import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.cli.node.InFlight;
import io.github.raftns.cli.topics.NameServers;
import io.github.raftns.cli.topics.Phrases;
import io.github.raftns.cli.topics.Placement;
import io.github.raftns.cli.topics.Progress;
import io.github.raftns.cli.topics.Replication;
import io.github.raftns.cli.topics.TopicsFailure;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether the brokers of a host may stop together. It runs a {@link ReplicaCheck} for each broker name, and
 * then finds the topics that would lose their last writable broker, as {@code ns drain --dry-run} does.
 */
record BrokerCheck(
        RegisteredBrokers table,
        Host host,
        Nodes nodes,
        NameServers leader,
        BrokerConnector brokers,
        Progress progress,
        Commands commands) {

    record Result(List<Reason> reasons, List<String> notes) {}

    /** Holds a master that stays, and why it may take no sends. */
    private record Other(BrokerRow master, Optional<String> problem) {}

    Result run(List<String> names) {
        Map<String, Placement> placements = names.stream()
                .collect(Collectors.toMap(
                        name -> name, name -> Placement.readForBroker(new BrokerName(name), leader, progress)));
        List<ReplicaCheck.Result> results = InFlight.all(
                names,
                name -> new ReplicaCheck(
                                name,
                                table,
                                host,
                                commands,
                                placements.get(name).beyondDrainAt(new BrokerName(name)))
                        .run((master, slaves) -> Replication.read(brokers, master, slaves, nodes::pause)));
        Set<String> closing = results.stream()
                .filter(ReplicaCheck.Result::closes)
                .map(ReplicaCheck.Result::name)
                .collect(Collectors.toSet());
        List<Other> others = closing.isEmpty()
                ? List.of()
                : InFlight.all(
                        masters()
                                .filter(row -> !closing.contains(row.getName()))
                                .toList(),
                        this::ask);
        List<Reason> reasons = new ArrayList<>();
        // The topics come first, because a drain, which the other reasons advise, would fail their sends.
        masters()
                .filter(row -> closing.contains(row.getName()))
                .forEach(row -> checkTopics(row, placements.get(row.getName()), closing, others, reasons));
        results.forEach(result -> reasons.addAll(result.reasons()));
        return new Result(
                reasons,
                results.stream().flatMap(result -> result.notes().stream()).toList());
    }

    private Stream<BrokerRow> masters() {
        return table.getBrokersList().stream()
                .filter(row -> row.getId() == 0)
                .sorted(Comparator.comparing(BrokerRow::getName));
    }

    /** Routes show a master as writable for a while after it has hung, or lacks its slaves, so it is asked. */
    private Other ask(BrokerRow master) {
        if (master.getFenced()) {
            return new Other(master, Optional.of("the master of " + master.getName() + " is fenced"));
        }
        try {
            int needed =
                    Replication.read(brokers, master, List.of(), nodes::pause).copiesNeeded();
            if (needed == 1 || host.has(master.getAddress())) { // ReplicaCheck has counted the slaves of the latter
                return new Other(master, Optional.empty());
            }
            List<BrokerRow> slaves = table.getBrokersList().stream()
                    .filter(row ->
                            row.getName().equals(master.getName()) && row.getId() != 0 && !host.has(row.getAddress()))
                    .toList();
            long copies = 1
                    + Replication.read(brokers, master, slaves, nodes::pause).slaves().stream()
                            .filter(slave -> slave.problem().isEmpty())
                            .count();
            return new Other(
                    master,
                    Optional.of("a send to " + master.getName() + " needs " + needed + " replicas in sync, and it has "
                                    + copies)
                            .filter(_ -> copies < needed));
        } catch (TopicsFailure failed) {
            return new Other(master, Optional.of(failed.getMessage()));
        }
    }

    private void checkTopics(
            BrokerRow master, Placement routed, Set<String> closing, List<Other> others, List<Reason> reasons) {
        BrokerName name = new BrokerName(master.getName());
        List<Other> unusable =
                others.stream().filter(other -> other.problem().isPresent()).toList();
        Set<BrokerName> closed = Stream.concat(
                        closing.stream(),
                        unusable.stream().map(other -> other.master().getName()))
                .map(BrokerName::new)
                .filter(other -> !other.equals(name))
                .collect(Collectors.toSet());
        Placement placement = routed.withTopicsInUse(
                brokers,
                name::equals,
                why -> reasons.add(Reason.ofBroker(
                        Cause.NOT_ASKED, name.value(), "Some " + why + ".", new Step("Make that broker answer."))));
        List<TopicName> topics = placement.lastWritableAt(name, closed);
        if (topics.isEmpty()) {
            return;
        }
        List<Step> steps = new ArrayList<>();
        if (!unusable.isEmpty()) {
            steps.add(new Step(
                    "Bring back the masters that do not count: "
                            + Phrases.some(unusable.stream()
                                    .flatMap(other -> other.problem().stream())
                                    .toList()) + ".",
                    commands.ns("brokers")));
        }
        steps.add(copyStep(master, others, topics.stream().anyMatch(placement::canBeCopied)));
        steps.add(ReplicaCheck.drainStep(
                name.value(),
                placement.beyondDrainAt(name),
                commands,
                "Or accept that their sends fail, and drain it. This ends the sends at once."));
        reasons.add(new Reason(
                Cause.LAST_WRITABLE,
                name.value(),
                Phrases.count(topics.size(), "topic") + " would have no writable broker"
                        + (master.getZone().isBlank() ? "" : " in the zone " + master.getZone()) + ": "
                        + Phrases.some(topics) + ".",
                texts(topics.stream()),
                steps));
    }

    private Step copyStep(BrokerRow source, List<Other> others, boolean canCopy) {
        Optional<String> target = others.stream()
                .filter(other -> other.problem().isEmpty())
                .map(Other::master)
                .filter(row -> row.getMaskSinceMillis() == 0 && row.getCluster().equals(source.getCluster()))
                .filter(row -> source.getZone().isBlank() || source.getZone().equalsIgnoreCase(row.getZone()))
                .map(BrokerRow::getName)
                .findFirst();
        if (target.isEmpty() || !canCopy) {
            return new Step("Give them a writable broker on another host, as docs/operations/brokers.md describes.");
        }
        return new Step(
                "Copy its topics to " + target.get() + ": read this plan, and then repeat it with --apply. A copy"
                        + " moves keys, so the plan leaves ordered topics out.",
                commands.spread(source.getName(), target.get()));
    }

    private static List<String> texts(Stream<TopicName> topics) {
        return topics.map(TopicName::value).toList();
    }
}
