package io.github.raftns.namesrv.handler;

import io.github.raftns.namesrv.command.ChangePermission;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.view.GroupView;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.message.ChangePermissionRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import java.util.TreeMap;

/**
 * 205 and 327: wipe and add write permission of a broker name (design D14). Answered with the number of its topics,
 * whether or not they stood so already, and 0 for an unknown name, as in stock. Called on event loops.
 */
final class PermissionHandler {
    private final AdminWrites writes;

    PermissionHandler(AdminWrites writes) {
        this.writes = writes;
    }

    void handle(RequestContext context, ChangePermissionRequest request) {
        String field = request.writable() ? "addTopicCount" : "wipeTopicCount";
        // the desk puts the leader's time in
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
