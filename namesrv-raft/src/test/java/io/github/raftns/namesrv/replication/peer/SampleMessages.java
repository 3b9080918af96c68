package io.github.raftns.namesrv.replication.peer;

import com.alipay.remoting.exception.CodecException;
import com.alipay.remoting.serialization.Serializer;
import com.alipay.remoting.serialization.SerializerManager;
import com.google.protobuf.UnknownFieldSet;
import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.Hello;
import io.github.raftns.namesrv.replication.lifecycle.HelloReply;
import io.github.raftns.namesrv.replication.lifecycle.NodeReport;
import io.github.raftns.namesrv.replication.lifecycle.Promise;
import io.github.raftns.namesrv.replication.lifecycle.RaftStatus;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.namesrv.state.codec.LeaderRequestCodec;
import io.github.raftns.namesrv.state.codec.OutcomeCodec;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.testing.Memberships;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.namesrv.wire.PeerMessages.LifecycleCall;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.ClusterSummary;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverCall;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.rpc.wire.ListMembers;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** Builds messages for all envelopes. Its main method prints them as the file that {@link ReleasedMessagesTest} reads. */
final class SampleMessages {
    static final String HISTORY = new UUID(1, 2).toString();

    private static final Member NODE = Memberships.VARIED.members().get(1).addresses();
    private static final BrokerKey BROKER = new BrokerKey(new BrokerName("broker-a"), new BrokerId(1));
    private static final Epoch EPOCH = new Epoch(7);

    static final LeaderRequest WRITE =
            new LeaderRequest.Direct(new ChangePermission(BROKER.name(), false, 5), "127.0.0.1:51234");
    static final Outcome OUTCOME = new Outcome.Applied(new LogIndex(300), 12);
    static final HeartbeatReport REPORT = LivenessSamples.report(
            NODE.id(),
            List.of(LivenessSamples.contact(BROKER, EPOCH, 40)),
            List.of(LivenessSamples.disconnect(BROKER, EPOCH, 30, 0)));
    static final HeartbeatReportResult REPORT_RESULT = LivenessSamples.accepted(new Term(4), new LogIndex(300));
    static final LivenessQuery QUERY = LivenessSamples.query(
            NODE.id(),
            new Term(4),
            List.of(
                    LivenessSamples.suspect(BROKER, EPOCH, true),
                    LivenessMessages.suspect(BROKER, Epoch.NONE)
                            .setFormerProcessAt("127.0.0.1:10911")
                            .build()));
    static final LivenessReply QUERY_REPLY = LivenessSamples.reply(
            NODE.id(),
            List.of(
                    LivenessSamples.observation(BROKER, EPOCH, 40, 2, true).toBuilder()
                            .setContactAgeMaxMillis(90)
                            .build(),
                    LivenessSamples.observation(BROKER, Epoch.NONE, -1, 0, false)));
    static final Hello HELLO = new Hello(emptyNode("0.2.0", "", 1), 49);
    static final HelloReply HELLO_REPLY = new HelloReply(runningNode(), Optional.of(new StateDigest(-1, 2)));
    static final AdminRequest ADMIN_REQUEST = AdminRequest.newBuilder()
            .setListMembers(ListMembers.getDefaultInstance())
            .build();

    static final AdminReply ADMIN_REPLY = AdminReply.newBuilder()
            .setResult(AdminResult.DONE)
            .setCluster(ClusterSummary.newBuilder().setLeaderId("1").setFeatureLevel(1))
            .build();

    private static final FailoverStatus GROUP = FailoverStatus.newBuilder()
            .setName("broker-a")
            .setCluster("C1")
            .setHeld(true)
            .setMasterId(1)
            .setMasterAddress("127.0.0.1:10911")
            .setMasterEpoch(2)
            .setSyncStateSetEpoch(3)
            .setNextId(4)
            .addReplicas(FailoverStatus.Replica.newBuilder()
                    .setId(1)
                    .setAddress("127.0.0.1:10911")
                    .setInSync(true)
                    .setAlive(true))
            .setReason("a reason")
            .setSinceMillis(5)
            .build();

    /** Has the fields of all kinds of request. */
    static final FailoverCall FAILOVER_REQUEST = FailoverCall.newBuilder()
            .setRequest(FailoverRequest.newBuilder()
                    .setKind(FailoverRequest.Kind.IMPORT)
                    .setBroker("broker-a")
                    .setCluster("C1")
                    .setId(1)
                    .setAddress("127.0.0.1:10911")
                    .setCheckCode("a code")
                    .setMasterEpoch(2)
                    .setSyncStateSetEpoch(3)
                    .addIds(4)
                    .addNames("broker-b")
                    .setEvenIfAlive(true)
                    .setImported(GROUP))
            .setRequester("127.0.0.1:51234")
            .build();

