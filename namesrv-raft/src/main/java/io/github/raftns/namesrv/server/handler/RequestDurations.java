package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.RequestKind;
import io.github.raftns.namesrv.request.RequestContextFactory.RequestTimer;
import io.github.raftns.rpc.message.RequestCode;

/** Sorts the durations of requests into one histogram for each {@link RequestKind}. Thread-safe. */
final class RequestDurations implements RequestTimer {
    /** A lookup costs a few microseconds, so two reads of the clock for each one would lower the throughput. */
    private static final int LOOKUP_SAMPLING_INTERVAL = 32;

    private final NodeMetrics metrics;

    RequestDurations(NodeMetrics metrics) {
        this.metrics = metrics;
    }

    @Override
    public int samplingInterval(int code) {
        return code == RequestCode.LOOKUP_ROUTE ? LOOKUP_SAMPLING_INTERVAL : 1;
    }

    @Override
    public void record(int code, long nanos, int requests) {
        metrics.requestDurations(kindOf(code)).record(nanos, requests);
    }

    private static RequestKind kindOf(int code) {
        return switch (code) {
            case RequestCode.LOOKUP_ROUTE -> RequestKind.LOOKUP;
            case RequestCode.LOOKUP_TOPICS -> RequestKind.LOOKUP_BATCH;
            case RequestCode.REGISTER_BROKER -> RequestKind.REGISTER;
            case RequestCode.UNREGISTER_BROKER -> RequestKind.UNREGISTER;
            case RequestCode.HEARTBEAT, RequestCode.QUERY_DATA_VERSION -> RequestKind.HEARTBEAT;
            case RequestCode.CLUSTER_INFO,
                    RequestCode.MEMBER_GROUP,
                    RequestCode.ALL_TOPICS,
                    RequestCode.CLUSTER_TOPICS,
                    RequestCode.SYSTEM_TOPICS,
                    RequestCode.UNIT_TOPICS,
                    RequestCode.UNIT_SUBSCRIBED_TOPICS,
                    RequestCode.UNIT_SUBSCRIBED_NOT_UNIT_TOPICS -> RequestKind.LISTING;
            case RequestCode.GET_KV, RequestCode.LIST_KV, RequestCode.KV_NAMESPACES -> RequestKind.KV_READ;
            case RequestCode.PUT_KV,
                    RequestCode.DELETE_KV,
                    RequestCode.REGISTER_TOPIC,
                    RequestCode.DELETE_TOPIC,
                    RequestCode.WIPE_WRITE_PERMISSION,
                    RequestCode.ADD_WRITE_PERMISSION,
                    RequestCode.DRAIN_BROKER,
                    RequestCode.REPLACE_OUTER_ADDRESS,
                    RequestCode.UPDATE_CONFIG -> RequestKind.ADMIN_WRITE;
            default -> RequestKind.OTHER;
        };
    }
}
