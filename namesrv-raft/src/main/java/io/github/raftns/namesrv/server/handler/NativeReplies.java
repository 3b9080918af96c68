package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.broker.liveness.BrokerActivity;
import io.github.raftns.namesrv.broker.liveness.BrokerLiveness;
import io.github.raftns.namesrv.broker.liveness.ProbePath;
import io.github.raftns.namesrv.broker.registration.SkippedTopics;
import io.github.raftns.namesrv.replication.leadership.LeaderAge;
import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.leadership.StateAudit;
import io.github.raftns.namesrv.request.NodeInfo;
import io.github.raftns.namesrv.request.health.NodeCondition;
import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.MemberRole;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.inspect.ConflictingBrokers;
import io.github.raftns.namesrv.state.inspect.FenceReasons;
import io.github.raftns.namesrv.state.inspect.GroupReport;
import io.github.raftns.namesrv.state.inspect.OuterAddressReport;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.AddressView;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.HiddenCallers;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.BucketReply;
import io.github.raftns.rpc.wire.DigestReply;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.rpc.wire.KvNamespaces;
import io.github.raftns.rpc.wire.Losses;
import io.github.raftns.rpc.wire.NodeMember;
import io.github.raftns.rpc.wire.NodeStatus;
import io.github.raftns.rpc.wire.RecountReply;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.RowDigest;
import io.github.raftns.rpc.wire.SkippedTopicRow;
import io.github.raftns.rpc.wire.WriteMask;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/** Builds the protobuf bodies of the replies that {@link NativeHandler} sends. Thread-safe. */
final class NativeReplies {
    private static final int CLOSED_TOPIC_NAMES_MAX = 16;

    private final NodeInfo nodeInfo;
    private final LeadershipWatch leadership;
    private final LeaderAge leaderAge;
    private final Supplier<NodeCondition> condition;
    private final BrokerActivity liveness;
    private final SkippedTopics skippedTopics;
    private final StateAudit audit;
    private final Supplier<EventHistory> events;
    private final int controllerPort;
    private final Supplier<List<FailoverStatus>> failoverGroups;
    private final Supplier<List<ConflictingBrokers>> nameConflicts;
    private final Function<RouteView, Losses> losses;

    /** @param controllerPort 0 if failover is off at this node */
    NativeReplies(
            NodeInfo nodeInfo,
            LeadershipWatch leadership,
            LeaderAge leaderAge,
            Supplier<NodeCondition> condition,
            BrokerActivity liveness,
            SkippedTopics skippedTopics,
            StateAudit audit,
            Supplier<EventHistory> events,
            int controllerPort,
            Supplier<List<FailoverStatus>> failoverGroups,
            Supplier<List<ConflictingBrokers>> nameConflicts,
            Function<RouteView, Losses> losses) {
        this.nodeInfo = nodeInfo;
        this.leadership = leadership;
        this.leaderAge = leaderAge;
        this.condition = condition;
        this.liveness = liveness;
        this.skippedTopics = skippedTopics;
        this.audit = audit;
        this.events = events;
        this.controllerPort = controllerPort;
        this.failoverGroups = failoverGroups;
        this.nameConflicts = nameConflicts;
        this.losses = losses;
    }

