package io.github.raftns.namesrv.replication.lifecycle;

import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.HISTORY;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.THREE;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.damaged;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.empty;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.follower;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.id;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.leader;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.member;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.voter;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.RecoverCluster;
import io.github.raftns.rpc.wire.RecoveryPlan;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RecoveryPlannerTest {
    private static final String CONFIRM = HISTORY.id().toString();
    private static final List<Member> LISTED = List.of(member(1), member(2), member(3));

    private static RecoveryPlanner.Result plan(MemberReports reports, String confirm, String... lost) {
        return new RecoveryPlanner(reports, LISTED)
                .plan(RecoverCluster.newBuilder()
                        .setConfirm(confirm)
                        .addAllLost(List.of(lost))
                        .build());
    }

    private static AdminReply reply(MemberReports reports, String confirm, String... lost) {
        return ((RecoveryPlanner.FinalReply) plan(reports, confirm, lost)).reply();
    }

    private static void assertRefused(AdminReply reply, String reason) {
        assertThat(reply.getResult()).isEqualTo(AdminResult.REFUSED);
        assertThat(reply.getMessage()).contains(reason);
    }

    @Test
    void aClusterThatHasOrCanElectALeaderIsNotRecovered() {
        assertRefused(reply(follower(1).hearing(leader(2)), CONFIRM, "n3"), "node n2 leads");
        assertRefused(reply(follower(1).hearing(follower(2)), CONFIRM, "n3"), "a majority of the voters answers");
    }

    @Test
    void aRepeatThatOnlyWaitsNeverBeginsASecondRecovery() {
        RecoveryPlanner.Result result = new RecoveryPlanner(follower(1).hearing(), LISTED)
                .plan(RecoverCluster.newBuilder()
                        .setConfirm(CONFIRM)
                        .addAllLost(List.of("n2", "n3"))
                        .setWaitOnly(true)
                        .build());

        assertThat(((RecoveryPlanner.FinalReply) result).reply().getResult()).isEqualTo(AdminResult.PENDING);
    }

    @Test
    void theLeaderOfAnUnrelatedHistoryDoesNotPreventARecovery() {
        MemberReports reports = follower(1).hearing(leader(2).in(History.first(new UUID(0, 9))));

        assertThat(plan(reports, CONFIRM, "n3")).isInstanceOf(RecoveryPlanner.Confirmed.class);
    }

    @Test
    void aSourceThatHasStoppedItsRuntimeRemainsTheSource() {
        NodeReport running = follower(1).report();
        NodeReport stopped = running.stopped(running.disk(), "restarting the Raft node");
        MemberReports reports = new MemberReports(empty(2).report(), List.of(stopped), List.of());

        assertThat(stopped.lastLog()).isEqualTo(running.lastLog());
        assertThat(((RecoveryPlanner.Confirmed) plan(reports, CONFIRM, "n3")).source())
                .isEqualTo(stopped);
    }

    @Test
    void aSurvivorOfTheFormerReleaseMustBeUpgradedFirst() {
        MemberReports reports =
                follower(1).supporting(Membership.TLS_FEATURE_LEVEL).hearing(empty(2));

        assertRefused(reply(reports, CONFIRM, "n3"), "the nodes [n2] run a release that cannot join");
    }

    @Test
    void anUnknownIdAmongTheLostIsRefused() {
        assertRefused(
                reply(follower(1).hearing(), CONFIRM, "n2", "n3", "n9"),
                "--lost names n9, but the members are [n1, n2, n3]");
    }

    @Test
    void aMajorityThatCanMigrateIsNotRecovered() {
        MemberReports reports = empty(1).condition(DiskState.Condition.FORMAT_ONE)
                .hearing(empty(2).condition(DiskState.Condition.FORMAT_ONE));

        assertRefused(reply(reports, CONFIRM, "n3"), "a majority of the voters answers");
    }

    @Test
    void aRecoveryNeedsDataOfExactlyOneHistory() {
        assertRefused(reply(empty(1).hearing(empty(2)), ""), "no node that answers has readable data");
        assertRefused(
                reply(empty(1).hearing(follower(2), follower(3).in(History.first(new UUID(0, 9)))), ""),
                "different histories");
    }

    @Test
    void thePlanNamesTheNewestLogTheSilentVotersAndWhatMayBeLost() {
        RecoveryPlan plan =
                reply(follower(1).hearing(damaged(2).lastIndex(12)), "").getPlan();

        assertThat(plan.getSourceId()).isEqualTo("n2");
        assertThat(plan.getSilentVotersList()).containsExactly("n3");
        assertThat(String.join("\n", plan.getMayBeLostList())).contains("after entry 12", "raft/log is cut short");
    }

    @Test
    void anIntactDirectoryIsPreferredToADamagedOneWithTheSameLog() {
        assertThat(reply(damaged(1).hearing(follower(2)), "").getPlan().getSourceId())
                .isEqualTo("n2");
    }

    @Test
    void theOperatorMustNameTheHistoryAndEverySilentVoter() {
        MemberReports alone = follower(1).hearing();

        assertRefused(reply(alone, "yes", "n2", "n3"), "--confirm must name the history of the plan, " + CONFIRM);
        assertRefused(reply(alone, CONFIRM, "n2"), "the voters [n3] do not answer");
        assertThat(plan(alone, CONFIRM, "n2", "n3")).isInstanceOf(RecoveryPlanner.Confirmed.class);
    }

    @Test
    void aRepeatedConfirmationReportsProgressInsteadOfRecoveringAgain() {
        History successor = HISTORY.successor(new UUID(0, 9));

        assertThat(reply(follower(1).in(successor).hearing(), CONFIRM).getResult())
                .isEqualTo(AdminResult.PENDING);
        assertThat(reply(leader(1).in(successor).hearing(), CONFIRM).getResult())
                .isEqualTo(AdminResult.DONE);
    }

    @Test
    void theSuccessorExpectsAllMembersButTheLeavingOnes() {
        MemberReports reports =
                follower(1).with(THREE.with(voter(3).markedLeaving())).hearing();

        Founding founding = new RecoveryPlanner(reports, LISTED).founding(HISTORY, new UUID(0, 9));

        assertThat(founding.history().replaces(HISTORY)).isTrue();
        assertThat(founding.members()).extracting(ClusterMember::id).containsExactly(id(1), id(2));
    }

    @Test
    void aRecoveryKeepsTheLevelThoughItsSourceSupportsAHigherOne() {
        MemberReports reports = ReportBuilder.follower(1)
                .supporting(7)
                .with(ReportBuilder.THREE.withFeatureLevel(6))
                .hearing();

        Founding founding = new RecoveryPlanner(reports, List.of()).founding(ReportBuilder.HISTORY, new UUID(0, 9));

        assertThat(founding.featureLevel()).isEqualTo(6);
    }
}
