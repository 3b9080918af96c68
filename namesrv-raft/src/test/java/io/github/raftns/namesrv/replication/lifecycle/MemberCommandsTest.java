package io.github.raftns.namesrv.replication.lifecycle;

import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.THREE;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.admitted;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.follower;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.leader;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.peer;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.voter;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.MemberRole;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.rpc.wire.AddMember;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.FinalizeUpgrade;
import io.github.raftns.rpc.wire.PromoteMember;
import io.github.raftns.rpc.wire.RemoveMember;
import io.github.raftns.rpc.wire.TransferLeader;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberCommandsTest {
    private static final Membership WITH_REPLICA = THREE.with(admitted(4, MemberRole.REPLICA));
    private static final Membership THIRD_LEAVING = THREE.with(voter(3).markedLeaving());
    private static final AdminRequest.Builder FINALIZE =
            AdminRequest.newBuilder().setFinalizeUpgrade(FinalizeUpgrade.getDefaultInstance());

    private final RecordingRuntime raft = new RecordingRuntime();

    private AdminReply execute(MemberReports reports, AdminRequest.Builder request) {
        return new MemberCommands(raft.runtime(), reports, request.build())
                .execute()
                .toCompletableFuture()
                .join();
    }

    private void assertRefused(MemberReports reports, AdminRequest.Builder request, String reason) {
        AdminReply reply = execute(reports, request);
        assertThat(reply.getResult()).isEqualTo(AdminResult.REFUSED);
        assertThat(reply.getMessage()).contains(reason);
        assertThat(raft.changes).isEmpty();
    }

    private static MemberReports healthy(Membership membership) {
        return leader(1).with(membership).hearing(follower(2), follower(3));
    }

    private static AdminRequest.Builder add(String id, String host, boolean replica) {
        return AdminRequest.newBuilder()
                .setAddMember(AddMember.newBuilder()
                        .setNodeId(id)
                        .setRemotingAddress(host + ":9876")
                        .setRaftAddress(host + ":9877")
                        .setReplica(replica));
    }

    private static AdminRequest.Builder remove(String id) {
        return AdminRequest.newBuilder()
                .setRemoveMember(RemoveMember.newBuilder().setNodeId(id));
    }

    private static AdminRequest.Builder promote(String id) {
        return AdminRequest.newBuilder()
                .setPromoteMember(PromoteMember.newBuilder().setNodeId(id));
    }

    private static AdminRequest.Builder transfer(String id) {
        return AdminRequest.newBuilder()
                .setTransferLeader(TransferLeader.newBuilder().setNodeId(id));
    }

    @Test
    void malformedAndUnknownCommandsAreRefused() {
        assertRefused(healthy(THREE), add("n 4", "host-4", false), "node id 'n 4'");
        assertRefused(healthy(THREE), add("n4", "::1", false), "is not host:port");
        assertRefused(healthy(THREE), AdminRequest.newBuilder(), "does not know this command");
    }

    @Test
    void anUnknownIdIsAnsweredWithTheMembers() {
        AdminReply reply = execute(healthy(THREE), remove("n9"));

        assertThat(reply.getResult()).isEqualTo(AdminResult.NO_SUCH_MEMBER);
        assertThat(reply.getMessage()).contains("[n1, n2, n3]");
    }

    @Test
    void anAdditionThatContradictsAMemberIsRefusedAndARepeatIsDone() {
        assertRefused(healthy(THREE), add("n4", "host-2", false), "has one of these addresses");
        assertRefused(healthy(THREE), add("n2", "host-9", false), "to move it, restart it");
        assertRefused(healthy(THREE), add("n2", "host-2", true), "remove it before adding it as a replica");
        assertRefused(healthy(WITH_REPLICA), add("n4", "host-4", false), "ns member promote");
        assertRefused(healthy(THIRD_LEAVING), add("n3", "host-3", false), "is being removed");
        assertThat(execute(healthy(THREE), add("n2", "host-2", false)).getResult())
                .isEqualTo(AdminResult.DONE);
    }

    @Test
    void aChangeThatIsNotConfirmedMayBeRepeated() {
        raft.outcome = new Outcome.Unknown("the leader stepped down");

        assertThat(execute(healthy(THREE), add("n4", "host-4", false)).getResult())
                .isEqualTo(AdminResult.UNAVAILABLE);
    }

    @Test
    void aRemovalThatWouldCostTheQuorumIsRefused() {
        MemberReports alone = leader(1)
                .with(THREE.withMembers(List.of(voter(1))))
                .with(voters(1))
                .hearing();

        assertRefused(
                leader(1).hearing(follower(2)), remove("n2"), "would cost the quorum: of the 2 voters left, [n3]");
        assertRefused(alone, remove("n1"), "the only voter");
    }

    @Test
    void aSilentVoterCanBeRemoved() {
        assertThat(execute(leader(1).hearing(follower(2)), remove("n3")).getResult())
                .isEqualTo(AdminResult.PENDING);
        assertThat(raft.changes).containsExactly(new ChangeMembership(THIRD_LEAVING));
    }

    @Test
    void onlyARunningReplicaIsPromoted() {
        assertRefused(healthy(WITH_REPLICA), promote("n4"), "is not running as a replica");
        assertRefused(healthy(THIRD_LEAVING), promote("n3"), "is being removed");
    }

    @Test
    void theLeadershipGoesOnlyToARunningVoter() {
        assertRefused(leader(1).hearing(), transfer(""), "no other voter is running");
        assertRefused(leader(1).hearing(follower(2)), transfer("n3"), "does not answer");
        assertRefused(healthy(WITH_REPLICA), transfer("n4"), "is not a voter");
        assertRefused(healthy(THIRD_LEAVING), transfer("n3"), "is being removed");
    }

    @Test
    void theLeaderChoosesTheSuccessorWithTheNewestLog() {
        assertThat(execute(leader(1).hearing(follower(2).lastIndex(9), follower(3)), transfer(""))
                        .getSuccessor())
                .isEqualTo("n3");
        assertThat(raft.changes).containsExactly(peer(3));
    }

    @Test
    void finalizingNamesTheMembersThatAreSilentOrBehind() {
        assertRefused(leader(1).supporting(6).hearing(follower(2)), FINALIZE, "the members [n2, n3]");
    }

    @Test
    void finalizingRaisesTheLevelToWhatAllSupportAndIsThenDone() {
        MemberReports upgraded = leader(1)
                .supporting(7)
                .hearing(follower(2).supporting(6), follower(3).supporting(6));

        assertThat(execute(upgraded, FINALIZE).getResult()).isEqualTo(AdminResult.PENDING);
        assertThat(execute(healthy(THREE), FINALIZE).getResult()).isEqualTo(AdminResult.DONE);
        assertThat(raft.changes).containsExactly(new ChangeMembership(THREE.withFeatureLevel(6)));
    }
}
