package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The difference in its simplest form: the topics whose row or tombstone would change, computed from the rows themselves. */
final class ReferenceDiffer implements RegistrationDiffer {
    @Override
    public Optional<RegisterBroker> difference(
            List<RouteChange> rows, Registration registration, long leaderTimeMillis) {
        BrokerIdentity broker = registration.broker();
        NameRows state = new NameRows(broker.name(), rows);
        ReplicaRecord holder = state.replicas.get(broker.id());

        List<ReportedTopic> topics = new ArrayList<>();
        if (publishes(state, registration)) {
            for (ReportedTopic topic : registration.table().topics()) {
                Tombstone tombstone = state.tombstones.get(topic.name());
                boolean differs = tombstone == null
                        ? !says(state.topics.get(topic.name()), topic)
                        : !tombstone.covers(broker.id(), registration.table().version());
                if (differs) {
                    topics.add(topic);
                }
            }
        }
        if (topics.isEmpty() && says(holder, registration)) {
            return Optional.empty();
        }
        Base base = new Base(
                holder == null ? Epoch.NONE : holder.epoch(),
                state.group == null ? LogIndex.NONE : state.group.revision());
        TopicTable table = new TopicTable(
                registration.table().version(), topics, registration.table().filterServers());
        return Optional.of(new RegisterBroker(registration.withTable(table), base, true, leaderTimeMillis));
    }

    private static boolean publishes(NameRows state, Registration registration) {
        BrokerIdentity broker = registration.broker();
        return broker.id().isMaster()
                || (registration.actingMaster() != ActingMaster.UNSAID
                        && state.replicas.values().stream()
                                .filter(replica -> !replica.isFenced()
                                        || (replica.key().id().isMaster()
                                                && replica.isFencedForSilence()
                                                && registration.actingMaster() != ActingMaster.ENABLED))
                                .filter(replica -> !replica.address().equals(broker.address()))
                                .allMatch(replica -> replica.key().id().compareTo(broker.id()) >= 0));
    }

    /** Whether the row already says all that is said of the topic. */
    private static boolean says(ReportedTopic row, ReportedTopic topic) {
        return row != null
                && row.config().equals(topic.config())
                && (topic.mapping() == null || topic.mapping().equals(row.mapping()));
    }

    /** Whether the record already says all of it; then no other replica is at the address either. */
    private static boolean says(ReplicaRecord holder, Registration registration) {
        TopicTable table = registration.table();
        return holder != null
                && !holder.isFenced()
                && holder.address().equals(registration.broker().address())
                && holder.cluster().equals(registration.broker().cluster())
                && holder.dataVersion().equals(table.version())
                && java.util.Objects.equals(holder.haServerAddress(), registration.haServerAddress())
                && holder.heartbeatTimeoutMillis() == registration.heartbeatTimeoutMillis()
                && holder.actingMaster() == registration.actingMaster()
                && java.util.Objects.equals(holder.zone(), registration.zone())
                && (!table.filterServers().said() || holder.filterServers().equals(table.filterServers()));
    }

    /** The rows of one broker name. */
    private static final class NameRows {
        private final BrokerName name;
        private final Map<BrokerId, ReplicaRecord> replicas = new TreeMap<>();
        private final Map<TopicName, ReportedTopic> topics = new TreeMap<>();
        private final Map<TopicName, Tombstone> tombstones = new TreeMap<>();
        private GroupRecord group;

        NameRows(BrokerName name, List<RouteChange> rows) {
            this.name = name;
            for (RouteChange row : rows) {
                switch (row) {
                    case RouteChange.GroupPut(GroupRecord put) when put.name().equals(name) -> group = put;
                    case RouteChange.ReplicaPut(ReplicaRecord put)
                    when put.key().name().equals(name) -> replicas.put(put.key().id(), put);
                    case RouteChange.TopicsReplaced put
                    when put.broker().equals(name) ->
                        put.packed().stream().forEach(topic -> topics.put(topic.name(), topic));
                    case RouteChange.TombstonePut(Tombstone put)
                    when put.broker().equals(name) -> tombstones.put(put.topic(), put);
                    case RouteChange.GroupRemoved _,
                            RouteChange.ReplicaRemoved _,
                            RouteChange.TombstoneRemoved _,
                            RouteChange.KvRemoved _ -> throw new AssertionError("a state has no " + row);
                    default -> {}
                }
            }
        }
    }
}
