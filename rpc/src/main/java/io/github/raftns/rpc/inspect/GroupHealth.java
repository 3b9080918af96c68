package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.rpc.wire.FailoverStatus.Replica;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds what is wrong with one failover group, and words the advice that {@code ns} and the console give. The advice
 * never says to start a replica that runs, and says so where following it would lose messages.
 *
 * @param routed the addresses that routes show for the group's name, by broker id
 */
public record GroupHealth(FailoverStatus group, Map<Long, String> routed) {
    private static final long MASTER_IN_ROUTES = 0;

    /** Each lost disk leaves a dead replica, so the advice names only this many outside the SyncStateSet. */
    private static final int DEAD_NAMED_MAX = 2;

    public GroupHealth {
        routed = Map.copyOf(routed);
    }

    /** Compares the groups with the registered brokers of the list. */
    public static List<GroupHealth> of(List<FailoverStatus> groups, RegisteredBrokers table) {
        Map<String, Map<Long, String>> routed = new HashMap<>();
        for (BrokerRow row : table.getBrokersList()) {
            if (!row.getFenced()) {
                routed.computeIfAbsent(row.getName(), name -> new HashMap<>()).put(row.getId(), row.getAddress());
            }
        }
        return groups.stream()
                .map(group -> new GroupHealth(group, routed.getOrDefault(group.getName(), Map.of())))
                .toList();
    }

    /** The stored roles of a held group may be out of date, so its routes and heartbeats tell whether a master runs. */
    public boolean lacksMaster() {
        if (!group.getHeld()) {
            return group.getLacksMaster();
        }
        if (routed.containsKey(MASTER_IN_ROUTES)) {
            return replicaRoutedAsMaster().filter(Replica::getStarting).isPresent();
        }
        // A live replica that has a role and is not in the routes may yet register as the master.
        return group.getReplicasList().stream()
                .noneMatch(replica ->
                        replica.getAlive() && !replica.getStarting() && !routed.containsValue(replica.getAddress()));
    }

    /** Returns whether the master is alive, and no other replica of the SyncStateSet is. */
    public boolean lacksSuccessor() {
        return !group.getHeld()
                && !group.getLacksMaster()
                && isMasterAlive()
                && slaves().stream().noneMatch(slave -> slave.getInSync() && slave.getAlive());
    }

    public boolean isMasterAlive() {
        return group.getReplicasList().stream()
                .anyMatch(replica -> replica.getId() == group.getMasterId() && replica.getAlive());
    }

    public Optional<GroupFinding> finding() {
        if (group.getHeld()) {
            return Optional.of(held());
        }
        if (lacksMaster()) {
            return Optional.of(noMaster());
        }
        return lacksSuccessor() ? Optional.of(noSuccessor()) : Optional.empty();
    }

    private GroupFinding held() {
        String detail = HeldGroupText.why(group.getName(), group.getReason());
        if (lacksMaster()) {
            return new GroupFinding(
                    GroupFinding.Kind.HELD,
                    detail + " It has no live master.",
                    "Choose the replica that was the master last, because the messages that it lacks are lost, and"
                            + " run: " + ShellText.command("ns failover adopt --master <REPLICA>", group.getName()));
        }
        return new GroupFinding(
                GroupFinding.Kind.HELD,
                detail,
                unheardMaster().map(this::aboutUnheardMaster).orElse(HeldGroupText.advice(group.getName())));
    }

    private GroupFinding noMaster() {
        return new GroupFinding(
                GroupFinding.Kind.NO_MASTER,
                group.getName() + " has no live master.",
                aboutReplicatingMaster()
                        .or(this::aboutShrunkLogs)
                        .or(() -> unheardMaster().map(this::aboutUnheardMaster))
                        .orElseGet(this::howToGetAMaster));
    }

    private Optional<String> aboutReplicatingMaster() {
        return group.getMasterReplicates()
                ? Optional.of("The nodes do not hear " + group.getMasterAddress()
                        + ", but it still sends messages to a slave, so"
                        + " replacing it would lose messages. Repair its connection to the nodes, or stop it."
                        + " The election follows when it takes no more messages.")
                : Optional.empty();
    }

    private Optional<String> aboutShrunkLogs() {
        List<Replica> members =
                group.getReplicasList().stream().filter(Replica::getInSync).toList();
        List<Replica> shrunk =
                running(members).stream().filter(Replica::getLogShrunk).toList();
        if (shrunk.isEmpty()) {
            return Optional.empty();
        }
        List<String> sentences = howToBringBack(members);
        sentences.add(
                0,
                "The commit log of " + named(shrunk, " and of ")
                        + " lags or has shrunk, and lacks at least "
                        + shrunk.stream().mapToLong(Replica::getLostBytes).min().orElseThrow()
                        + " bytes that the master had confirmed. So the election waits for a replica that has them.");
        sentences.add("To lose those messages instead, run: " + ShellText.command("ns failover elect", group.getName())
                + " "
                + (running(members).size() == 1 ? Long.toString(shrunk.get(0).getId()) : "<REPLICA>"));
        return Optional.of(String.join(" ", sentences));
    }

    /** Returns the address of a master that routes show although the controller does not hear it. */
    private Optional<String> unheardMaster() {
        // A held group may have replicas that it does not list.
        boolean heard = replicaRoutedAsMaster().map(GroupReplica::runs).orElse(group.getHeld());
        return Optional.ofNullable(routed.get(MASTER_IN_ROUTES)).filter(address -> !heard);
    }

