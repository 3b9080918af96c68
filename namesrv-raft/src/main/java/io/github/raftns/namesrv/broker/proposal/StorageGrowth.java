package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.ReplaceKv;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RowWeight;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicSet;
import java.util.Map;

/**
 * Estimates by how many bytes a command grows the state; the result is 0 or negative if it does not. Removals and
 * changes of settings or permissions count as 0, so the quota never refuses them. The exception is deleting a topic
 * from broker names with far more replicas than usual, because the tombstone stores a data version for each replica.
 */
final class StorageGrowth {

    /** Deletions count as 0 for up to this many replicas, whose tombstone may take five times its topic's space. */
    private static final int USUAL_REPLICAS = 5;

    private final RouteView view;

    StorageGrowth(RouteView view) {
        this.view = view;
    }

    /** Sessions do not count against the quota, since the state machine limits their number. */
    long of(Command command) {
        return switch (command) {
            case SequencedWrite sequenced -> of(sequenced.write());
            case RegisterBroker register -> ofRegisterBroker(register);
            case PutTopic put -> ofPutTopic(put);
            case PutKv put -> ofPutKv(put);
            // A move ignores the quota.
            case ReplaceKv replace -> replace.replaced().isEmpty() ? ofPutKv(replace.put()) : 0;
            case DeleteTopic delete -> ofDeleteTopic(delete);
            default -> 0;
        };
    }

    private long ofRegisterBroker(RegisterBroker command) {
        Registration registration = command.registration();
        BrokerIdentity broker = registration.broker();
        long growth = view.group(broker.name()) == null
                ? RowWeight.of(new GroupRecord(broker.name(), broker.cluster(), LogIndex.NONE, null))
                : 0;
        ReplicaRecord holder = view.replica(broker.key());
        ReplicaRecord atAddress = view.replicaByAddress(broker.name(), broker.address());
        growth += RowWeight.of(record(registration, holder)) - (holder == null ? 0 : RowWeight.of(holder));
        if (atAddress != null && !atAddress.key().equals(broker.key())) {
            growth -= RowWeight.of(atAddress); // the broker only changes its id
        }
        return growth + ofTopics(broker.name(), registration.table().topics());
    }

    private long ofPutTopic(PutTopic command) {
        long growth = 0;
        for (Map.Entry<BrokerName, TopicConfig> queues : command.queues().entrySet()) {
            if (view.topic(queues.getKey(), command.topic()) == null) {
                growth += ofTopics(queues.getKey(), TopicSet.of(ReportedTopic.of(queues.getValue())));
            }
        }
        return growth;
    }

    private long ofPutKv(PutKv command) {
        KvKey item = command.item();
        KvValue known = view.configuration().value(item);
        long namespace = view.configuration().items(item.namespace()) == null ? RowWeight.of(item.namespace()) : 0;
        return namespace + RowWeight.of(item, command.value()) - (known == null ? 0 : RowWeight.of(item, known));
    }

    private long ofTopics(BrokerName broker, TopicSet reported) {
        TopicSet known = view.topicsOf(broker);
        return RowWeight.of(broker, reported.over(known)) - RowWeight.of(broker, known);
    }

    /** Builds the record that would be stored for the broker, as far as its size is concerned. */
    private static ReplicaRecord record(Registration registration, ReplicaRecord holder) {
        BrokerIdentity broker = registration.broker();
        FilterServers reported = registration.table().filterServers();
        return new ReplicaRecord(
                broker.key(),
                broker.cluster(),
                broker.address(),
                Epoch.NONE,
                registration.table().version(),
                registration.haServerAddress(),
                registration.heartbeatTimeoutMillis(),
                registration.actingMaster(),
                registration.zone(),
                reported.said() || holder == null ? reported : holder.filterServers(),
                0);
    }

    private long ofDeleteTopic(DeleteTopic command) {
        long growth = 0;
        for (BrokerName name : view.brokersOf(command.topic())) {
            GroupView group = view.group(name);
            if (command.cluster() == null || group.isOf(command.cluster())) {
                growth += RowWeight.ofJudged(Math.max(0, group.replicas().size() - USUAL_REPLICAS));
            }
        }
        return growth;
    }
}
