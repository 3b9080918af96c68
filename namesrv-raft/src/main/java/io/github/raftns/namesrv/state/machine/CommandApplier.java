package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.CloseSession;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.DeleteKv;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.command.EvictSession;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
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

/** Dispatches each command to the class that applies it. */
final class CommandApplier {
    private CommandApplier() {}

    static Outcome apply(Entry entry, Command logged) {
        return switch (logged) {
            case RegisterBroker command -> BrokerRegistry.register(entry, command);
            case UnregisterBroker command -> BrokerRegistry.unregister(entry, command);
            case ExpireBroker command -> BrokerRegistry.expire(entry, command);
            case FenceBroker command -> Fences.set(entry, command);
            case UnfenceBroker command -> Fences.lift(entry, command);
            case DeleteTopic command -> TopicDeletion.delete(entry, command);
            case ChangePermission command -> PermissionMasks.change(entry, command);
            case CompareState _ -> entry.applied(0);
            case ChangeMembership command -> MembershipRows.change(entry, command);
            case PutKv command -> KvRows.put(entry, command);
            case DeleteKv command -> KvRows.delete(entry, command);
            case ReplaceKv command -> KvRows.replace(entry, command);
            case PutTopic command -> TopicPlacement.put(entry, command);
            case DropTopics command -> TopicPlacement.drop(entry, command);
            case ChangeSettings command -> SettingRows.change(entry, command);
            case OpenSession _ -> SessionRows.open(entry);
            case CloseSession command -> SessionRows.close(entry, command);
            case EvictSession command -> SessionRows.evict(entry, command);
            case SequencedWrite command -> SessionRows.write(entry, command);
            case ChangeFailoverGroup command -> FailoverRows.change(entry, command);
            case PurgeRows command ->
                switch (command.kind()) {
                    case TOMBSTONES -> BrokerRegistry.purge(entry, command);
                    case FAILOVER_GROUP -> FailoverRows.purge(entry, command);
                };
        };
    }
}
