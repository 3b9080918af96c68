package io.github.raftns.rpc.message;

/** Dispatches a {@link Request} by its type. A new kind of request needs a method here. */
public interface RequestVisitor<R> {
    R on(RegisterBrokerRequest request);

    R on(UnregisterBrokerRequest request);

    R on(LookupRouteRequest request);

    R on(ClusterInfoRequest request);

    R on(TopicListRequest request);

    R on(QueryDataVersionRequest request);

    R on(MemberGroupRequest request);

    R on(HeartbeatRequest request);

    R on(PutKvRequest request);

    R on(GetKvRequest request);

    R on(DeleteKvRequest request);

    R on(ListKvRequest request);

    R on(ChangePermissionRequest request);

    R on(DeleteTopicRequest request);

    R on(RegisterTopicRequest request);

    R on(SequencedRequest request);

    R on(ClusterTopicsRequest request);

    R on(SystemTopicsRequest request);

    R on(UnitTopicsRequest request);

    R on(UpdateConfigRequest request);

    R on(ReadConfigRequest request);

    R on(NativeRequest request);

    R on(InvalidRequest request);

    R on(UnsupportedRequest request);
}