    NodeStatus status(RouteView view, boolean showsCallers, boolean withGroups) {
        Leadership raft = leadership.current();
        NodeCondition health = condition.get();
        NodeStatus.Builder status = NodeStatus.newBuilder()
                .setClusterId(nodeInfo.history().id().toString())
                .setConfiguredClusterId(nodeInfo.clusterId())
                .addAllAncestorIds(nodeInfo.history().ancestors().stream()
                        .map(UUID::toString)
                        .toList())
                .setNodeId(nodeInfo.self().id().value())
                .setRemotingAddress(nodeInfo.self().remoting().toString())
                .setRaftAddress(nodeInfo.self().raft().toString())
                .setRole(raft.role().name())
                .setTerm(raft.term().number())
                .setLeaderId(raft.leader().map(leader -> leader.id().value()).orElse(""))
                .setAppliedIndex(view.at().index().value())
                .setDigest(view.at().digest().toString())
                .setLeaderAgeMillis(leaderAge.millis())
                .setBrokers(view.brokerCount())
                .setFencedBrokers(fencedBrokers(view))
                .setTopics(view.topicCount())
                .setProcessId(nodeInfo.processId())
                .setVersion(nodeInfo.version())
                .setReady(health.ready())
                .setProvisionalRoutes(health.provisionalRoutes())
                .addAllTroubles(health.troubles())
                .addAllWarnings(health.warnings())
                .setAccessMode(health.security().accessMode())
                .setAccessPolicyDigest(health.security().accessPolicyDigest())
                .setRaftTlsMode(health.security().raftTlsMode())
                .setControllerPort(controllerPort)
                .setHttpPort(nodeInfo.httpPort())
                .setOuterPort(nodeInfo.outerPort())
                .setOuterWithoutVipChannel(
                        view.configuration().settings().isOn(ClusterSetting.OUTER_WITHOUT_VIP_CHANNEL));
        if (withGroups && raft.isLeader()) { // a follower may not get every broker's heartbeats
            GroupReport groups = new GroupReport(failoverGroups.get(), view);
            status.addAllGroupProblems(groups.problems()).addAllGroupWarnings(groups.warnings());
            status.addAllAddressWarnings(new OuterAddressReport(view).warnings());
            nameConflicts.get().forEach(pair -> status.addNameConflicts(pair.finding()));
        }
        List<String> restricted = health.security().operatorWarnings();
        if (showsCallers) {
            status.addAllWarnings(restricted);
        } else if (!restricted.isEmpty()) {
            status.addWarnings(HiddenCallers.WARNING);
        }
        Membership membership = view.configuration().membership();
        for (ClusterMember row : membership.orElseExpect(nodeInfo.members())) {
            Member member = row.id().equals(nodeInfo.self().id()) ? nodeInfo.self() : row.addresses();
            boolean votes = membership.equals(Membership.NONE)
                    || row.admission()
                            .filter(admitted -> admitted.role() == MemberRole.VOTER)
                            .isPresent();
            status.addMembers(NodeMember.newBuilder()
                    .setNodeId(member.id().value())
                    .setRemotingAddress(member.remoting().toString())
                    .setRaftAddress(member.raft().toString())
                    .setNonVoter(!votes));
        }
        return status.build();
    }

    NodeStatus losses(RouteView view) {
        return NodeStatus.newBuilder().setLosses(losses.apply(view)).build();
    }

    private static int fencedBrokers(RouteView view) {
        return (int) view.groups().stream()
                .flatMap(group -> group.replicas().values().stream())
                .filter(ReplicaRecord::isFenced)
                .count();
    }

    DigestReply digestAt(long index) {
        StateAudit.Range known = audit.known();
        DigestReply.Builder reply =
                DigestReply.newBuilder().setOldestIndex(known.oldest()).setNewestIndex(known.newest());
        audit.digestAt(index).ifPresent(digest -> reply.setKnown(true).setDigest(digest));
        return reply.build();
    }

    RegisteredBrokers brokers(RouteView view) {
        FenceReasons reasons = new FenceReasons(view, events);
        OuterAddresses outer = view.configuration().addresses(AddressView.OUTER);
        RegisteredBrokers.Builder table =
                RegisteredBrokers.newBuilder().setIndex(view.at().index().value());
        for (GroupView group : view.groups()) {
            for (ReplicaRecord replica : group.replicas().values()) {
                BrokerRow.Builder row = broker(group, replica, reasons, outer);
                addClosedTopics(row, view, group, replica);
                table.addBrokers(row);
            }
            if (group.isMasked()) {
                table.addMasks(WriteMask.newBuilder()
                        .setBrokerName(group.name().value())
                        .setSinceMillis(group.row().mask().sinceMillis())
                        .setDrained(group.row().mask().drained()));
            }
        }
        return table.addAllGroups(failoverGroups.get()).build();
    }

    KvNamespaces kvNamespaces(RouteView view) {
        KvNamespaces.Builder reply =
                KvNamespaces.newBuilder().setIndex(view.at().index().value());
        view.configuration().namespaces().forEach(namespace -> reply.addNames(namespace.value()));
        return reply.build();
    }

