package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.command.Base;
import io.github.raftns.namesrv.command.ClusterSetting;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.Tombstone;
import io.github.raftns.namesrv.view.GroupView;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What a registration would change in the state that a view shows: the twin of what the machine does with a whole
 * table. Both readings must agree (a test compares them): what is no difference here, the machine would not write.
 *
 * <pre>
 * in the view                                            in the registration            difference
 * ----------------------------------------------------   ----------------------------   --------------------------
 * no member of this id, or another address or cluster    anything                       new record
 * the address under another id of the name               anything                       that member goes
 * record                                                 ha address, timeout, acting    record
 *                                                        master, zone or data version
 *                                                        differ; filter servers were
 *                                                        said and differ
 * topic absent or other, or under a tombstone that       topic, and the member          the topic
 * does not cover this report                             publishes
 * topic under a tombstone that covers this report        topic                          none
 * topic                                                  not there                      none: a table may be partial
 * topic with a mapping                                   topic without one              none by that: it may come with
 *                                                                                       another chunk
 * the id held by another address with a later state      anything                       refused, not worth logging
 * version
 * strict names: members and another cluster, or the id   anything but a renewal         refused, not worth logging
 * held by another address with an equal state version
 * </pre>
 *
 * <p>A renewal, which is what {@link #isEmpty} says, is never refused: whatever was found to add nothing adds nothing
 * still when strict names are turned on.
 *
 * @param base what it was computed from
 * @param record whether the member's record changes, or a member of the same address goes
 * @param versionAlone whether the record's data version is all that changes
 * @param topics added or changed, sorted by name, unmodifiable
 * @param refusal present when the machine would refuse it in this state
 */
public record RegistrationDifference(
        Base base,
        boolean record,
        boolean versionAlone,
        List<ReportedTopic> topics,
        Optional<Outcome.Refused> refusal) {
    /** Nothing has been deleted since. */
    private static final LogIndex NOW = new LogIndex(Long.MAX_VALUE);

    public RegistrationDifference {
        topics = Collections.unmodifiableList(topics);
    }

    /** Of one that has just come. Takes time by its topics, not by those of the view. Any thread. */
    public static RegistrationDifference between(RouteView view, Registration registration) {
        return between(view, registration, NOW);
    }

    /**
     * The same of one that has been under way.
     *
     * @param heardAt the leader had applied so much when it came; topics that were deleted since stay so, whatever its
     *     version: as long as a table goes in parts, none that it could be compared with is in the state
     */
    static RegistrationDifference between(RouteView view, Registration registration, LogIndex heardAt) {
        BrokerIdentity broker = registration.broker();
        GroupView group = view.group(broker.name());
        MemberRecord holder = view.member(broker.key());
        Base base = base(view, broker.key());
        Optional<Outcome.Refused> refusal = refusal(view, group, holder, registration);
        if (refusal.isPresent()) {
            return new RegistrationDifference(base, true, false, List.of(), refusal);
        }
        MemberRecord former = former(group, broker);
        MemberRecord renewed = holder == null ? null : renewed(holder, registration);
        boolean record = renewed == null || !renewed.equals(holder) || former != null;
        List<ReportedTopic> topics = publishes(group, registration, former)
                ? topics(view, registration, group != null && group.tombstoneCount() > 0, heardAt)
                : List.of();
        boolean versionAlone = record
                && renewed != null
                && !holder.isFenced()
                && former == null
                && topics.isEmpty()
                && sameButForVersion(holder, renewed);
        return new RegistrationDifference(base, record, versionAlone, topics, Optional.empty());
    }

    /** What a command about this broker is judged against, as this view shows it. */
    public static Base base(RouteView view, BrokerKey broker) {
        MemberRecord holder = view.member(broker);
        return new Base(holder == null ? Epoch.NONE : holder.epoch(), revision(view, broker.name()));
    }

    /** Revision of the group as this view shows it, {@link LogIndex#NONE} without one. */
    public static LogIndex revision(RouteView view, BrokerName name) {
        return revision(view.group(name));
    }

    /** The registration adds nothing: it is a renewal. */
    public boolean isEmpty() {
        return !record && topics.isEmpty();
    }

    /** Whether it fits one entry of the log, and there is a registration that it differs from. */
    public boolean isSmall() {
        return refusal.isEmpty()
                && !base.epoch().equals(Epoch.NONE)
                && EntrySplitter.fitting(topics, ControllerLimits.DEFAULT.partBytes()) == topics.size();
    }

    /** The registration with these topics alone. */
    public Registration of(Registration whole) {
        TopicTable table = whole.table();
        return whole.withTable(new TopicTable(table.version(), topics, table.filterServers()));
    }

    /** What the machine would say of it, in the same words. */
    private static Optional<Outcome.Refused> refusal(
            RouteView view, GroupView group, MemberRecord holder, Registration registration) {
        BrokerIdentity broker = registration.broker();
        boolean elsewhere = holder != null && !holder.address().equals(broker.address());
        // negative: the claimant was elected in the holder's place
        int seniority = elsewhere ? Long.compare(stateVersion(holder), stateVersion(registration)) : 0;
        if (seniority > 0) {
            return Optional.of(new Outcome.Refused(
                    Refusal.NEWER_STATE_VERSION,
                    holder.key() + " is held by " + holder.address() + " with state version " + stateVersion(holder)
                            + ", " + broker.address() + " reports " + stateVersion(registration)));
        }
        boolean renewal = holder != null && holder.identity().equals(broker);
        if (group == null
                || group.members().isEmpty()
                || renewal
                || !view.configuration().settings().isOn(ClusterSetting.STRICT_BROKER_NAMES)) {
            return Optional.empty();
        }
        if (!group.row().cluster().equals(broker.cluster())) {
            return Optional.of(new Outcome.Refused(
                    Refusal.NAME_TAKEN,
                    broker.name() + " belongs to cluster " + group.row().cluster() + ", " + broker.address()
                            + " claims it for cluster " + broker.cluster()));
        }
        return elsewhere && seniority == 0
                ? Optional.of(new Outcome.Refused(
                        Refusal.NAME_TAKEN,
                        broker.key() + " is held by " + holder.address() + ", " + broker.address() + " claims it"))
                : Optional.empty();
    }

    private static long stateVersion(MemberRecord member) {
        return member.dataVersion().stateVersion();
    }

    private static long stateVersion(Registration registration) {
        return registration.table().version().stateVersion();
    }

    /** The record as the registration would leave it, were it for the same registration; a fence goes. */
    private static MemberRecord renewed(MemberRecord holder, Registration registration) {
        FilterServers said = registration.table().filterServers();
        return new MemberRecord(
                registration.broker().key(),
                registration.broker().cluster(),
                registration.broker().address(),
                holder.epoch(),
                registration.table().version(),
                registration.haServerAddress(),
                registration.heartbeatTimeoutMillis(),
                registration.actingMaster(),
                registration.zone(),
                said.said() ? said : holder.filterServers(),
                holder.registeredAtMillis());
    }

    private static boolean sameButForVersion(MemberRecord holder, MemberRecord renewed) {
        return renewed.equals(new MemberRecord(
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

    /** Who holds the address under another id, or null. */
    private static MemberRecord former(GroupView group, BrokerIdentity broker) {
        MemberRecord atAddress = group == null ? null : group.memberByAddress(broker.address());
        return atAddress == null || atAddress.key().equals(broker.key()) ? null : atAddress;
    }

    /** The master; or, unless it is older than acting masters, the slave with the smallest live id once it is in. */
    private static boolean publishes(GroupView group, Registration registration, MemberRecord former) {
        BrokerId id = registration.broker().id();
        if (id.isMaster()) {
            return true;
        }
        if (registration.actingMaster() == ActingMaster.UNSAID) {
            return false;
        }
        return group == null
                || group.members().values().stream()
                        .filter(member -> !member.isFenced() && !member.equals(former))
                        .noneMatch(member -> member.key().id().compareTo(id) < 0);
    }

    private static List<ReportedTopic> topics(
            RouteView view, Registration registration, boolean tombstones, LogIndex heardAt) {
        BrokerName name = registration.broker().name();
        BrokerId id = registration.broker().id();
        TopicTable table = registration.table();
        List<ReportedTopic> different = new ArrayList<>();
        for (ReportedTopic topic : table.topics()) {
            Tombstone tombstone = tombstones ? view.tombstone(name, topic.name()) : null;
            ReportedTopic known = view.topic(name, topic.name());
            boolean differs = tombstone == null
                    ? !topic.over(known).equals(known)
                    : tombstone.existedAt(heardAt) && !tombstone.covers(id, table.version());
            if (differs) {
                different.add(topic);
            }
        }
        return different;
    }
}
