package io.github.raftns.namesrv.simulation.failover;

import java.util.Random;

/**
 * Holds the settings of the modelled brokers that change what a controller sees of them.
 *
 * @param skipsPreOnline it sends heartbeats and registers as id 0 before it has a role
 * @param actsAsMaster a slave also finds its master in its member group, each second
 * @param takesNotices false with access control, or if the controller sends none
 */
public record BrokerSettings(
        int replicas,
        Acknowledgement acknowledgement,
        int heartbeatSeconds,
        int timeoutSeconds,
        StateVersion stateVersion,
        boolean skipsPreOnline,
        boolean actsAsMaster,
        boolean takesNotices) {

    /** Says what a broker registers as its state version. */
    enum StateVersion {
        EPOCH,
        /** With the RocksDB store. */
        ZERO_AFTER_A_TOPIC_CHANGE,
        /** With split registration. */
        ZERO
    }

    public static BrokerSettings defaults(int replicas) {
        return new BrokerSettings(replicas, Acknowledgement.ALL_IN_SYNC, 1, 10, StateVersion.EPOCH, false, false, true);
    }

    static BrokerSettings any(Random random) {
        int replicas = 2 + random.nextInt(2);
        int[][] times = {{1, 10}, {1, 10}, {4, 10}, {8, 10}, {1, 3}, {5, 20}};
        int[] chosen = times[random.nextInt(times.length)];
        return new BrokerSettings(
                replicas,
                replicas == 3 && random.nextBoolean() ? Acknowledgement.TWO_OF_THREE : Acknowledgement.ALL_IN_SYNC,
                chosen[0],
                chosen[1],
                StateVersion.values()[random.nextInt(StateVersion.values().length)],
                random.nextInt(4) == 0,
                random.nextInt(4) == 0,
                random.nextInt(3) != 0);
    }

    boolean twoOfThreeAcknowledge() {
        return acknowledgement == Acknowledgement.TWO_OF_THREE;
    }

    BrokerSettings withHeartbeatSeconds(int seconds) {
        return new BrokerSettings(
                replicas,
                acknowledgement,
                seconds,
                timeoutSeconds,
                stateVersion,
                skipsPreOnline,
                actsAsMaster,
                takesNotices);
    }

    BrokerSettings with(StateVersion other) {
        return new BrokerSettings(
                replicas,
                acknowledgement,
                heartbeatSeconds,
                timeoutSeconds,
                other,
                skipsPreOnline,
                actsAsMaster,
                takesNotices);
    }

    public BrokerSettings with(Acknowledgement other) {
        return new BrokerSettings(
                replicas,
                other,
                heartbeatSeconds,
                timeoutSeconds,
                stateVersion,
                skipsPreOnline,
                actsAsMaster,
                takesNotices);
    }

    BrokerSettings skippingPreOnline() {
        return new BrokerSettings(
                replicas,
                acknowledgement,
                heartbeatSeconds,
                timeoutSeconds,
                stateVersion,
                true,
                actsAsMaster,
                takesNotices);
    }

    BrokerSettings actingAsMaster() {
        return new BrokerSettings(
                replicas,
                acknowledgement,
                heartbeatSeconds,
                timeoutSeconds,
                stateVersion,
                skipsPreOnline,
                true,
                takesNotices);
    }
}
