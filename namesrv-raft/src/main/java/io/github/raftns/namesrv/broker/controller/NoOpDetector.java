package io.github.raftns.namesrv.broker.controller;

import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.CloseSession;
import io.github.raftns.namesrv.state.command.ClusterSettings;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CommandHandler;
import io.github.raftns.namesrv.state.command.DeleteKv;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.command.EvictSession;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.MarkState;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;

/**
 * Detects an admin command that the state machine would accept without changing a row. It mirrors the table in the
 * class comment of {@code StateMachine}, and a test compares the two. Expiries, fences, unregisters and registrations
 * are checked elsewhere, and a {@code MarkState} always needs its log entry.
 */
final class NoOpDetector implements CommandHandler<Boolean> {
    private final RouteView view;

    private NoOpDetector(RouteView view) {
        this.view = view;
    }

    static boolean isNoOp(RouteView view, Command command) {
        return command.accept(new NoOpDetector(view));
    }

    @Override
    public Boolean on(PutKv command) {
        return command.value().equals(view.configuration().value(command.item()));
    }

    @Override
    public Boolean on(DeleteKv command) {
        return view.configuration().value(command.item()) == null;
    }

    @Override
    public Boolean on(ChangePermission command) {
        GroupView group = view.group(command.broker());
        return group == null || !command.changes(group.row().mask());
    }

    @Override
    public Boolean on(DeleteTopic command) {
        return view.brokersOf(command.topic()).stream()
                .map(view::group)
                .noneMatch(group -> command.cluster() == null || group.isOf(command.cluster()));
    }

    @Override
    public Boolean on(PutTopic command) {
        return command.queues().entrySet().stream()
                .allMatch(queues -> has(queues.getKey(), command.topic(), queues.getValue()));
    }

    /**
     * A broker name without live members refuses the topic even if it has it. A name that has the topic has no
     * tombstone for it.
     */
    private boolean has(BrokerName name, TopicName topic, TopicConfig queues) {
        ReportedTopic found = view.topic(name, topic);
        return found != null
                && view.group(name).hasLiveMember()
                && found.config().equals(queues);
    }

    @Override
    public Boolean on(ChangeSettings command) {
        ClusterSettings settings = view.configuration().settings();
        return command.values().entrySet().stream().allMatch(value -> {
            Boolean explicit = settings.explicit().get(value.getKey());
            return explicit != null && (command.initial() || explicit.equals(value.getValue()));
        });
    }

    @Override
    public Boolean on(RegisterBroker command) {
        return false;
    }

    @Override
    public Boolean on(UnregisterBroker command) {
        return false;
    }

    @Override
    public Boolean on(ExpireBroker command) {
        return false;
    }

    @Override
    public Boolean on(FenceBroker command) {
        return false;
    }

    @Override
    public Boolean on(UnfenceBroker command) {
        return false;
    }

    @Override
    public Boolean on(DropTopics command) {
        return false;
    }

    @Override
    public Boolean on(MarkState command) {
        return false;
    }

    @Override
    public Boolean on(ChangeMembership command) {
        return false;
    }

    /**
     * The session must store the result even of a no-op: a late retry would otherwise undo what others have written
     * since.
     */
    @Override
    public Boolean on(SequencedWrite command) {
        return false;
    }

    @Override
    public Boolean on(OpenSession command) {
        return false;
    }

    /** {@link FinalOutcomes} handles this case. */
    @Override
    public Boolean on(CloseSession command) {
        return false;
    }

    @Override
    public Boolean on(EvictSession command) {
        return false;
    }
}
