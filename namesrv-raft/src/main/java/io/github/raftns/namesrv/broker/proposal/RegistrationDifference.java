package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.IdClaim;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.TopicTable;
import java.util.Collections;
import java.util.Optional;

/**
 * Describes what a registration would change in a route view. It mirrors what the state machine does with a full table,
 * and a test compares the two: what is no difference here, the state machine would not write.
 *
 * <pre>
 * in the view                                  in the registration               difference
 * -------------------------------------------  --------------------------------  -----------------------------
 * no replica with this id, or one with another anything                          a new replica record
 * address or cluster
 * the address under another id of the name     anything                          that replica is removed
 * a replica record                             another HA address, timeout,      the replica record
 *                                              acting-master flag, zone, data
 *                                              version or reported filter
 *                                              servers
 * topic absent, different, or under a          the topic, from a replica that    the topic
 * tombstone that does not cover this report    publishes topics
 * topic under a tombstone that covers it       the topic                         none
 * tombstones of deletions that have ended      anything, from such a replica     they go, and cover nothing
 * a topic                                      not listed                        none: a table may be partial
 * a topic with a static-topic mapping          the topic without a mapping       none for that: the mapping
 *                                                                                may be in another chunk
 * replicas that make its IdClaim fail          anything                          refused, without a log entry
 * </pre>
 *
 * <p>A renewal ({@link #isEmpty}) is never refused, so turning strict broker names on does not affect a registration
 * that is known to change nothing.
 *
 * @param base the state that the difference was computed from
 * @param record whether the replica's record changes, or a replica with the same address or a tombstone is removed
 * @param versionAlone whether only the record's data version changes
 * @param topics the added and changed topics
 * @param refusal present when the state machine would refuse the registration in this state
 */
public record RegistrationDifference(
        Base base, boolean record, boolean versionAlone, TopicSet topics, Optional<Outcome.Refused> refusal) {
    /** The arrival index of a registration that has not waited: no topic was deleted after it. */
    private static final LogIndex NOW = new LogIndex(Long.MAX_VALUE);

    /** Diffs a registration that has just arrived, in time proportional to its own topics. Thread-safe. */
    public static RegistrationDifference between(RouteView view, Registration registration) {
        return between(view, registration, LogIndex.NONE);
    }

    /** Diffs a registration that arrived after the grace period of all deletions up to {@code endedDeletions}. */
    public static RegistrationDifference between(RouteView view, Registration registration, LogIndex endedDeletions) {
        return between(view, registration, endedDeletions, NOW);
    }

    /**
     * Diffs a registration that has been waiting.
     *
     * @param arrivedAt the leader's applied index when the registration arrived. Topics deleted after that stay deleted
     *     whatever its data version
     */
    static RegistrationDifference between(
            RouteView view, Registration registration, LogIndex endedDeletions, LogIndex arrivedAt) {
        BrokerIdentity broker = registration.broker();
        GroupView group = view.group(broker.name());
        ReplicaRecord holder = view.replica(broker.key());
        Base base = base(view, broker.key());
        IdClaim claim = claim(view, registration);
        Optional<Outcome.Refused> refusal =
                claim.refusal(() -> view.configuration().settings().isOn(ClusterSetting.STRICT_BROKER_NAMES));
        if (refusal.isPresent()) {
            return new RegistrationDifference(base, true, false, TopicSet.EMPTY, refusal);
        }
        boolean changesId = claim.underAnotherId().isPresent();
        ReplicaRecord renewed = holder == null ? null : renewed(holder, registration);
        boolean publishes = group == null
                ? broker.id().isMaster() || registration.actingMaster() != ActingMaster.UNSAID
                : group.takesTopicsFrom(broker, registration.actingMaster());
        boolean endsDeletions = publishes && group != null && group.hasTombstoneUpTo(endedDeletions);
        boolean record = renewed == null || !renewed.equals(holder) || changesId || endsDeletions;
        TopicSet topics = publishes ? topics(view, group, registration, endedDeletions, arrivedAt) : TopicSet.EMPTY;
        boolean versionAlone = record
                && renewed != null
                && !holder.isFenced()
                && !changesId
                && !endsDeletions
                && topics.isEmpty()
                && sameButForVersion(holder, renewed);
        return new RegistrationDifference(base, record, versionAlone, topics, Optional.empty());
    }

    /** Returns the broker's epoch and revision in this view. */
    public static Base base(RouteView view, BrokerKey broker) {
        ReplicaRecord holder = view.replica(broker);
        return new Base(holder == null ? Epoch.NONE : holder.epoch(), revision(view, broker.name()));
    }

    /** Returns the revision of the broker name in this view, or {@link LogIndex#NONE} if the name is unknown. */
    public static LogIndex revision(RouteView view, BrokerName name) {
        return revision(view.group(name));
    }

    /** Whether the registration changes nothing, which makes it a renewal. */
    public boolean isEmpty() {
        return !record && topics.isEmpty();
    }

    /** Returns the registration reduced to the topics that differ. */
    public Registration of(Registration whole) {
        TopicTable table = whole.table();
        return whole.withTable(new TopicTable(table.version(), topics, table.filterServers()));
    }

    public static IdClaim claim(RouteView view, Registration registration) {
        GroupView group = view.group(registration.broker().name());
        return group == null
                ? new IdClaim(registration, null, Collections.emptySortedMap())
                : new IdClaim(registration, group.row().cluster(), group.replicas());
    }

    /** Returns the replica record as the registration would leave it in the same epoch. It lifts a fence. */
    private static ReplicaRecord renewed(ReplicaRecord holder, Registration registration) {
        FilterServers reported = registration.table().filterServers();
        return new ReplicaRecord(
                registration.broker().key(),
                registration.broker().cluster(),
                registration.broker().address(),
                holder.epoch(),
                registration.table().version(),
                registration.haServerAddress(),
                registration.heartbeatTimeoutMillis(),
                registration.actingMaster(),
                registration.zone(),
                reported.said() ? reported : holder.filterServers(),
                holder.registeredAtMillis());
    }

    private static boolean sameButForVersion(ReplicaRecord holder, ReplicaRecord renewed) {
        return renewed.equals(new ReplicaRecord(
                holder.key(),
                holder.cluster(),
                holder.address(),
                holder.epoch(),
                renewed.dataVersion(),
                holder.haServerAddress(),
                holder.heartbeatTimeoutMillis(),
                holder.actingMaster(),
                holder.zone(),
                holder.filterServers(),
                holder.registeredAtMillis()));
    }

    private static LogIndex revision(GroupView group) {
        return group == null ? LogIndex.NONE : group.row().revision();
    }

    private static TopicSet topics(
            RouteView view, GroupView group, Registration registration, LogIndex endedDeletions, LogIndex arrivedAt) {
        TopicTable table = registration.table();
        if (group == null) {
            return table.topics();
        }
        TopicSet different = table.topics().differenceFrom(group.topics());
        if (group.tombstoneCount() == 0) {
            return different;
        }
        // A topic with a tombstone is not among the group's, so it is in the difference.
        BrokerId id = registration.broker().id();
        return different.without(different.stream()
                .map(topic -> view.tombstone(group.name(), topic.name()))
                .filter(tombstone -> tombstone != null
                        && !tombstone.existedAt(endedDeletions)
                        && (!tombstone.existedAt(arrivedAt) || tombstone.covers(id, table.version())))
                .map(Tombstone::topic)
                .toList());
    }
}
