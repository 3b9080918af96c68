package io.github.raftns.namesrv.server.handler;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.inspect.OrderConfiguration;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.wire.DrainReply;
import io.github.raftns.rpc.wire.DrainRequest;
import java.util.List;
import java.util.stream.Stream;

/**
 * Handles {@code DRAIN_BROKER}, which sets a write mask that lasts over restarts of the broker, or removes any mask.
 * Called on event loops.
 */
final class DrainHandler {
    private static final int NEAR_NAMES_MAX = 5;

    private final AdminWrites writes;

    DrainHandler(AdminWrites writes) {
        this.writes = writes;
    }

    void handle(RequestContext context, NativeRequest request) throws InvalidProtocolBufferException {
        DrainRequest asked = DrainRequest.parseFrom(request.body().buffer());
        BrokerName name = NativeFields.read(asked.getBroker(), BrokerName::new);
        // The time is 0 here; the leader fills in its own.
        writes.submit(
                context,
                new ChangePermission(name, !asked.getDrain(), 0, asked.getDrain()),
                (view, outcome) -> Response.ok(
                        EncodedBody.owning(reply(view, outcome, name).toByteArray())));
    }

    private static DrainReply reply(RouteView view, Outcome outcome, BrokerName name) {
        GroupView group = view.group(name);
        boolean changed = outcome instanceof Outcome.Applied; // the leader proposes no write that changes nothing
        if (group == null && !changed) {
            Stream<String> names =
                    view.groups().stream().map(other -> other.name().value());
            return DrainReply.newBuilder()
                    .addAllNearNames(NearNames.of(name.value(), names, NEAR_NAMES_MAX))
                    .build();
        }
        return DrainReply.newBuilder()
                .setKnown(true)
                .setChanged(changed)
                .addAllOrderTopics(
                        group != null && group.isMasked() ? OrderConfiguration.topicsSentTo(name, view) : List.of())
                .setTopics(group == null ? 0 : group.topicCount())
                .build();
    }
}
