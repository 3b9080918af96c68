package io.github.raftns.namesrv.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.UnknownFieldSet;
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
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.namesrv.testing.Memberships;
import io.github.raftns.namesrv.wire.PeerMessages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class HelloCodecTest {
    private static final Member NODE = Memberships.VARIED.members().get(1).addresses();
    private static final Hello EMPTY = new Hello(
            new NodeReport(
                    Optional.empty(),
                    NODE,
                    "1.0",
                    "0123456789ab",
                    1,
                    List.of(),
                    Optional.empty(),
                    DiskState.empty(Optional.empty()),
                    Optional.empty(),
                    "",
                    Map.of()),
            0);

    @Test
    void theReportOfAnEmptyNodeArrivesWhole() {
        DiskState disk = DiskState.empty(Optional.of(new Promise(NODE.id(), UUID.randomUUID())));
        NodeReport report = new NodeReport(
                Optional.empty(),
                NODE,
                "1.0",
                "0123456789ab",
                1,
                List.of(NODE.id()),
                Optional.of(""),
                disk,
                Optional.empty(),
                "waiting",
                Map.of());

        assertThat(HelloCodec.helloOf(HelloCodec.toWire(new Hello(report, 0)))).isEqualTo(new Hello(report, 0));
        HelloReply reply = new HelloReply(report, Optional.empty());
        assertThat(HelloCodec.replyOf(HelloCodec.toWire(reply))).isEqualTo(reply);
    }

    @Test
    void theReportOfARunningNodeArrivesWhole() {
        Optional<UUID> cluster = Optional.of(UUID.randomUUID());
        History history = History.restored(UUID.randomUUID(), UUID.randomUUID()).successor(UUID.randomUUID());
        DiskState disk = new DiskState(
                DiskState.Condition.INTACT,
                cluster,
                Optional.of(history),
                Optional.of(UUID.randomUUID()),
                new LogPosition(2, 30),
                Memberships.VARIED,
                3,
                Optional.empty(),
                "none");
        RaftStatus raft = new RaftStatus(
                true,
                4,
                new RaftConfiguration(Set.of(peer("a")), Set.of(peer("b")), Set.of(peer("c"))),
                new LogPosition(4, 50),
                49,
                Memberships.VARIED.markedEstablished(),
                new LogPosition(3, 48));
        HelloReply reply = new HelloReply(
                new NodeReport(
                        cluster,
                        NODE,
                        "1.0",
                        "0123456789ab",
                        2,
                        List.of(),
                        Optional.empty(),
                        disk,
                        Optional.of(raft),
                        "",
                        Map.of(peer("d"), new LogPosition(2, 7))),
                Optional.of(StateDigest.EMPTY));

        assertThat(HelloCodec.replyOf(HelloCodec.toWire(reply))).isEqualTo(reply);
    }

    @Test
    void aHelloWithoutAReportIsRefused() {
        assertThatThrownBy(() -> HelloCodec.helloOf(PeerMessages.Hello.getDefaultInstance()))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void theMembershipFieldsOfALaterReleaseAreIgnored() {
        PeerMessages.Hello.Builder wire = HelloCodec.toWire(EMPTY).toBuilder();
        wire.getReportBuilder()
                .getDiskBuilder()
                .getMembershipBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                99,
                                UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                        .build());

        assertThat(HelloCodec.helloOf(wire.build())).isEqualTo(EMPTY);
    }

    @Test
    void aMembershipThatLacksARequiredFieldIsRefused() {
        PeerMessages.Hello.Builder wire = HelloCodec.toWire(EMPTY).toBuilder();
        wire.getReportBuilder().getDiskBuilder().getMembershipBuilder().clearFeatureLevel();

        assertThatThrownBy(() -> HelloCodec.helloOf(wire.build())).hasMessage("Membership.feature_level is missing");
    }

    @Test
    void aReportOfAnIntactDirectoryWithoutItsIdsIsRefused() {
        PeerMessages.Hello.Builder wire = HelloCodec.toWire(EMPTY).toBuilder();
        wire.getReportBuilder().getDiskBuilder().setCondition("INTACT");

        assertThatThrownBy(() -> HelloCodec.helloOf(wire.build())).hasMessageContaining("lacks ids");
    }

    private static Peer peer(String id) {
        return new Peer(new NodeId(id), UUID.randomUUID());
    }
}