    static final FailoverAnswer FAILOVER_REPLY = FailoverAnswer.newBuilder()
            .setReply(FailoverReply.newBuilder()
                    .setCode(2011)
                    .setRemark("a remark")
                    .addGroups(GROUP))
            .build();
    static final FailoverCall FAILOVER_QUERY =
            FailoverCall.newBuilder().addNames("broker-a").build();
    static final FailoverAnswer FAILOVER_QUERY_REPLY = FailoverAnswer.newBuilder()
            .addHeard(FailoverAnswer.Heard.newBuilder()
                    .setHeartbeat(FailoverHeartbeat.newBuilder()
                            .setBroker("broker-a")
                            .setCluster("C1")
                            .setId(1)
                            .setAddress("127.0.0.1:10911")
                            .setEpoch(2)
                            .setMaxOffset(3)
                            .setPriority(4)
                            .setTimeoutMillis(10_000))
                    .setAgeMillis(40)
                    .setSteadyMillis(90)
                    .setDisconnected(true))
            .build();

    // The following messages have the fields that 0.4.0 added.
    static final HeartbeatReport REPORT_WITH_PERIOD = LivenessSamples.report(
            NODE.id(), List.of(), List.of(LivenessSamples.disconnect(BROKER, EPOCH, 30, 60_000)));

    static final Hello HELLO_WITH_BUILD = new Hello(emptyNode("0.4.0", "a build", 3), 49);

    static final FailoverAnswer REPLY_WITH_LAG = FailoverAnswer.newBuilder()
            .setReply(FailoverReply.newBuilder()
                    .addGroups(GROUP.toBuilder()
                            .setLacksMaster(true)
                            .setReplicas(
                                    0,
                                    GROUP.getReplicas(0).toBuilder()
                                            .setStarting(true)
                                            .setLagBytes(6))))
            .build();

    static final FailoverCall SENDERS_QUERY =
            FAILOVER_QUERY.toBuilder().addAddresses("127.0.0.1:10911").build();

    static final FailoverAnswer SENDERS_REPLY = FailoverAnswer.newBuilder()
            .addHeard(FAILOVER_QUERY_REPLY.getHeard(0).toBuilder().setDisconnectedMillis(30))
            .addSenders(FailoverAnswer.Sender.newBuilder()
                    .setAddress("127.0.0.1:10911")
                    .setBroker("broker-a")
                    .setAgeMillis(50)
                    .setId(1)
                    .setIdAgeMillis(60))
            .setKnowsSenders(true)
            .build();

    // The following messages have the fields that 0.5.0 added.

    static final FailoverAnswer REPLY_WITH_SHRUNK_LOG = FailoverAnswer.newBuilder()
            .setReply(FailoverReply.newBuilder()
                    .addGroups(GROUP.toBuilder()
                            .setReplicas(0, GROUP.getReplicas(0).toBuilder().setLogShrunk(true))))
            .build();
    static final FailoverAnswer QUERY_REPLY_WITH_HISTORY = FailoverAnswer.newBuilder()
            .addHeard(FAILOVER_QUERY_REPLY.getHeard(0).toBuilder()
                    .setGapMillis(1_000)
                    .setLogHasGrown(true)
                    .setIdleUnregisteredMillis(70)
                    .setUnknownFields(UnknownFieldSet.newBuilder() // these are reserved now
                            .mergeVarintField(9, 2)
                            .mergeVarintField(10, 8)
                            .mergeVarintField(11, 9)
                            .build()))
            .addAddressesWithoutRole("127.0.0.1:10921")
            .build();

    // The following messages have the fields that 0.6.0 added.

    static final HeartbeatReport REPORT_WITH_UNCOUNTED_CLOSE = HeartbeatReport.newBuilder()
            .setFrom(NODE.id().value())
            .addUncountedDisconnects(LivenessSamples.disconnect(BROKER, EPOCH, 30, 0))
            .build();
    static final FailoverAnswer REPLY_WITH_LOST_BYTES = FailoverAnswer.newBuilder()
            .setReply(FailoverReply.newBuilder()
                    .addGroups(GROUP.toBuilder()
                            .setReplicas(
                                    0,
                                    GROUP.getReplicas(0).toBuilder()
                                            .setLogShrunk(true)
                                            .setLostBytes(10))))
            .build();

    private SampleMessages() {}

    public static void main(String[] args) throws CodecException {
        for (Map.Entry<String, String> message : serialized().entrySet()) {
            System.out.println(message.getKey() + "=" + message.getValue());
        }
    }

    static Serializer serializer() {
        EnvelopeSerializer.install();
        return SerializerManager.getSerializer(SerializerManager.Hessian2);
    }

    /** Returns what bolt sends for each message: the envelope's class name and, after a space, its bytes in hexadecimal. */
    static Map<String, String> serialized() throws CodecException {
        Map<String, String> texts = new TreeMap<>();
        for (Map.Entry<String, Envelope> message : envelopes().entrySet()) {
            Envelope envelope = message.getValue();
            texts.put(
                    message.getKey(),
                    envelope.getClass().getName() + " "
                            + HexFormat.of().formatHex(serializer().serialize(envelope)));
        }
        return texts;
    }

