package io.github.raftns.cli.topics;

import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.cli.node.InFlight;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.wire.BrokerRow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Holds what a master and its slaves say about their replication. Under fixed roles, no NameServer knows that.
 *
 * @param copiesNeeded how many replicas, with the master, must store a message for its send to succeed
 */
public record Replication(int copiesNeeded, List<Slave> slaves) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** A slave of a busy master is always a little behind, so it gets this many polls to fetch what the master had. */
    private static final int POLLS_MAX = 6;

    /** @param problem why it is not known to be in sync, if it is not */
    public record Slave(BrokerRow row, boolean answers, Optional<String> problem) {}

    /** @throws TopicsFailure if the master cannot be asked, or is no master */
    public static Replication read(
            BrokerConnector connector, BrokerRow master, List<BrokerRow> slaves, Consumer<Duration> pause) {
        Broker broker = connect(connector, master);
        return new Replication(copiesNeeded(broker.requireMaster()), InFlight.all(slaves, slave -> {
            try {
                return new Slave(slave, true, findLag(broker, connect(connector, slave), pause));
            } catch (TopicsFailure failed) {
                return new Slave(slave, false, Optional.of(failed.getMessage()));
            }
        }));
    }

    private static Broker connect(BrokerConnector connector, BrokerRow row) {
        return new Broker(connector, new BrokerName(row.getName()), new BrokerAddress(row.getAddress()));
    }

    private static Optional<String> findLag(Broker master, Broker slave, Consumer<Duration> pause) {
        if (!slave.settings().get("brokerName").equals(Optional.of(master.name.value()))) {
            throw new TopicsFailure("the broker at " + slave.address + " is not a slave of " + master.name);
        }
        long wanted = endOfLog(master);
        long stored = endOfLog(slave);
        for (int polls = 1; stored < wanted && polls < POLLS_MAX; polls++) {
            pause.accept(POLL_INTERVAL);
            stored = endOfLog(slave);
        }
        if (stored < wanted) {
            return Optional.of("the slave at " + slave.address + " is " + (wanted - stored) + " bytes behind");
        }
        return stored > endOfLog(master)
                ? Optional.of("the slave at " + slave.address + " has a longer commit log than its master")
                : Optional.empty();
    }

    private static long endOfLog(Broker broker) {
        return number(broker.store().statistics().get("commitLogMaxOffset"))
                .orElseThrow(() -> new TopicsFailure(broker + " does not tell the end of its commit log"));
    }

    /** Follows the rules by which a master of RocketMQ 4 or 5 waits for its slaves. */
    static int copiesNeeded(BrokerSettings master) {
        if (master.isOn("enableDLegerCommitLog")) {
            return master.get("dLegerPeers").orElse("").replaceFirst(";$", "").split(";", -1).length / 2 + 1;
        }
        boolean isSynchronous = master.get("brokerRole").equals(Optional.of("SYNC_MASTER"));
        if (!master.isVersion5()) {
            return isSynchronous ? 2 : 1;
        }
        int wanted = count(master, "inSyncReplicas");
        int least = count(master, "minInSyncReplicas");
        if (master.isOn("enableControllerMode")) {
            return master.isOn("allAckInSyncStateSet") ? least : Math.max(wanted, least);
        }
        if (!isSynchronous) {
            return 1;
        }
        return master.isOn("enableSlaveActingMaster") && master.isOn("enableAutoInSyncReplicas") ? least : wanted;
    }

    private static int count(BrokerSettings settings, String key) {
        return Math.clamp(settings.get(key).flatMap(Replication::number).orElse(1L), 1, Integer.MAX_VALUE);
    }

    private static Optional<Long> number(String text) {
        return Optional.ofNullable(text)
                .filter(digits -> digits.matches("\\d{1,18}"))
                .map(Long::valueOf);
    }
}
