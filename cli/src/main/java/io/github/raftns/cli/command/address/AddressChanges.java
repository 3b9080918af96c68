package io.github.raftns.cli.command.address;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.ClusterStatus;
import io.github.raftns.cli.command.FirstAnswer;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Nodes;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.OuterPorts;
import io.github.raftns.cli.command.address.InputPlace.Problem;
import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServer;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.rpc.inspect.OuterAddressText;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.wire.ReplaceAddressReply;
import io.github.raftns.rpc.wire.ReplaceAddressRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks, makes and reports the changes that the commands under {@code ns address} ask for. */
final class AddressChanges {
    /** This exit code tells a script to wait for the former broker. The JVM uses 3 when it runs out of memory. */
    private static final int FORMER_IS_LIVE = 4;

    private final NsContext ns;

    AddressChanges(NsContext ns) {
        this.ns = ns;
    }

    /** @param inputProblems are reported together with those of the plan */
    void set(
            boolean dryRun,
            boolean noVipChannel,
            List<Problem> inputProblems,
            Function<AddressTable, AddressPlan> planner)
            throws CliFailure {
        try (NameServerClient client = NameServerClient.start(clientOptions(inputProblems));
                Nodes nodes = ns.connect()) {
            NameServer cluster = client.with(Freshness.linearizable());
            AddressTable read = AddressTable.read(ns, cluster);
            AddressTable present = noVipChannel ? read.withoutVipChannel() : read;
            AddressPlan plan = planner.apply(present);
            Problem.requireNone(Stream.concat(inputProblems.stream(), plan.problems().stream()));
            plan.warnings().forEach(this::warn);
            if (!dryRun) {
                excludeVipChannel(noVipChannel, nodes, present.nodes());
                new AddressWriter(cluster, nodes.progress(ns), plan.changes()).write();
                requireNoneIgnored(plan.changes(), AddressTable.read(ns, cluster));
            }
            report(plan.changes(), plan.warnings(), dryRun, present.nodes());
        }
    }

    /** Another command may have taken one of the addresses since the check, or allowed the VIP channel again. */
    private static void requireNoneIgnored(List<AddressPlan.Change> changes, AddressTable written) throws CliFailure {
        Map<String, String> ignored = written.addresses().ignored();
        for (AddressPlan.Change change : changes) {
            if (ignored.containsKey(change.key())) {
                throw new CliFailure(
                        FailureKind.PROBLEM, OuterAddressText.ignored(change.key(), ignored.get(change.key())));
            }
        }
    }

    /** If the cluster is unreachable, the input file's own problems are reported first, since they need no cluster. */
    private ClientOptions clientOptions(List<Problem> inputProblems) throws CliFailure {
        try {
            return ns.clientOptions();
        } catch (CliFailure unreachable) {
            Problem.requireNone(inputProblems.stream());
            throw unreachable;
        }
    }

    /** Removes one mapping. It uses no session, because an {@code address-writer} is not permitted to open one. */
    void remove(BrokerName broker, BrokerAddress registered) throws CliFailure {
        try (NameServerClient client = NameServerClient.start(ns.clientOptions());
                Nodes nodes = ns.connect()) {
            AddressTable present = AddressTable.read(ns, client.with(Freshness.linearizable()));
            AddressPlan plan = AddressPlan.toRemove(present, broker, registered);
            Problem.requireNone(plan.problems().stream());
            KvKey item = new KvKey(OuterAddressMapping.NAMESPACE, OuterAddressMapping.key(broker, registered));
            FirstAnswer.toChange(ns, nodes, present.nodes().leaderFirst(), node -> node.deleteKv(item));
            plan.warnings().forEach(this::warn);
            report(plan.changes(), plan.warnings(), false, present.nodes());
        }
    }

    /** Returns the exit code. */
    int replace(OuterAddressMapping mapping, boolean noVipChannel) throws CliFailure {
        try (Nodes nodes = ns.connect()) {
            ClusterStatus clusterStatus = ClusterStatus.take(nodes, ns.addresses());
            CliFailure.requireNone(
                    OuterPorts.nodePortProblem(clusterStatus, mapping).stream().toList());
            excludeVipChannel(noVipChannel, nodes, clusterStatus);
            ReplaceAddressRequest request = ReplaceAddressRequest.newBuilder()
                    .setBroker(mapping.broker().value())
                    .setRegistered(mapping.registered().value())
                    .setOuter(mapping.outer().toString())
                    .build();
            ReplaceAddressReply reply = FirstAnswer.toChange(
                            ns, nodes, clusterStatus.leaderFirst(), node -> node.replaceAddress(request))
                    .value();
            if (!reply.getProblem().isEmpty()) {
                ns.report(new CliFailure(FailureKind.PROBLEM, reply.getProblem()));
                return reply.getFormerIsLive() ? FORMER_IS_LIVE : 1;
            }
            List<String> warnings = new ArrayList<>();
            OuterPorts.outerPortNumberProblem(clusterStatus, mapping).ifPresent(warnings::add);
            if (!reply.getBrokerIsLive()) {
                warnings.add(mapping.broker() + " has no live broker at " + mapping.registered()
                        + "; unless it is about to start, check the name and the address");
            }
            warnings.forEach(this::warn);
            report(changes(mapping, reply.getFormerMap()), warnings, false, clusterStatus);
            return 0;
        }
    }

    private static List<AddressPlan.Change> changes(OuterAddressMapping moved, Map<String, String> former) {
        Stream<AddressPlan.Change> removals = new TreeMap<>(former)
                .entrySet().stream()
                        .filter(item -> !item.getKey().equals(moved.key()))
                        .map(item ->
                                new AddressPlan.Change(item.getKey(), Optional.of(item.getValue()), Optional.empty()));
        AddressPlan.Change put = new AddressPlan.Change(
                moved.key(),
                Optional.ofNullable(former.get(moved.key())),
                Optional.of(moved.outer().toString()));
        return Stream.concat(removals, Stream.of(put))
                .filter(change -> !change.former().equals(change.outer()))
                .toList();
    }

    private void excludeVipChannel(boolean noVipChannel, Nodes nodes, ClusterStatus clusterStatus) throws CliFailure {
        if (noVipChannel && OuterPorts.haveVipChannel(clusterStatus)) {
            String key = OuterAddressMapping.WITHOUT_VIP_CHANNEL;
            FirstAnswer.toChange(ns, nodes, clusterStatus.leaderFirst(), node -> node.changeSetting(key, "true"));
            ns.note("set " + key + "=true for the cluster");
        }
    }

    private void warn(String warning) {
        ns.note("warning: " + warning);
    }

    private void report(List<AddressPlan.Change> changes, List<String> warnings, boolean dryRun, ClusterStatus nodes) {
        if (ns.json()) {
            Json.print(ns.out(), new Report(dryRun, changes, warnings));
        } else if (changes.isEmpty()) {
            ns.print("nothing changes: the cluster has these addresses already");
        } else {
            changes.forEach(change -> ns.print(describe(change, dryRun)));
        }
        if (changes.stream().anyMatch(change -> change.outer().isPresent())) {
            OuterPorts.warnUnlessOnEverywhere(ns, nodes);
        }
    }

    private static String describe(AddressPlan.Change change, boolean dryRun) {
        String action = change.outer()
                .map(outer -> (dryRun ? "would set " : "set ") + change.key() + " to " + outer)
                .orElse((dryRun ? "would remove " : "removed ") + change.key());
        return action + change.former().map(former -> " (was " + former + ")").orElse("");
    }

    private record Report(boolean dryRun, List<AddressPlan.Change> changes, List<String> warnings) {}
}
