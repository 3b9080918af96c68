package io.github.raftns.rpc.message;

/**
 * Represents a decoded request. The interface is sealed, so a {@link RequestVisitor} that misses a kind does not
 * compile.
 *
 * <p>To add a request:
 *
 * <ol>
 *   <li>Add its code to {@link RequestCode}.
 *   <li>Write a record that implements this interface and add it to the {@code permits} list. A write that may join a
 *       session implements {@link WriteRequest} instead, and goes into its list.
 *   <li>Add a method for it to {@link RequestVisitor}.
 *   <li>Add a case to the switch in {@code rpc.codec.RequestDecoder}.
 *   <li>Handle it in {@code namesrv.server.handler.RequestRouter}; the compiler names every other visitor.
 * </ol>
 *
 * <p>A native request with a protobuf body needs no record and no visitor method: the decoder's case makes it a
 * {@link NativeRequest}, which the router dispatches by its code.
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
    /** Calls the visitor's method for this kind of request. */
    <R> R accept(RequestVisitor<R> visitor);

    /** Returns about how many bytes of heap the request holds while it waits, not counting up to three names. */
    default int retainedBytes() {
        return 0;
    }
}
