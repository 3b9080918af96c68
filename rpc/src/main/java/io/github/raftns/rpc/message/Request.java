package io.github.raftns.rpc.message;

/**
 * Represents a decoded request. The interface is sealed, so a switch that misses a kind does not compile.
 *
 * <p>CONTRIBUTING.md lists the steps of adding a request.
 */
public sealed interface Request
        permits RegisterBrokerRequest,
                UnregisterBrokerRequest,
                LookupRouteRequest,
                ClusterInfoRequest,
                TopicListRequest,
                QueryDataVersionRequest,
                MemberGroupRequest,
                HeartbeatRequest,
                GetKvRequest,
                ListKvRequest,
                WriteRequest,
                SequencedRequest,
                ClusterTopicsRequest,
                SystemTopicsRequest,
                UnitTopicsRequest,
                UpdateConfigRequest,
                ReadConfigRequest,
                NativeRequest,
                InvalidRequest,
                UnsupportedRequest {
    /** Returns about how many bytes of heap the request holds while it waits, not counting up to three names. */
    default int retainedBytes() {
        return 0;
    }
}