    RecountReply recount(long index) {
        Optional<StateAudit.Recount> recount = audit.recount(index);
        if (recount.isEmpty()) {
            return RecountReply.getDefaultInstance();
        }
        return RecountReply.newBuilder()
                .setKnown(true)
                .setRunningDigest(recount.get().running())
                .setRowsDigest(recount.get().rows())
                .setViewDigest(recount.get().view())
                .addAllRowBuckets(recount.get().rowBuckets())
                .addAllViewBuckets(recount.get().viewBuckets())
                .build();
    }

    BucketReply bucket(long index, int bucket) {
        Optional<StateAudit.Bucket> found = audit.bucket(index, bucket);
        if (found.isEmpty()) {
            return BucketReply.getDefaultInstance();
        }
        return BucketReply.newBuilder()
                .setKnown(true)
                .addAllRows(rows(found.get().rows()))
                .addAllViewRows(rows(found.get().viewRows()))
                .build();
    }

    private BrokerRow.Builder broker(
            GroupView group, ReplicaRecord replica, FenceReasons reasons, OuterAddresses outer) {
        BrokerLiveness lease = liveness.describe(replica.key(), replica.epoch());
        GroupRecord.Mask mask = group.row().mask();
        ReplicaRecord.Fence fence = replica.fence();
        return BrokerRow.newBuilder()
                .setCluster(replica.cluster().value())
                .setName(replica.key().name().value())
                .setId(replica.key().id().value())
                .setAddress(replica.address().value())
                .setOuterAddress(outer.find(group.name(), replica.address())
                        .map(HostPort::toString)
                        .orElse(""))
                .setEpoch(replica.epoch().index())
                .setDataStateVersion(replica.dataVersion().stateVersion())
                .setDataTimestamp(replica.dataVersion().timestamp())
                .setDataCounter(replica.dataVersion().counter())
                .setHaAddress(replica.haServerAddress() == null ? "" : replica.haServerAddress())
                .setHeartbeatTimeoutMillis(replica.heartbeatTimeoutMillis())
                .setZone(replica.zone() == null ? "" : replica.zone())
                .setActingMaster(replica.actingMaster() == ActingMaster.ENABLED)
                .setTopics(group.topicCount())
                .addAllSkippedTopics(skippedTopics.of(replica).stream()
                        .map(topic -> SkippedTopicRow.newBuilder()
                                .setName(topic.name())
                                .setReason(topic.reason())
                                .build())
                        .toList())
                .setLeaseLeftMillis(lease.leaseLeftMillis())
                .setHeardAgeMillis(lease.contactAgeMillis())
                .setHeardBy(lease.contactNode())
                .setMaskSinceMillis(mask == null ? 0 : mask.sinceMillis())
                .setPathProven(lease.isAddressProven())
                .setNoFenceReason(lease.noFenceReason())
                .setAnswersOnChannel(lease.path() == ProbePath.CHANNEL)
                .setNotes(lease.notes())
                .setFenced(fence != null)
                .setFencedSinceMillis(fence == null ? 0 : fence.sinceMillis())
                .setFenceReason(fence == null ? "" : reasons.of(fence))
                .setFenceCause(fence == null ? "" : fence.cause().label());
    }

    /** A fenced master that routes omit is closed for all its topics, whose names would say nothing more. */
    private static void addClosedTopics(BrokerRow.Builder row, RouteView view, GroupView group, ReplicaRecord replica) {
        if (replica.equals(group.silentMaster())) {
            List<String> closed =
                    view.topicsClosedByFence(group).map(TopicName::value).toList();
            row.setClosedTopics(closed.size());
            closed.stream().sorted().limit(CLOSED_TOPIC_NAMES_MAX).forEach(row::addClosedTopicNames);
        } else if (replica.isFenced() && replica.key().id().isMaster()) {
            row.setClosedTopics(group.topicCount());
        }
    }

    private static List<RowDigest> rows(List<StateAudit.Row> rows) {
        return rows.stream()
                .map(row -> RowDigest.newBuilder()
                        .setKey(row.key())
                        .setDigest(row.digest())
                        .build())
                .toList();
    }
}
