package io.github.raftns.namesrv.replication.leadership;

import static io.github.raftns.namesrv.replication.leadership.LivenessMessages.validated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.UnknownFieldSet;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Term;
import java.util.List;
import org.junit.jupiter.api.Test;

class LivenessMessagesTest {
    private static final BrokerKey BROKER = Brokers.broker("a", 0).identity().key();
    private static final HeartbeatReport.Entry ENTRY = LivenessSamples.contact(BROKER, new Epoch(7), 40);
    private static final HeartbeatReport REPORT = LivenessSamples.report(Nodes.N2.id(), List.of(ENTRY), List.of(ENTRY));
    private static final LivenessQuery.Suspect SUSPECT = LivenessSamples.suspect(BROKER, new Epoch(7), true);
    private static final LivenessQuery QUERY = LivenessSamples.query(Nodes.N1.id(), new Term(3), List.of(SUSPECT));
    private static final LivenessReply REPLY = LivenessSamples.replyTo(QUERY, Nodes.N2.id(), 40, 1, true);

    @Test
    void aReportWithoutASenderOrWithAnImpossibleEntryInAnyListIsRefused() {
        assertRefused(REPORT.toBuilder().clearFrom());
        for (HeartbeatReport.Entry.Builder wrong :
                List.of(ENTRY.toBuilder().clearBrokerName(), ENTRY.toBuilder().setEpoch(-1))) {
            assertRefused(REPORT.toBuilder().addContacts(wrong));
            assertRefused(REPORT.toBuilder().addDisconnects(wrong));
            assertRefused(REPORT.toBuilder().addUncountedDisconnects(wrong));
        }
    }

    @Test
    void aResultWithANumberOutOfRangeIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        validated(HeartbeatReportResult.newBuilder().setTerm(-1).build()));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> validated(
                        HeartbeatReportResult.newBuilder().setLeaderIndex(-1).build()));
    }

    @Test
    void aQueryWithAnImpossibleSenderTermOrSuspectIsRefused() {
        assertRefused(QUERY.toBuilder().clearFrom());
        assertRefused(QUERY.toBuilder().setTerm(-1));
        assertRefused(QUERY.toBuilder().addSuspects(SUSPECT.toBuilder().clearRegistration()));
        assertRefused(QUERY.toBuilder()
                .addSuspects(SUSPECT.toBuilder()
                        .setRegistration(SUSPECT.getRegistration().toBuilder().setEpoch(-1))));
        assertRefused(QUERY.toBuilder().addSuspects(SUSPECT.toBuilder().setFormerProcessAt("")));
    }

    @Test
    void aReplyOfAnotherMemberOrWithAnImpossibleObservationIsRefused() {
        LivenessReply.Observation observation = REPLY.getObservations(0);

        assertRefused(REPLY.toBuilder().setFrom(Nodes.N3.id().value()));
        assertRefused(REPLY.toBuilder().addObservations(observation.toBuilder().clearRegistration()));
        assertRefused(REPLY.toBuilder().addObservations(observation.toBuilder().setContactAgeMillis(-1)));
        assertRefused(REPLY.toBuilder().addObservations(observation.toBuilder().setContactAgeMaxMillis(-1)));
        assertRefused(REPLY.toBuilder().addObservations(observation.toBuilder().setChannels(-1)));
    }

    @Test
    void messagesWithTheFieldsOfALaterReleaseAreAccepted() {
        UnknownFieldSet later = UnknownFieldSet.newBuilder()
                .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                .build();
        HeartbeatReport report = REPORT.toBuilder().setUnknownFields(later).build();
        LivenessQuery query = QUERY.toBuilder().setUnknownFields(later).build();
        LivenessReply reply = REPLY.toBuilder().setUnknownFields(later).build();

        assertThat(validated(report)).isSameAs(report);
        assertThat(validated(query)).isSameAs(query);
        assertThat(validated(reply, Nodes.N2.id())).isSameAs(reply);
    }

    private static void assertRefused(HeartbeatReport.Builder report) {
        assertThatIllegalArgumentException().isThrownBy(() -> validated(report.build()));
    }

    private static void assertRefused(LivenessQuery.Builder query) {
        assertThatIllegalArgumentException().isThrownBy(() -> validated(query.build()));
    }

    private static void assertRefused(LivenessReply.Builder reply) {
        assertThatIllegalArgumentException().isThrownBy(() -> validated(reply.build(), Nodes.N2.id()));
    }
}
