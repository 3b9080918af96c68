package io.github.raftns.namesrv.state.view;

import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.namesrv.state.row.UnregisterRecord;
import io.github.raftns.rpc.codec.BodyDialect;
import io.github.raftns.rpc.codec.TopicListBody;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.message.UnitTopicsRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.TopicTable;
import io.github.raftns.rpc.model.UnorderedTopics;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Answers lookups and listings from an immutable copy of the replicated state as of one applied log entry. Two views of
 * equal rows give equal bytes, on whatever node and by whatever history.
 *
 * <p>It is immutable except for internal caches of encoded bodies, and any thread may read it without locks. Do not
 * keep it longer than for one reply, because it retains everything that later views have dropped. Handlers take it from
 * {@link RouteViewHolder#view()} once for each reply, so that the reply is consistent.
 */
public final class RouteView {
    /** Failover groups whose replicas were all removed may take this much outside the quota: about 3,700 rows. */
    private static final long CLEANED_BYTES_MAX = 1 << 20;

    /** It and its successors may cache routes in a quarter of the heap. */
    static final RouteView EMPTY = empty(Runtime.getRuntime().maxMemory() / 4);

    private final AppliedPoint at;
    private final PSortedMap<BrokerName, GroupView> groups;
    private final TopicIndex topics;
    private final PSortedMap<SessionId, SessionRecord> sessions;
    private final PSortedMap<Integer, UnregisterRecord> unregisters;
    private final PSortedMap<BrokerName, FailoverGroup> failoverGroups;
    private final int brokerCount;
    private final long weightBytes; // without the cleaned failover groups
    private final long cleanedBytes;
    private final RouteBasis routeBasis;
    private final ClusterInfoBodies clusterInfo;
    private final LazyBody topicList;
    private final ClusterInfoBodies systemTopics = new ClusterInfoBodies();
    private final Configuration configuration;

    RouteView(
            AppliedPoint at,
            PSortedMap<BrokerName, GroupView> groups,
            TopicIndex topics,
            PSortedMap<SessionId, SessionRecord> sessions,
            PSortedMap<Integer, UnregisterRecord> unregisters,
            PSortedMap<BrokerName, FailoverGroup> failoverGroups,
            int brokerCount,
            long weightBytes,
            long cleanedBytes,
            RouteBasis routeBasis,
            ClusterInfoBodies clusterInfo,
            LazyBody topicList,
            Configuration configuration) {
        this.at = at;
        this.groups = groups;
        this.topics = topics;
        this.sessions = sessions;
        this.unregisters = unregisters;
        this.failoverGroups = failoverGroups;
        this.brokerCount = brokerCount;
        this.weightBytes = weightBytes;
        this.cleanedBytes = cleanedBytes;
        this.routeBasis = routeBasis;
        this.clusterInfo = clusterInfo;
        this.topicList = topicList;
        this.configuration = configuration;
    }

    static RouteView empty(long cachedBytesMax) {
        return new RouteView(
                AppliedPoint.START,
                TreePMap.empty(),
                TopicIndex.empty(cachedBytesMax),
                TreePMap.empty(),
                TreePMap.empty(),
                TreePMap.empty(),
                0,
                0,
                0,
                new RouteBasis(),
                new ClusterInfoBodies(),
                new LazyBody(),
                Configuration.EMPTY);
    }

    public AppliedPoint at() {
        return at;
    }

    /**
     * The body of a reply to {@code LOOKUP_ROUTE} (code 105). The first call after a change in the topic's bucket or in
     * one of its groups encodes it. Later calls cost a map lookup and a volatile read.
     *
     * @param zone null for a client that did not ask for its zone only; the filtered body follows the client's dialect,
     *     where stock falls back to the legacy one
     * @return empty when the topic is unknown or none of its broker names has a live or merely silent replica
     */
    public Optional<EncodedBody> route(TopicName topic, boolean standardJson, String zone) {
        return route(topic, standardJson, zone, AddressView.REGISTERED);
    }

    /** Returns the body of the topic's route, with the registered or the outer addresses. */
    public Optional<EncodedBody> route(TopicName topic, boolean standardJson, String zone, AddressView addresses) {
        TopicBucket bucket = topics.bucketOf(topic);
        RouteBodies bodies = bucket.route(topic, this, addresses);
        if (bodies == null) {
            return Optional.empty();
        }
        BodyDialect dialect = BodyDialect.of(standardJson);
        OuterAddresses mappings = configuration.addresses(addresses);
        Optional<EncodedBody> body =
                zone == null ? bodies.body(dialect, mappings) : bodies.body(dialect, zone, mappings);
        bucket.countBodies(topic, bodies);
        return body;
    }

    /** Returns what {@link #route} encodes, and caches nothing. If the topic has no route, the result has no groups. */
    public TopicRoute describeRoute(TopicName topic, String zone) {
        List<TopicReport> reports = topics.bucketOf(topic).reports(topic);
        if (reports.isEmpty()) {
            return new TopicRoute(
                    List.of(), List.of(), Collections.emptySortedMap(), Collections.emptySortedMap(), null);
        }
        return new RouteBodies(topic, reports, this, AddressView.REGISTERED).describe(zone);
    }

    /**
     * Returns a short text that identifies the topic's route. Equal routes have equal tags on all nodes, and the tag
     * changes whenever the body in the standard dialect and without a zone does. The first call after a change computes
     * a digest of that body.
     *
     * @return empty when the topic has no route
     */
    public String routeTag(TopicName topic) {
        return routeTag(topic, AddressView.REGISTERED);
    }

    public String routeTag(TopicName topic, AddressView addresses) {
        RouteBodies bodies = topics.bucketOf(topic).route(topic, this, addresses);
        return bodies == null ? "" : bodies.tag(configuration.addresses(addresses));
    }

    /** The body of a reply to {@code CLUSTER_INFO} (code 106): the broker names as routes list them. */
    public EncodedBody clusterInfo() {
        return clusterInfo(AddressView.REGISTERED);
    }

    public EncodedBody clusterInfo(AddressView addresses) {
        return clusterInfo.of(addresses).get(() -> Listings.clusterInfo(this, configuration.addresses(addresses)));
    }

    /**
     * The body of a reply to {@code ALL_TOPICS} (code 206): every topic that has a route, sorted. The first call after
     * a change encodes it.
     */
    public EncodedBody topicList() {
        return topicList.get(() -> Listings.topics(this));
    }

    /** The same for the topics of one broker name. It is encoded each time. */
    public EncodedBody topicList(BrokerName broker) {
        return TopicListBody.encode(lists(broker) ? topicsOf(broker).names() : List.of());
    }

    /**
     * The body of a reply to {@code CLUSTER_TOPICS} (code 224): topics that have a route in this cluster, sorted. Walks
     * over all topics each time.
     */
    public EncodedBody topicsOfCluster(ClusterName cluster) {
        return Listings.topicsOfCluster(this, cluster);
    }

    /**
     * The body of a reply to {@code UNIT_TOPICS} (code 311) or its two variants, sorted.
     */
    public EncodedBody unitTopics(UnitTopicsRequest.Kind kind) {
        return Listings.unitTopics(this, kind);
    }

    /**
     * The body of a reply to {@code SYSTEM_TOPICS} (code 304): names of clusters and brokers. Walks over all groups
     * at a view's first call.
     */
    public EncodedBody systemTopics(AddressView addresses) {
        return systemTopics.of(addresses).get(() -> Listings.systemTopics(this, configuration.addresses(addresses)));
    }

    /** Whether the body of {@link #clusterInfo} is cached already. */
    public boolean isClusterInfoEncoded(AddressView addresses) {
        return clusterInfo.of(addresses).isEncoded();
    }

    /** Whether the body of {@link #topicList} is cached already. */
    public boolean isTopicListEncoded() {
        return topicList.isEncoded();
    }

    /**
     * Returns the addresses of the {@linkplain GroupView#listed listed} replicas of a broker name, by id; none if the
     * name is unknown. A slave acts for its master as soon as that is missing here.
     */
    public SortedMap<BrokerId, BrokerAddress> memberGroup(BrokerName name) {
        BrokerGroupSummary summary = listed(name);
        return summary == null ? Collections.emptySortedMap() : summary.group().addresses();
    }

    /** Returns what marks the topic as ordered, so that no fence takes a write permission from its route. */
    public Optional<OrderMark> orderMark(TopicName topic) {
        RouteBodies bodies = topics.bucketOf(topic).route(topic, this, AddressView.REGISTERED);
        return bodies == null ? Optional.empty() : bodies.orderMark();
    }

    /**
     * Returns the topics for which the fence of this name's merely silent master takes the write permission.
     * Static topics do not count, because their producers ignore permissions. It walks over the name's topics.
     */
    public Stream<TopicName> topicsClosedByFence(GroupView group) {
        UnorderedTopics unordered = configuration.unorderedTopics();
        if (unordered.isEmpty() || group.silentMaster() == null || group.isMasked()) {
            return Stream.empty();
        }
        return group.topics().stream()
                .filter(topic -> topic.mapping() == null
                        && topic.config().permission().isWritable()
                        && topic.config().writeQueues() > 0)
                .map(ReportedTopic::name)
                .filter(unordered::includes)
                .filter(topic -> topics.bucketOf(topic)
                        .route(topic, this, AddressView.REGISTERED)
                        .fenceTakesWrite());
    }

    /**
     * Returns the registration without its topics if they do not {@linkplain GroupView#takesTopicsFrom count}. The
     * state machine would take those of a slave that may act for a merely silent master, so no entry may have them.
     */
    public Registration withoutIgnoredTopics(Registration registration) {
        GroupView group = groups.get(registration.broker().name());
        TopicTable table = registration.table();
        return group == null || group.takesTopicsFrom(registration.broker(), registration.actingMaster())
                ? registration
                : registration.withTable(new TopicTable(table.version(), TopicSet.EMPTY, table.filterServers()));
    }

    public boolean hasRoute(TopicName topic) {
        return hasTopic(topic, this::lists);
    }

    /** Returns whether one of the selected broker names has the topic. It asks only about names that have it. */
    public boolean hasTopic(TopicName topic, Predicate<BrokerName> selected) {
        return topics.bucketOf(topic).has(topic, selected);
    }

    /** Whether the whole route of a topic lists this broker name, provided that the name has the topic. */
    public boolean lists(BrokerName name) {
        return listed(name) != null;
    }

    /** Returns all topics that have a route, sorted. */
    public List<TopicName> routedTopics() {
        Set<TopicName> unrouted = topicsOnlyOf(group -> group.listed() == null).collect(Collectors.toSet());
        return unrouted.isEmpty()
                ? allTopics()
                : allTopics().stream()
                        .filter(topic -> !unrouted.contains(topic))
                        .toList();
    }

    /** Returns every topic that a broker name has, with or without a route, sorted. */
    public List<TopicName> allTopics() {
        return topics.sortedNames();
    }

    /** Returns each topic of the selected broker names once, in no particular order. */
    public List<TopicName> topicsOfGroups(Predicate<GroupView> selected) {
        Set<BrokerName> names =
                groups.values().stream().filter(selected).map(GroupView::name).collect(Collectors.toSet());
        if (names.size() == groups.size()) {
            return allTopics();
        }
        List<TopicName> found = new ArrayList<>();
        if (!names.isEmpty()) {
            topics.forEachName(names::contains, found::add);
        }
        return found;
    }

    /** Returns the topics that the selected broker names have and no other has. Walks only over their topics. */
    public Stream<TopicName> topicsOnlyOf(Predicate<GroupView> selected) {
        return topicsOfGroups(selected).stream().filter(topic -> !hasTopic(topic, name -> !selected.test(group(name))));
    }

    /**
     * Returns at least all reports of topics that are not writable, have no write queues, or have a system flag. A
     * topic may occur several times.
     */
    public Stream<ReportedTopic> unusualTopics() {
        return topics.unusualTopics();
    }

    /** Null when nothing is known of the name. */
    public GroupView group(BrokerName name) {
        return groups.get(name);
    }

    /** All groups, sorted by name; a new list each time. */
    public List<GroupView> groups() {
        return new ArrayList<>(groups.values());
    }

    /** Returns the stored row, or one that does not {@linkplain FailoverGroup#exists exist}. */
    public FailoverGroup failoverGroup(BrokerName name) {
        FailoverGroup group = failoverGroups.get(name);
        return group == null ? FailoverGroup.absent(name) : group;
    }

    /** Returns whether the name has a registered replica, or one in its failover group at this address. */
    public boolean hasBrokerAt(BrokerName name, BrokerAddress address) {
        FailoverGroup group = failoverGroups.get(name);
        return replicaByAddress(name, address) != null
                || (group != null
                        && group.replicas().values().stream()
                                .anyMatch(replica -> replica.address().equals(address)));
    }

    /** Returns the failover groups that have replicas, sorted by name. */
    public Stream<FailoverGroup> failoverGroups() {
        return failoverGroups.values().stream().filter(FailoverGroup::exists);
    }

    /** What the broker name reports of the topic, before any mask; null when it does not have it. */
    public ReportedTopic topic(BrokerName broker, TopicName topic) {
        return topicsOf(broker).get(topic);
    }

    /** Returns the broker names that have the topic, sorted. */
    public List<BrokerName> brokersOf(TopicName topic) {
        return topics.bucketOf(topic).reports(topic).stream()
                .map(TopicReport::broker)
                .toList();
    }

    /** Returns the topics of a broker name, and none if it is unknown. */
    public TopicSet topicsOf(BrokerName broker) {
        GroupView group = groups.get(broker);
        return group == null ? TopicSet.EMPTY : group.topics();
    }

    /** Returns whether the table lists every topic that the broker name has in this view. */
    public boolean hasOnly(BrokerName broker, TopicTable table) {
        return topicsOf(broker).missingFrom(table.topics()).isEmpty();
    }

    /** Null when the topic was not deleted from the broker name, or has come back. */
    public Tombstone tombstone(BrokerName broker, TopicName topic) {
        GroupView group = groups.get(broker);
        return group == null ? null : group.tombstones().get(topic);
    }

    /** Returns the replica, fenced or not, or null if no such broker is registered. */
    public ReplicaRecord replica(BrokerKey key) {
        GroupView group = groups.get(key.name());
        return group == null ? null : group.replicas().get(key.id());
    }

    /** Returns the replica of that name at that address, fenced or not, or null if there is none. */
    public ReplicaRecord replicaByAddress(BrokerName name, BrokerAddress address) {
        GroupView group = groups.get(name);
        return group == null ? null : group.replicaByAddress(address);
    }

    /** Returns whether a restart of this broker would end a wipe. */
    public boolean isWipedMaster(BrokerKey key) {
        GroupView group = groups.get(key.name());
        return key.id().isMaster() && group != null && group.isWiped();
    }

    /** Registered brokers, masters and slaves, fenced ones included. */
    public int brokerCount() {
        return brokerCount;
    }

    /** Topics that at least one broker name has. */
    public int topicCount() {
        return topics.size();
    }

    /**
     * Estimates the bytes that the rows take, key-value items included, in memory or on disk, whichever is more. Cached
     * bodies, sessions and records of unregistrations do not count, as they have their own bounds. Views of equal rows
     * have equal weights. Cleaned failover groups count only beyond their own size limit. It takes constant time.
     */
    public long weightBytes() {
        return weightBytes + surplusCleanedBytes();
    }

    /** Returns the oldest cleaned failover groups, as many as must go to bring the rest within their size limit. */
    public List<FailoverGroup> surplusCleanedGroups() {
        List<FailoverGroup> surplus = new ArrayList<>();
        Iterator<FailoverGroup> oldestFirst = failoverGroups.values().stream()
                .filter(row -> !row.exists())
                .sorted(Comparator.comparingLong(row -> row.status().sinceMillis()))
                .iterator();
        long bytes = surplusCleanedBytes();
        while (bytes > 0) {
            FailoverGroup row = oldestFirst.next();
            surplus.add(row);
            bytes -= RowWeight.of(row);
        }
        return surplus;
    }

    long cleanedBytes() {
        return cleanedBytes;
    }

    long surplusCleanedBytes() {
        return Math.max(0, cleanedBytes - CLEANED_BYTES_MAX);
    }

    /** Counts the broker names that are wiped or drained, even those without replicas. Walks over all names. */
    public int maskCount() {
        return (int) groups.values().stream().filter(GroupView::isMasked).count();
    }

    /** Null when it was closed or evicted, or is not open here yet. */
    public SessionRecord session(SessionId id) {
        return sessions.get(id);
    }

    public int sessionCount() {
        return sessions.size();
    }

    /** Every open session, in no particular order. */
    public void forEachSession(Consumer<SessionRecord> action) {
        sessions.values().forEach(action);
    }

    /**
     * Returns the index of the last unregistration in this broker's {@link UnregisterRecord}, or {@link LogIndex#NONE}.
     */
    public LogIndex lastUnregister(BrokerIdentity broker) {
        UnregisterRecord record = unregisters.get(UnregisterRecord.slotOf(broker));
        return record == null ? LogIndex.NONE : record.last();
    }

    public Configuration configuration() {
        return configuration;
    }

    /**
     * Passes every row to the sink as the change that puts it, in no particular order, so that the view can be checked
     * against the digest.
     */
    public void forEachRow(Consumer<RouteChange> sink) {
        groups.forEach((name, group) -> {
            sink.accept(new RouteChange.GroupPut(group.row()));
            group.replicas().values().forEach(registered -> sink.accept(new RouteChange.ReplicaPut(registered)));
            group.topics()
                    .packedBuckets()
                    .forEach(packed -> sink.accept(new RouteChange.TopicsReplaced(name, packed.bucket(), packed)));
            group.tombstones().values().forEach(tombstone -> sink.accept(new RouteChange.TombstonePut(tombstone)));
        });
        sessions.forEach((id, session) -> sink.accept(new RouteChange.SessionPut(session)));
        unregisters.forEach((slot, record) -> sink.accept(new RouteChange.UnregisterPut(record)));
        failoverGroups.values().forEach(group -> sink.accept(new RouteChange.FailoverGroupPut(group)));
        configuration.forEachRow(sink);
    }

    /**
     * Returns the rows of {@link #forEachRow} in a form that may be kept, since it retains no cached route or listing.
     */
    public RowSource rows() {
        RouteView bare = new RouteView(
                at,
                groups,
                EMPTY.topics,
                sessions,
                unregisters,
                failoverGroups,
                brokerCount,
                weightBytes,
                cleanedBytes,
                routeBasis,
                new ClusterInfoBodies(),
                new LazyBody(),
                configuration);
        return bare::forEachRow;
    }

    /** Returns the group's {@link GroupView#listed}, or null. */
    BrokerGroupSummary listed(BrokerName name) {
        GroupView group = groups.get(name);
        return group == null ? null : group.listed();
    }

    RouteBasis routeBasis() {
        return routeBasis;
    }

    PSortedMap<BrokerName, GroupView> groupMap() {
        return groups;
    }

    TopicIndex topicIndex() {
        return topics;
    }

    PSortedMap<Integer, UnregisterRecord> unregisters() {
        return unregisters;
    }

    PSortedMap<SessionId, SessionRecord> sessions() {
        return sessions;
    }

    ClusterInfoBodies clusterInfoBodies() {
        return clusterInfo;
    }

    LazyBody topicListBody() {
        return topicList;
    }

    PSortedMap<BrokerName, FailoverGroup> failoverMap() {
        return failoverGroups;
    }
}
