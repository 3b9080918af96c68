package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.broker.address.AddressVerifier;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.rpc.codec.BodyDialect;
import io.github.raftns.rpc.codec.MemberGroupBody;
import io.github.raftns.rpc.codec.RouteBody;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.MemberGroupRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Tells a broker the replicas of its group: by {@code GET_BROKER_MEMBER_GROUP} (code 901), or by default as the route
 * of a topic that is named after the group. A broker with {@code enableSlaveActingMaster} copies from the master that
 * it finds there, and a master invites the others to copy from it. So the {@link AddressVerifier} decides what is shown.
 */
final class MemberGroupHandler {
    private final AddressVerifier addresses;

    MemberGroupHandler(AddressVerifier addresses) {
        this.addresses = addresses;
    }

    void handle(RequestContext context, MemberGroupRequest request) {
        context.replyLater(shown(context, request.name(), context.view().memberGroup(request.name()))
                .thenApply(
                        replicas -> Response.ok(MemberGroupBody.encode(request.cluster(), request.name(), replicas))));
    }

    /** Answers the lookup of a group's topic that has a route. */
    void handle(RequestContext context, LookupRouteRequest request) {
        TopicRoute route = context.view().describeRoute(request.topic(), request.zone());
        CompletionStage<List<RouteGroup>> groups = CompletableFuture.completedStage(List.of());
        for (RouteGroup group : route.groups()) {
            groups = groups.thenCombine(
                    shown(context, group.name(), group.addresses()),
                    (earlier, replicas) -> Stream.concat(
                                    earlier.stream(),
                                    Stream.of(new RouteGroup(
                                            group.name(),
                                            group.cluster(),
                                            replicas,
                                            group.actingMaster(),
                                            group.zone())))
                            .toList());
        }
        context.replyLater(groups.thenApply(shown -> Response.ok(RouteBody.encode(
                new TopicRoute(
                        shown, route.queues(), route.filterServers(), route.mappings(), route.orderConfiguration()),
                BodyDialect.of(request.standardJson())))));
    }

    private CompletionStage<SortedMap<BrokerId, BrokerAddress>> shown(
            RequestContext context, BrokerName name, SortedMap<BrokerId, BrokerAddress> replicas) {
        return addresses.memberGroup(
                context.view(), name, replicas, context.peer().connectionId());
    }
}
