package io.github.raftns.cli.command.restart;

import io.github.raftns.cli.command.restart.Reason.Cause;
import io.github.raftns.cli.command.restart.Reason.Step;
import io.github.raftns.cli.topics.Phrases;
import io.github.raftns.cli.topics.Replication;
import io.github.raftns.cli.topics.TopicsFailure;
import io.github.raftns.rpc.inspect.GroupFinding;
import io.github.raftns.rpc.inspect.GroupHealth;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Finds what becomes of one broker name while its master or slaves on a host are down. */
final class ReplicaCheck {
    private final String name;
    private final Host host;
    private final Commands commands;
    private final List<BrokerRow> rows;
    private final Optional<GroupHealth> failover;
    private final boolean drained;
    private final List<TopicName> beyondDrain;

    /**
     * @param closes the name takes sends, and would take none during the restart
     * @param notes what the operator should know if the host may restart
     */
    record Result(String name, boolean closes, List<Reason> reasons, List<String> notes) {}

    /** @param beyondDrain the topics that a drain of the name does not close */
    ReplicaCheck(String name, RegisteredBrokers table, Host host, Commands commands, List<TopicName> beyondDrain) {
        this.beyondDrain = beyondDrain;
        this.name = name;
        this.host = host;
        this.commands = commands;
        rows = table.getBrokersList().stream()
                .filter(row -> row.getName().equals(name))
                .toList();
        failover = GroupHealth.of(table.getGroupsList(), table).stream()
                .filter(health -> health.group().getName().equals(name))
                .findFirst();
        drained = table.getMasksList().stream()
                .anyMatch(mask -> mask.getDrained() && mask.getBrokerName().equals(name));
    }

    /** @param brokers asks a master and its slaves */
    Result run(BiFunction<BrokerRow, List<BrokerRow>, Replication> brokers) {
        Optional<BrokerRow> master = rows.stream()
                .filter(row -> row.getId() == 0
                        && failover.filter(GroupHealth::lacksMaster).isEmpty())
                .findFirst();
        if (master.isEmpty()) {
            return refused(Reason.ofBroker(
                    Cause.NO_MASTER,
                    name,
                    name + " has no master, so its replica on this host may be the last with its messages.",
                    showBrokers(failoverAdvice().orElse("Start its master."))));
        }
        if (master.get().getFenced()) {
            return refused(notAsked(
                    "the nodes have fenced its master at " + master.get().getAddress()));
        }
        try {
            return judge(
                    master.get(),
                    brokers.apply(
                            master.get(),
                            rows.stream().filter(row -> row.getId() != 0).toList()));
        } catch (TopicsFailure failed) {
            return refused(notAsked(failed.getMessage()));
        }
    }

    private Result refused(Reason reason) {
        return new Result(name, false, List.of(reason), List.of());
    }

    private Reason notAsked(String why) {
        return Reason.ofBroker(
                Cause.NOT_ASKED,
                name,
                "The state of " + name + " is unknown, because " + why + ".",
                showBrokers("Make that broker answer. If it is dead, wait until the nodes have removed it."));
    }

    private Step showBrokers(String advice) {
        return new Step(advice, commands.ns("brokers", name));
    }

    private Optional<String> failoverAdvice() {
        return failover.flatMap(GroupHealth::finding).map(GroupFinding::advice);
    }

    private Result judge(BrokerRow master, Replication replication) {
        List<Reason> reasons = new ArrayList<>();
        List<String> outOfSync = new ArrayList<>();
        int slavesLeft = 0;
        for (Replication.Slave slave : replication.slaves()) {
            if (!host.has(slave.row().getAddress())) {
                Optional<String> problem = slave.problem().or(() -> outsideSyncStateSet(slave.row()));
                problem.ifPresent(outOfSync::add);
                slavesLeft += problem.isEmpty() ? 1 : 0;
            } else if (!slave.answers()) {
                reasons.add(notAsked(slave.problem().orElseThrow()));
            }
        }
        if (drained && beyondDrain.isEmpty()) {
            String note = name + " is drained, so it takes no sends, and its consumers may have to wait. To end the"
                    + " drain afterwards, run: " + commands.ns("undrain", name);
            return new Result(name, false, reasons, List.of(note));
        }
        String why = outOfSync.isEmpty() ? "." : ": " + String.join("; ", outOfSync) + ".";
        boolean masterStops = host.has(master.getAddress());
        if (masterStops && slavesLeft == 0) {
            reasons.add(lacksReplicas(
                    Cause.NO_SLAVE,
                    "The master of " + name + " has no slave in sync on another host, so nobody could read its"
                            + " messages" + why));
            return new Result(name, true, reasons, List.of());
        }
        if (masterStops && failover.filter(health -> !health.group().getHeld()).isEmpty()) {
            String note = name + " takes no sends until its master is back, since the nodes elect no other. To move its"
                    + " producers away first, run: " + commands.drain(name);
            return new Result(name, true, reasons, List.of(note));
        }
        int copiesLeft = slavesLeft + (masterStops ? 0 : 1);
        if (copiesLeft < replication.copiesNeeded()) {
            reasons.add(lacksReplicas(
                    Cause.TOO_FEW_REPLICAS,
                    "A send to " + name + " needs " + Phrases.count(replication.copiesNeeded(), "replica")
                            + " in sync, and " + copiesLeft + " would be left" + why));
            return new Result(name, true, reasons, List.of());
        }
        return new Result(
                name,
                false,
                reasons,
                masterStops ? List.of("The nodes will elect a slave of " + name + ".") : List.of());
    }

    private Optional<String> outsideSyncStateSet(BrokerRow slave) {
        return failover.filter(health -> health.group().getReplicasList().stream()
                        .noneMatch(replica -> replica.getAddress().equals(slave.getAddress())
                                && replica.getInSync()
                                && replica.getAlive()))
                .map(_ -> "the slave at " + slave.getAddress() + " is not a live member of the SyncStateSet");
    }

    private Reason lacksReplicas(Cause cause, String detail) {
        return Reason.ofBroker(
                cause,
                name,
                detail,
                showBrokers(failoverAdvice().orElse("Start a slave on another host, or let one catch up.")),
                drainStep(
                        name,
                        beyondDrain,
                        commands,
                        "Or drain it, so that producers leave it and consumers read what it has."));
    }

    /** Advises a drain only where that ends all sends. */
    static Step drainStep(String name, List<TopicName> beyondDrain, Commands commands, String advice) {
        return beyondDrain.isEmpty()
                ? new Step(advice, commands.drain(name))
                : new Step("A drain alone does not help, because producers would still send to "
                        + Phrases.some(beyondDrain) + ". First take " + name
                        + " out of their order configuration or static mapping.");
    }
}