    private Optional<Replica> replicaRoutedAsMaster() {
        return Optional.ofNullable(routed.get(MASTER_IN_ROUTES)).flatMap(address -> GroupReplica.at(group, address));
    }

    private String aboutUnheardMaster(String address) {
        return "Routes show " + address + " as the master, but it sends no controller heartbeats. If it has"
                + " stopped, bring it back. If it runs in controller mode, check its controllerAddr. Only if the"
                + " brokers have gone back to fixed roles, run: " + cleanCommand();
    }

    private String cleanCommand() {
        return cleanCommand(group.getCluster(), group.getName());
    }

    /** Returns the command that removes a whole group, or after {@code -b} some of its replicas. */
    public static String cleanCommand(String cluster, String name) {
        return "mqadmin cleanBrokerMetadata -a <CONTROLLER_ADDRESS> -c " + ShellText.quoted(cluster) + " -bn "
                + ShellText.quoted(name);
    }

    private String howToGetAMaster() {
        List<Replica> all = group.getReplicasList();
        // The SyncStateSet is empty before the first election, which any replica may win.
        boolean anyMayWin = all.stream().noneMatch(Replica::getInSync);
        List<Replica> candidates =
                all.stream().filter(replica -> anyMayWin || replica.getInSync()).toList();
        List<Replica> running = running(candidates);
        if (!running.isEmpty()) {
            return "An election is due, because " + named(running, " and ") + " can be elected. If none comes, see"
                    + " the leader's log.";
        }
        List<String> sentences = howToBringBack(candidates);
        List<Replica> others = running(all);
        if (!others.isEmpty()) {
            sentences.add("Electing " + named(others, " or ")
                    + " from outside the SyncStateSet would lose the messages that it lacks.");
        }
        sentences.add(
                "If the SyncStateSet is lost for good, see \"When a master is replaced\" in docs/operations/failover.md.");
        return String.join(" ", sentences);
    }

    private GroupFinding noSuccessor() {
        List<String> sentences = howToBringBack(slaves());
        List<Replica> running = running(slaves());
        if (!running.isEmpty()) {
            sentences.add("Wait for " + named(running, " or ") + " to catch up with the master.");
        }
        if (sentences.isEmpty()) {
            sentences.add("Add a slave.");
        }
        howToCleanFormer(slaves()).ifPresent(sentences::add);
        return new GroupFinding(
                GroupFinding.Kind.NO_SUCCESSOR,
                group.getName() + " has no live slave in its SyncStateSet, so its master cannot be replaced.",
                String.join(" ", sentences));
    }

    /** Returns the command for the dead replicas outside the SyncStateSet that the other sentences leave out. */
    private Optional<String> howToCleanFormer(List<Replica> replicas) {
        List<Replica> awaited = awaited(replicas);
        String ids = replicas.stream()
                .filter(replica -> !GroupReplica.runs(replica) && !replica.getInSync() && !awaited.contains(replica))
                .map(replica -> Long.toString(replica.getId()))
                .collect(Collectors.joining(";"));
        return ids.isEmpty()
                ? Optional.empty()
                : Optional.of("If the older replicas are gone for good, run: " + cleanCommand() + " -b "
                        + ShellText.quoted(ids));
    }

    private List<String> howToBringBack(List<Replica> replicas) {
        Map<Boolean, List<Replica>> isRouted =
                awaited(replicas).stream().collect(Collectors.partitioningBy(this::isRouted));
        List<String> sentences = new ArrayList<>();
        if (!isRouted.get(false).isEmpty()) {
            sentences.add("Start " + named(isRouted.get(false), " and ") + ".");
        }
        for (Replica replica : isRouted.get(true)) {
            sentences.add("Routes show " + named(replica)
                    + ", but it sends no controller heartbeats. If it runs, check its controllerAddr.");
        }
        return sentences;
    }

    /**
     * Returns the replicas that are not heard and are likely to return: those in sync, those in the routes, and the
     * newest of the others. It leaves out one whose address a later replica has taken.
     */
    private List<Replica> awaited(List<Replica> replicas) {
        List<Replica> unheard = replicas.stream()
                .filter(replica -> !GroupReplica.runs(replica))
                .filter(replica -> GroupReplica.at(group, replica.getAddress()).equals(Optional.of(replica)))
                .toList();
        List<Replica> newest = unheard.stream()
                .filter(replica -> !replica.getInSync() && !isRouted(replica))
                .sorted(Comparator.comparingLong(Replica::getId).reversed())
                .limit(DEAD_NAMED_MAX)
                .toList();
        return unheard.stream()
                .filter(replica -> replica.getInSync() || isRouted(replica) || newest.contains(replica))
                .toList();
    }

    private boolean isRouted(Replica replica) {
        return routed.containsValue(replica.getAddress());
    }

    private List<Replica> slaves() {
        return group.getReplicasList().stream()
                .filter(replica -> replica.getId() != group.getMasterId())
                .toList();
    }

    private static List<Replica> running(List<Replica> replicas) {
        return replicas.stream().filter(GroupReplica::runs).toList();
    }

    private static String named(List<Replica> replicas, String conjunction) {
        return replicas.stream().map(GroupHealth::named).collect(Collectors.joining(conjunction));
    }

    private static String named(Replica replica) {
        return "replica " + replica.getId() + " at " + replica.getAddress();
    }
}
