package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.liveness.LivenessLimits;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.message.Marker;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.SortedMap;

/**
 * What a native broker is told beside stock's answers. It speaks with one node at a time, so its beats are all that the
 * cluster hears of it: they come more often than stock's registrations. Stateless, any thread.
 */
final class NativeHeartbeats {
    /** Half of the silence after which a broker that answers nobody is hidden. */
    static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(5);

    /** All brokers together; with more than ten thousand of them each beats less often. */
    static final int PER_SECOND_MAX = 2_000;

    /** Of the silence that a broker asks to be tolerated. */
    private static final int HEARTBEATS_PER_TIMEOUT = 3;

    private NativeHeartbeats() {}

    /**
     * Suggests the next beat.
     *
     * @param timeoutMillis how long the broker asks its silence to be tolerated; 0 when it did not say
     */
    static void suggestInterval(RouteView view, long timeoutMillis, SortedMap<String, String> fields) {
        fields.put(Marker.BEAT, Long.toString(intervalMillis(view.brokerCount(), timeoutMillis)));
    }

    static long intervalMillis(int brokers, long timeoutMillis) {
        long tolerated = timeoutMillis > 0
                ? timeoutMillis
                : LivenessLimits.DEFAULT.timeout().toMillis();
        long rateLimited = brokers * 1_000L / PER_SECOND_MAX;
        return Math.min(
                Math.max(DEFAULT_INTERVAL.toMillis(), rateLimited), Math.max(1, tolerated / HEARTBEATS_PER_TIMEOUT));
    }

    /** To one that speaks for a registration that has gone: it must register anew, in full. */
    static Response unknownEpoch(Epoch named) {
        return Response.error(
                ResponseCode.UNKNOWN_EPOCH, "the broker is not registered under epoch " + named + " any more");
    }
}
