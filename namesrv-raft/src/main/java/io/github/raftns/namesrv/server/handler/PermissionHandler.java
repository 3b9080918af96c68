package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.ChangePermissionRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.TreeMap;

/**
 * Handles {@code WIPE_WRITE_PERM_OF_BROKER} (code 205) and {@code ADD_WRITE_PERM_OF_BROKER} (327), which set and clear
 * a replicated write mask on a broker name. As in stock RocketMQ, the reply counts the name's topics whether or not
 * their permission changed, and is 0 for an unknown name. Called on event loops.
 */
final class PermissionHandler {
    private final AdminWrites writes;

    PermissionHandler(AdminWrites writes) {
        this.writes = writes;
    }

    void handle(RequestContext context, ChangePermissionRequest request) {
        String field = request.writable() ? "addTopicCount" : "wipeTopicCount";
        // The time is 0 here; the leader fills in its own.
        writes.write(context, new ChangePermission(request.broker(), request.writable(), 0), (view, outcome) -> {
            TreeMap<String, String> fields = new TreeMap<>();
            fields.put(field, Long.toString(count(view, outcome, request.broker())));
            return Response.ok(fields, EncodedBody.EMPTY);
        });
    }

    private static long count(RouteView view, Outcome outcome, BrokerName broker) {
        if (outcome instanceof Outcome.Applied applied) {
            return applied.count();
        }
        GroupView group = view.group(broker);
        return group == null ? 0 : group.topicCount();
    }
}
