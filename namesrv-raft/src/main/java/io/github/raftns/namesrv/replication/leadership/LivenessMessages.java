package io.github.raftns.namesrv.replication.leadership;

import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.namesrv.wire.LivenessWire.Registration;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;

/**
 * Names brokers in the messages of {@code liveness.proto}, and validates those that arrive from another node.
 *
 * <p>Each {@code validated} method makes every value that a rule may make of the message, and throws
 * {@link IllegalArgumentException} if one is impossible. So a rule never fails on a message that has passed. Unknown
 * fields are ignored, since a later release may add some. Stateless; any thread.
 */
public final class LivenessMessages {
    /** The result of a report that no leader has recorded. */
    public static final HeartbeatReportResult NOT_ACCEPTED = HeartbeatReportResult.getDefaultInstance();

    private LivenessMessages() {}

    /** Begins what a query says about one registration. */
    public static LivenessQuery.Suspect.Builder suspect(BrokerKey broker, Epoch epoch) {
        return LivenessQuery.Suspect.newBuilder()
                .setRegistration(Registration.newBuilder()
                        .setBrokerName(broker.name().value())
                        .setBrokerId(broker.id().value())
                        .setEpoch(epoch.index()));
    }

    /** Begins what a report says about one registration. */
    public static HeartbeatReport.Entry.Builder entry(BrokerKey broker, Epoch epoch, long ageMillis) {
        return HeartbeatReport.Entry.newBuilder()
                .setBrokerName(broker.name().value())
                .setBrokerId(broker.id().value())
                .setEpoch(epoch.index())
                .setAgeMillis(ageMillis);
    }

    public static BrokerKey brokerOf(Registration registration) {
        return new BrokerKey(new BrokerName(registration.getBrokerName()), new BrokerId(registration.getBrokerId()));
    }

    public static BrokerKey brokerOf(HeartbeatReport.Entry entry) {
        return new BrokerKey(new BrokerName(entry.getBrokerName()), new BrokerId(entry.getBrokerId()));
    }

    public static Epoch epochOf(Registration registration) {
        return new Epoch(registration.getEpoch());
    }

    public static Epoch epochOf(HeartbeatReport.Entry entry) {
        return new Epoch(entry.getEpoch());
    }

    public static HeartbeatReport validated(HeartbeatReport report) {
        var _ = new NodeId(report.getFrom());
        report.getContactsList().forEach(LivenessMessages::validate);
        report.getDisconnectsList().forEach(LivenessMessages::validate);
        report.getUncountedDisconnectsList().forEach(LivenessMessages::validate);
        return report;
    }

    public static HeartbeatReportResult validated(HeartbeatReportResult result) {
        var _ = new Term(result.getTerm());
        var _ = new LogIndex(result.getLeaderIndex());
        return result;
    }

    public static LivenessQuery validated(LivenessQuery query) {
        var _ = new NodeId(query.getFrom());
        var _ = new Term(query.getTerm());
        for (LivenessQuery.Suspect suspect : query.getSuspectsList()) {
            validate(suspect.getRegistration());
            if (suspect.hasFormerProcessAt()) {
                var _ = new BrokerAddress(suspect.getFormerProcessAt());
            }
        }
        return query;
    }

    /** @param asked the member that must have sent the reply */
    public static LivenessReply validated(LivenessReply reply, NodeId asked) {
        NodeId from = new NodeId(reply.getFrom());
        if (!from.equals(asked)) {
            throw new IllegalArgumentException("the reply is from " + from + ", not from " + asked);
        }
        for (LivenessReply.Observation each : reply.getObservationsList()) {
            validate(each.getRegistration());
            if (each.getContactAgeMillis() < 0 || each.getContactAgeMaxMillis() < 0 || each.getChannels() < 0) {
                throw new IllegalArgumentException("a liveness reply with a number that is out of range");
            }
        }
        return reply;
    }

    private static void validate(HeartbeatReport.Entry entry) {
        var _ = brokerOf(entry);
        var _ = epochOf(entry);
    }

    private static void validate(Registration registration) {
        var _ = brokerOf(registration);
        var _ = epochOf(registration);
    }
}
