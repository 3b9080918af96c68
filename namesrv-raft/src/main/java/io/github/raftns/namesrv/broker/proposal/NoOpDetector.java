package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.DeleteKv;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.ReplaceKv;
import io.github.raftns.namesrv.state.row.ClusterSettings;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.TopicSet;

/**
 * Detects an admin command that the state machine would accept without changing a row. It mirrors the table in the
 * class comment of {@code StateMachine}, and a test compares the two. Every other command needs its log entry. So does a
 * write in a session: without its stored result, a late retry would undo what others have written since.
 */
final class NoOpDetector {
    private NoOpDetector() {}

    static boolean isNoOp(RouteView view, Command command) {
        return switch (command) {
            case PutKv put -> put.value().equals(view.configuration().value(put.item()));
            case ReplaceKv replace -> replace.replaced().isEmpty() && isNoOp(view, replace.put());
            case DeleteKv delete -> view.configuration().value(delete.item()) == null;
            case ChangePermission change -> {
                GroupView group = view.group(change.broker());
                yield group == null || !change.changes(group.row().mask());
            }
            case DeleteTopic delete ->
                delete.lostWith() == null
                        && view.brokersOf(delete.topic()).stream()
                                .map(view::group)
                                .noneMatch(group -> delete.cluster() == null || group.isOf(delete.cluster()));
            case PutTopic put ->
                put.queues().keySet().stream()
                        .allMatch(name -> has(view.group(name), put.on(name, view.topic(name, put.topic()))));
            case ChangeSettings change -> has(view.configuration().settings(), change);
            default -> false;
        };
    }

    /**
     * Returns whether the broker name has this topic already, and has a live replica. Without one, the state machine
     * would refuse the command. Tombstones need no check, because a name has none for a topic that it has.
     */
    private static boolean has(GroupView group, TopicSet topic) {
        return group != null
                && group.hasLiveReplica()
                && topic.differenceFrom(group.topics()).isEmpty();
    }

    private static boolean has(ClusterSettings settings, ChangeSettings change) {
        return change.values().entrySet().stream().allMatch(value -> {
            Boolean explicit = settings.explicit().get(value.getKey());
            return explicit != null && (change.initial() || explicit.equals(value.getValue()));
        });
    }
}
