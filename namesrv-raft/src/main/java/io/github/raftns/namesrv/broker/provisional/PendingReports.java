package io.github.raftns.namesrv.broker.provisional;

import io.github.raftns.namesrv.broker.proposal.RegistrationDifference;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.TopicTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps what brokers have reported to this node without a leader, until the committed state has it or something newer.
 * It compares states, because a registration that is sent to a leader may fail, or hold only a part of a table.
 *
 * <p>Confined to the thread that owns the copy.
 *
 * <p>If the cluster has removed a broker that this node acknowledged without a leader, all of that broker's routes
 * count as a report. Some reports are never committed, such as that of a refused broker or of a topic that was deleted
 * first. They are dropped after 65 s with a leader, or when their broker leaves or has been silent for that long.
 */
final class PendingReports {
    private final Map<BrokerSender, Registration> reports = new LinkedHashMap<>(); // the latest last

    /** Merges a report with its broker's earlier ones, and drops those of another broker with the same name and id. */
    void add(Registration report) {
        BrokerIdentity broker = report.broker();
        Registration earlier = reports.remove(BrokerSender.of(broker));
        removeIf(other -> other.broker().key().equals(broker.key()));
        TopicSet topics = report.table().topics();
        reports.put(
                BrokerSender.of(broker),
                earlier == null
                        ? report
                        : withTopics(report, topics.over(earlier.table().topics())));
    }

    /** Adds a broker's registration and topics from a view, as if the broker had reported its whole table. */
    void addRouteOf(ReplicaRecord registered, RouteView view) {
        add(withTopics(
                attributesOf(registered), view.topicsOf(registered.key().name()).withoutPinned()));
    }

    boolean isEmpty() {
        return reports.isEmpty();
    }

    boolean has(BrokerSender broker) {
        return reports.containsKey(broker);
    }

    void forEach(Consumer<Registration> action) {
        reports.values().forEach(action);
    }

    boolean removeIf(Predicate<Registration> condition) {
        return reports.values().removeIf(condition);
    }

    /**
     * Reduces each report to what a state that has caught up still lacks, and returns whether any has changed.
     *
     * @param before the committed state at the last call, or when this node last had no leader
     * @param wasCaughtUp whether that state had caught up too, so that every change since is newer than the reports
     */
    boolean removeCommitted(RouteView before, boolean wasCaughtUp, RouteView committed) {
        boolean changed = false;
        for (Registration report : List.copyOf(reports.values())) {
            BrokerSender broker = BrokerSender.of(report.broker());
            ReplicaRecord registered = committed.replicaByAddress(broker.name(), broker.address());
            if (registered == null || registered.isFenced()) {
                continue;
            }
            DataVersion version = report.table().version();
            boolean changesAreNewer = wasCaughtUp
                    || registered.dataVersion().equals(version)
                    || registered.dataVersion().isNewerThan(version);
            Registration rest = changesAreNewer ? withoutSuperseded(report, registered, before, committed) : report;
            RegistrationDifference lacking = RegistrationDifference.between(committed, rest);
            if (lacking.isEmpty() || lacking.versionAlone()) {
                reports.remove(broker);
            } else {
                reports.put(broker, lacking.refusal().isPresent() ? rest : lacking.of(rest));
            }
            changed |= !report.equals(reports.get(broker));
        }
        return changed;
    }

    /** Returns the report updated with the attributes, and without the topics, that changed between two states. */
    private static Registration withoutSuperseded(
            Registration report, ReplicaRecord registered, RouteView before, RouteView after) {
        BrokerName name = registered.key().name();
        if (RegistrationDifference.revision(before, name).equals(RegistrationDifference.revision(after, name))) {
            return report;
        }
        List<TopicName> deleted = before.topicsOf(name).missingFrom(after.topicsOf(name)).names().stream()
                .filter(topic -> after.tombstone(name, topic) != null)
                .toList();
        TopicSet changed = after.topicsOf(name).differenceFrom(before.topicsOf(name));
        ReplicaRecord former = before.replicaByAddress(name, registered.address());
        Registration attributes = attributesOf(registered);
        return withTopics(
                former != null && attributesOf(former).equals(attributes) ? report : attributes,
                report.table().topics().missingFrom(changed).without(deleted));
    }

    private static Registration attributesOf(ReplicaRecord registered) {
        return new Registration(
                registered.identity(),
                registered.haServerAddress(),
                registered.heartbeatTimeoutMillis(),
                registered.actingMaster(),
                registered.zone(),
                new TopicTable(registered.dataVersion(), TopicSet.EMPTY, registered.filterServers()));
    }

    private static Registration withTopics(Registration report, TopicSet topics) {
        TopicTable table = report.table();
        return report.withTable(new TopicTable(table.version(), topics, table.filterServers()));
    }
}
