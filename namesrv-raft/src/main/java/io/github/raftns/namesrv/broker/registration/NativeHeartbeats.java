package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.liveness.LivenessLimits;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.SortedMap;

/**
 * Builds the parts of a reply that only native brokers get: the next heartbeat interval and the unknown-epoch error. A
 * native broker talks to one node at a time and its heartbeats are all that the cluster receives from it, so they are
 * more frequent than a stock broker's registrations. Stateless.
 */
final class NativeHeartbeats {
    /** Half of the time after which an unresponsive broker is fenced. */
    static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(5);

    /** The heartbeat rate of all brokers together. Above ten thousand brokers, the interval grows. */
    static final int PER_SECOND_MAX = 2_000;

    /** At least this many heartbeats fit into a broker's timeout. */
    private static final int HEARTBEATS_PER_TIMEOUT = 3;

    private NativeHeartbeats() {}

    /**
     * Adds the interval until the next heartbeat to the reply's fields.
     *
     * @param timeoutMillis the heartbeat timeout that the broker asked for, or 0 for the default
     */
    static void suggestInterval(RouteView view, long timeoutMillis, SortedMap<String, String> fields) {
        fields.put(
                ExtensionFields.HEARTBEAT_INTERVAL, Long.toString(intervalMillis(view.brokerCount(), timeoutMillis)));
    }

    static long intervalMillis(int brokers, long timeoutMillis) {
        long tolerated = timeoutMillis > 0
                ? timeoutMillis
                : LivenessLimits.DEFAULT.timeout().toMillis();
        long rateLimited = brokers * 1_000L / PER_SECOND_MAX;
        return Math.min(
                Math.max(DEFAULT_INTERVAL.toMillis(), rateLimited), Math.max(1, tolerated / HEARTBEATS_PER_TIMEOUT));
    }

    /** Returns the reply to a request for an epoch that is gone. The broker must register again with its full table. */
    static Response unknownEpoch(Epoch named) {
        return Response.error(
                ResponseCode.UNKNOWN_EPOCH, "the broker is not registered under epoch " + named + " any more");
    }
}
