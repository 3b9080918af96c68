package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.CloseSession;
import io.github.raftns.namesrv.state.command.CommandHandler;
import io.github.raftns.namesrv.state.command.DeleteKv;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.command.EvictSession;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.MarkState;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.command.PurgeRows;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.ReplaceKv;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import java.util.Objects;

/** Dispatches each command to the class that applies it. Made by {@link Batch} for one entry. */
final class CommandApplier implements CommandHandler<Outcome> {
    private final Entry entry;

    CommandApplier(Entry entry) {
        this.entry = Objects.requireNonNull(entry, "entry");
    }

    @Override
    public Outcome on(RegisterBroker command) {
        return BrokerRegistry.register(entry, command);
    }

    @Override
    public Outcome on(UnregisterBroker command) {
        return BrokerRegistry.unregister(entry, command);
    }

    @Override
    public Outcome on(ExpireBroker command) {
        return BrokerRegistry.expire(entry, command);
    }

    @Override
    public Outcome on(FenceBroker command) {
        return Fences.set(entry, command);
    }

    @Override
    public Outcome on(UnfenceBroker command) {
        return Fences.lift(entry, command);
    }

    @Override
    public Outcome on(DeleteTopic command) {
        return TopicDeletion.delete(entry, command);
    }

    @Override
    public Outcome on(ChangePermission command) {
        return PermissionMasks.change(entry, command);
    }

    @Override
    public Outcome on(MarkState command) {
        return entry.applied(0);
    }

    @Override
    public Outcome on(ChangeMembership command) {
        return MembershipRows.change(entry, command);
    }

    @Override
    public Outcome on(PutKv command) {
        return KvRows.put(entry, command);
    }

    @Override
    public Outcome on(DeleteKv command) {
        return KvRows.delete(entry, command);
    }

    @Override
    public Outcome on(ReplaceKv command) {
        return KvRows.replace(entry, command);
    }

    @Override
    public Outcome on(PutTopic command) {
        return TopicPlacement.put(entry, command);
    }

    @Override
    public Outcome on(DropTopics command) {
        return TopicPlacement.drop(entry, command);
    }

    @Override
    public Outcome on(ChangeSettings command) {
        return SettingRows.change(entry, command);
    }

    @Override
    public Outcome on(OpenSession command) {
        return SessionRows.open(entry);
    }

    @Override
    public Outcome on(CloseSession command) {
        return SessionRows.close(entry, command);
    }

    @Override
    public Outcome on(EvictSession command) {
        return SessionRows.evict(entry, command);
    }

    @Override
    public Outcome on(SequencedWrite command) {
        return SessionRows.write(entry, command, this);
    }

    @Override
    public Outcome on(ChangeFailoverGroup command) {
        return FailoverRows.change(entry, command);
    }

    @Override
    public Outcome on(PurgeRows command) {
        return switch (command.kind()) {
            case TOMBSTONES -> BrokerRegistry.purge(entry, command);
            case FAILOVER_GROUP -> FailoverRows.purge(entry, command);
        };
    }
}
