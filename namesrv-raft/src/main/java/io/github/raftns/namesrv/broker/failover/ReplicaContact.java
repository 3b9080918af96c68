package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * Describes the last heartbeat that the nodes have had from one replica. It has a timeout, but no interval.
 *
 * @param steadyMillis for how long, up to this one, heartbeats have arrived on one connection without a break
 * @param disconnectedMillis how long ago the broker closed the connection, if it has since
 */
record ReplicaContact(
        FailoverHeartbeat heartbeat,
        long ageMillis,
        long steadyMillis,
        OptionalLong disconnectedMillis,
        HeartbeatHistory history,
        ConfirmedOffset confirmed) {
    /** Copies of one heartbeat reach the nodes within this time. */
    private static final long SAME_HEARTBEAT_MILLIS = 500;

    static ReplicaContact of(FailoverAnswer.Heard heard) {
        return new ReplicaContact(
                heard.getHeartbeat(),
                heard.getAgeMillis(),
                heard.getSteadyMillis(),
                heard.getDisconnected() ? OptionalLong.of(heard.getDisconnectedMillis()) : OptionalLong.empty(),
                new HeartbeatHistory(
                        heard.getGapMillis(),
                        heard.getLogHasGrown(),
                        heard.getIdleUnregisteredMillis(),
                        LogGrowth.of(heard)),
                ConfirmedOffset.of(heard.getConfirmed()));
    }

    FailoverAnswer.Heard toReport() {
        FailoverAnswer.Heard.Builder heard = FailoverAnswer.Heard.newBuilder()
                .setHeartbeat(heartbeat)
                .setAgeMillis(ageMillis)
                .setSteadyMillis(steadyMillis)
                .setDisconnected(isDisconnected())
                .setGapMillis(history.gapMillis())
                .setLogHasGrown(history.logHasGrown())
                .setIdleUnregisteredMillis(history.idleUnregisteredMillis())
                .setGrowth(history.growth().toReport())
                .setConfirmed(confirmed.toReport());
        disconnectedMillis.ifPresent(heard::setDisconnectedMillis);
        return heard.build();
    }

    /**
     * Combines what two nodes have heard. From the older of two heartbeats, only the confirmed offset and the growth
     * are kept.
     */
    ReplicaContact merge(ReplicaContact other) {
        if (other.ageMillis < ageMillis) {
            return other.merge(this);
        }
        if (other.ageMillis - ageMillis > SAME_HEARTBEAT_MILLIS) {
            return new ReplicaContact(
                    heartbeat,
                    ageMillis,
                    steadyMillis,
                    disconnectedMillis,
                    history.mergeOlder(other.history, other.ageMillis - ageMillis),
                    confirmed.merge(other.confirmed));
        }
        return new ReplicaContact(
                heartbeat,
                ageMillis,
                Math.max(steadyMillis, other.steadyMillis),
                LongStream.concat(disconnectedMillis.stream(), other.disconnectedMillis.stream())
                        .min(),
                history.merge(other.history),
                confirmed.merge(other.confirmed));
    }

    long gapMillis() {
        return history.gapMillis() > 0 ? history.gapMillis() : timeoutMillis();
    }

    boolean isDisconnected() {
        return disconnectedMillis.isPresent();
    }

    boolean isAlive() {
        return !isDisconnected() && ageMillis < timeoutMillis();
    }

    /**
     * Returns whether the replica is connected and was heard within a third of its timeout. A live replica is current
     * after each heartbeat, so a rule may wait for that. It may not be current between heartbeats, so false does not
     * show a failure.
     */
    boolean isCurrent() {
        return !isDisconnected() && ageMillis <= timeoutMillis() / 3;
    }

    long timeoutMillis() {
        return heartbeat.getTimeoutMillis();
    }

    BrokerAddress address() {
        return new BrokerAddress(heartbeat.getAddress());
    }
}
