package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.util.List;

/** Builds the liveness messages that tests send and expect. */
public final class LivenessSamples {
    private LivenessSamples() {}

    public static HeartbeatReport report(
            NodeId from, List<HeartbeatReport.Entry> contacts, List<HeartbeatReport.Entry> disconnects) {
        return HeartbeatReport.newBuilder()
                .setFrom(from.value())
                .addAllContacts(contacts)
                .addAllDisconnects(disconnects)
                .build();
    }

    public static HeartbeatReport.Entry contact(BrokerKey broker, Epoch epoch, long ageMillis) {
        return LivenessMessages.entry(broker, epoch, ageMillis).build();
    }

    public static HeartbeatReport.Entry disconnect(BrokerKey broker, Epoch epoch, long ageMillis, long periodMillis) {
        return LivenessMessages.entry(broker, epoch, ageMillis)
                .setPeriodMillis(periodMillis)
                .build();
    }

    public static HeartbeatReportResult accepted(Term term, LogIndex leaderIndex) {
        return HeartbeatReportResult.newBuilder()
                .setAccepted(true)
                .setTerm(term.number())
                .setLeaderIndex(leaderIndex.value())
                .build();
    }

    public static LivenessQuery query(NodeId from, Term term, List<LivenessQuery.Suspect> suspects) {
        return LivenessQuery.newBuilder()
                .setFrom(from.value())
                .setTerm(term.number())
                .addAllSuspects(suspects)
                .build();
    }

    public static LivenessQuery.Suspect suspect(BrokerKey broker, Epoch epoch, boolean dial) {
        return LivenessMessages.suspect(broker, epoch).setDial(dial).build();
    }

    public static LivenessReply reply(NodeId from, List<LivenessReply.Observation> observations) {
        return LivenessReply.newBuilder()
                .setFrom(from.value())
                .addAllObservations(observations)
                .build();
    }

    /** Returns a reply that says the same of each suspect. The age is -1 if there was no heartbeat. */
    public static LivenessReply replyTo(
            LivenessQuery query, NodeId from, long ageMillis, int channels, boolean answers) {
        return reply(
                from,
                query.getSuspectsList().stream()
                        .map(each -> observation(each, ageMillis, channels, answers))
                        .toList());
    }

    /** @param ageMillis the exact age of the last heartbeat; -1 if there was none */
    public static LivenessReply.Observation observation(
            BrokerKey broker, Epoch epoch, long ageMillis, int channels, boolean answers) {
        return observation(suspect(broker, epoch, false), ageMillis, channels, answers);
    }

    /** @param ageMillis the exact age of the last heartbeat; -1 if there was none */
    public static LivenessReply.Observation observation(
            LivenessQuery.Suspect suspect, long ageMillis, int channels, boolean answers) {
        LivenessReply.Observation.Builder observation = LivenessReply.Observation.newBuilder()
                .setRegistration(suspect.getRegistration())
                .setChannels(channels)
                .setAnswers(answers);
        if (ageMillis >= 0) {
            observation.setContactAgeMillis(ageMillis).setContactAgeMaxMillis(ageMillis);
        }
        return observation.build();
    }
}