    private static Map<String, Envelope> envelopes() {
        Map<String, Envelope> all = new TreeMap<>();
        all.put("write", new ForwardRequest(HISTORY, LeaderRequestCodec.encode(WRITE)));
        all.put("outcome", new ForwardReply("", OutcomeCodec.encode(OUTCOME)));
        all.put("refusal", new ForwardReply("another history", new byte[0]));
        all.put("report", new HeartbeatReportRequest(HISTORY, REPORT.toByteArray()));
        all.put("report-result", new HeartbeatReportReply("", REPORT_RESULT.toByteArray()));
        all.put("query", new LivenessQueryRequest(HISTORY, QUERY.toByteArray()));
        all.put("query-reply", new LivenessQueryReply("", QUERY_REPLY.toByteArray()));
        all.put("hello", request(LifecycleCall.newBuilder().setHello(HelloCodec.toWire(HELLO))));
        all.put(
                "hello-reply",
                new LifecycleReply("", HelloCodec.toWire(HELLO_REPLY).toByteArray()));
        all.put("admin-request", request(LifecycleCall.newBuilder().setAdminRequest(ADMIN_REQUEST.toByteString())));
        all.put("admin-reply", new LifecycleReply("", ADMIN_REPLY.toByteArray()));
        all.put("failover-request", new FailoverCallRequest(HISTORY, FAILOVER_REQUEST.toByteArray()));
        all.put("failover-reply", new FailoverCallReply("", FAILOVER_REPLY.toByteArray()));
        all.put("failover-query", new FailoverCallRequest(HISTORY, FAILOVER_QUERY.toByteArray()));
        all.put("failover-query-reply", new FailoverCallReply("", FAILOVER_QUERY_REPLY.toByteArray()));
        all.put("report-with-period", new HeartbeatReportRequest(HISTORY, REPORT_WITH_PERIOD.toByteArray()));
        all.put("hello-with-build", request(LifecycleCall.newBuilder().setHello(HelloCodec.toWire(HELLO_WITH_BUILD))));
        all.put("failover-reply-with-lag", new FailoverCallReply("", REPLY_WITH_LAG.toByteArray()));
        all.put("failover-senders-query", new FailoverCallRequest(HISTORY, SENDERS_QUERY.toByteArray()));
        all.put("failover-senders-reply", new FailoverCallReply("", SENDERS_REPLY.toByteArray()));
        all.put("failover-reply-with-shrunk-log", new FailoverCallReply("", REPLY_WITH_SHRUNK_LOG.toByteArray()));
        all.put("failover-query-reply-with-history", new FailoverCallReply("", QUERY_REPLY_WITH_HISTORY.toByteArray()));
        all.put(
                "report-with-uncounted-close",
                new HeartbeatReportRequest(HISTORY, REPORT_WITH_UNCOUNTED_CLOSE.toByteArray()));
        all.put("failover-reply-with-lost-bytes", new FailoverCallReply("", REPLY_WITH_LOST_BYTES.toByteArray()));
        return all;
    }

    private static LifecycleRequest request(LifecycleCall.Builder call) {
        return new LifecycleRequest(call.build().toByteArray());
    }

    private static NodeReport emptyNode(String version, String build, int supportedLevel) {
        DiskState disk = DiskState.empty(Optional.of(new Promise(NODE.id(), new UUID(1, 2))));
        return new NodeReport(
                Optional.empty(),
                NODE,
                version,
                build,
                supportedLevel,
                List.of(NODE.id()),
                Optional.of("checksum"),
                disk,
                Optional.empty(),
                "waiting",
                Map.of());
    }

    private static NodeReport runningNode() {
        Optional<UUID> cluster = Optional.of(new UUID(1, 1));
        History history = History.restored(new UUID(1, 3), new UUID(1, 4)).successor(new UUID(1, 2));
        DiskState disk = new DiskState(
                DiskState.Condition.INTACT,
                cluster,
                Optional.of(history),
                Optional.of(new UUID(1, 5)),
                new LogPosition(2, 30),
                Memberships.VARIED,
                3,
                Optional.empty(),
                "no damage");
        RaftConfiguration configuration = new RaftConfiguration(only("a"), only("b"), only("c"));
        RaftStatus raft = new RaftStatus(
                true, 4, configuration, new LogPosition(4, 50), 49, Memberships.VARIED, LogPosition.NONE);
        return new NodeReport(
                cluster, NODE, "0.2.0", "", 1, List.of(), Optional.empty(), disk, Optional.of(raft), "", Map.of());
    }

    private static Set<Peer> only(String id) {
        return Set.of(new Peer(new NodeId(id), new UUID(1, 6)));
    }
}
