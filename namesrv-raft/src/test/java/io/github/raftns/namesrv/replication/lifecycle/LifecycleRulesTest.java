package io.github.raftns.namesrv.replication.lifecycle;

import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.HISTORY;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.THREE;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.damaged;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.empty;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.follower;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.id;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.leader;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.state.cluster.Bootstrap;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LifecycleRulesTest {
    private final ManualTime time = new ManualTime();
    private Bootstrap bootstrap = Bootstrap.ALL;
    private Optional<BackupSummary> backup = Optional.empty();

    private LifecycleRules rules(ReportBuilder self) {
        BackupSource backups = new BackupSource() {
            @Override
            public boolean isConfigured() {
                return backup.isPresent();
            }

            @Override
            public BackupSummary verify() {
                return backup.orElseThrow();
            }
        };
        return new LifecycleRules(
                new FoundingRules(self.settings(bootstrap), backups, () -> new UUID(0, 9), time, () -> false));
    }

    private Step next(ReportBuilder self, ReportBuilder... others) throws CannotRun {
        return rules(self).next(self.hearing(others));
    }

    private String waits(ReportBuilder self, ReportBuilder... others) throws CannotRun {
        return ((Step.Wait) next(self, others)).why();
    }

    private String refuses(ReportBuilder self, ReportBuilder... others) throws CannotRun {
        return ((Step.Refuse) next(self, others)).why();
    }

    @Test
    void aFirstStartNamesTheNodesThatItWaitsFor() throws CannotRun {
        assertThat(waits(empty(1), empty(2)))
                .isEqualTo("waiting for the nodes [n3=host-3:9876:9877]: a first start needs every node in raft.peers");
    }

    @Test
    void aFirstStartPointsAtANodeWithAnotherClusterId() throws CannotRun {
        MemberReports reports = new MemberReports(
                empty(1).report(), List.of(), List.of(member(2).raft()));

        assertThat(((Step.Wait) rules(empty(1)).next(reports)).why())
                .contains("[host-2:9877] have another raft.clusterId");
    }

    @Test
    void differentListsPreventAFirstStart() throws CannotRun {
        assertThat(waits(empty(1), empty(2).listing(1, 2), empty(3)))
                .contains("[n1, n2, n3] here but [n1, n2] on node n2");
    }

    @Test
    void twoNodesWithOneIdPreventAFirstStart() throws CannotRun {
        assertThat(waits(empty(1), empty(2), empty(2), empty(3))).contains("the same raft.nodeId");
    }

    @Test
    void differentBackupsPreventARestore() throws CannotRun {
        assertThat(waits(empty(1), empty(2).restoring("a"), empty(3).restoring("b")))
                .contains("different backups on the nodes [n2, n3]");
    }

    @Test
    void theNodeThatNamesABackupFoundsOnceItHasVerifiedIt() throws CannotRun {
        assertThat(waits(empty(1), empty(2), empty(3).restoring(""))).contains("is being verified");
        assertThat(waits(empty(1), empty(2), empty(3).restoring("a")))
                .isEqualTo("waiting for node n3 to found the cluster");
    }

    @Test
    void aMajorityIsEnoughForAFirstStartIfConfiguredButNeverForARestore() throws CannotRun {
        bootstrap = Bootstrap.MAJORITY;

        assertThat(next(empty(1), empty(2))).isInstanceOf(Step.StorePromise.class);
        assertThat(waits(empty(1), empty(2).restoring("a"))).contains("a restore needs every node");
    }

    @Test
    void aBackupOfANewerFeatureLevelIsRefused() {
        backup = Optional.of(new BackupSummary("a", HISTORY.id(), 6));

        assertThatThrownBy(() -> next(empty(1)))
                .isInstanceOf(CannotRun.class)
                .hasMessageContaining("restore it with a newer release");
    }

    @Test
    void aFirstStartChoosesTheHighestLevelThatAllListedNodesSupport() throws CannotRun {
        bootstrap = Bootstrap.MAJORITY;

        assertThat(foundedLevel(agreeing(1), agreeing(2), agreeing(3))).isEqualTo(7);
        assertThat(foundedLevel(agreeing(1), agreeing(2), empty(3).supporting(6)))
                .isEqualTo(6);
    }

    @Test
    void aFirstStartClosesTheRaftPortEvenIfAListedNodeIsNotHeard() throws CannotRun {
        bootstrap = Bootstrap.MAJORITY;

        assertThat(foundedLevel(agreeing(1), agreeing(2))).isEqualTo(Membership.TLS_FEATURE_LEVEL);
    }

    @Test
    void aRestoreKeepsTheLevelOfItsBackup() throws CannotRun {
        backup = Optional.of(new BackupSummary("a", HISTORY.id(), 6));

        assertThat(foundedLevel(agreeing(1).restoring("a"), agreeing(2), agreeing(3)))
                .isEqualTo(6);
    }

    @Test
    void aMigrationClosesTheRaftPort() throws CannotRun {
        DiskState.Condition former = DiskState.Condition.FORMAT_ONE;

        assertThat(foundedLevel(
                        agreeing(1).condition(former),
                        agreeing(2).condition(former),
                        agreeing(3).condition(former)))
                .isEqualTo(Membership.TLS_FEATURE_LEVEL);
    }

    /** Returns a node that supports level 7 and has agreed that node 1 founds. */
    private static ReportBuilder agreeing(int number) {
        return empty(number).supporting(7).promising(new Promise(id(1), new UUID(0, 9)));
    }

    private int foundedLevel(ReportBuilder founder, ReportBuilder... others) throws CannotRun {
        LifecycleRules rules = rules(founder);
        rules.next(founder.hearing(others));
        time.advance(Duration.ofMinutes(1));
        return ((Step.Found) rules.next(founder.hearing(others))).founding().featureLevel();
    }

    @Test
    void bootstrapNeverFoundsNothingButStillJoins() throws CannotRun {
        bootstrap = Bootstrap.NEVER;

        assertThat(waits(empty(1), empty(2), empty(3))).contains("raft.bootstrap=never");
        assertThat(next(empty(1), leader(2), follower(3))).isInstanceOf(Step.Join.class);
    }

    @Test
    void anEmptyNodeDoesNotJoinALeaderThatHasJustLostItsMajority() throws CannotRun {
        assertThat(waits(empty(1), leader(2), empty(3))).contains("waiting to hear a majority");
    }

    @Test
    void aFounderListensForTheMembersOfALargerClusterFirst() throws CannotRun {
        Promise promise = new Promise(id(1), HISTORY.id());
        MemberReports agreed =
                empty(1).promising(promise).hearing(empty(2).promising(promise), empty(3).promising(promise));
        LifecycleRules rules = rules(empty(1));

        assertThat(rules.next(agreed)).isInstanceOf(Step.Wait.class);
        time.advance(Duration.ofMillis(1_500)); // the gap between two Hello requests while a host is silent
        assertThat(rules.next(agreed)).isInstanceOf(Step.Wait.class);
        time.advance(Duration.ofMillis(500));
        assertThat(rules.next(agreed)).isInstanceOf(Step.Found.class);
    }

    @Test
    void aNodeThatWasHeardWithDataPreventsAFoundingUntilItReportsEmpty() throws CannotRun {
        bootstrap = Bootstrap.MAJORITY;
        LifecycleRules rules = rules(empty(1));
        rules.next(empty(1).hearing(empty(2), follower(3)));

        assertThat(((Step.Wait) rules.next(empty(1).hearing(empty(2)))).why()).contains("[n3]", "ns recover");
        assertThat(rules.next(empty(1).hearing(empty(2), empty(3)))).isInstanceOf(Step.StorePromise.class);
    }

    @Test
    void aPromiseIsKeptUntilItsFounderHasWithdrawnIt() throws CannotRun {
        ReportBuilder promised = empty(1).promising(new Promise(id(3), HISTORY.id()));

        assertThat(waits(promised, empty(2))).contains("node n3");
        assertThat(next(promised, empty(2), empty(3))).isEqualTo(new Step.StorePromise(Optional.empty()));
    }

    @Test
    void withoutAHealthyMajorityANodeSaysWhatToDo() throws CannotRun {
        assertThat(waits(empty(1), empty(2), follower(3))).contains("[n3]", "ns recover", "raft.restoreFrom");
        assertThat(waits(damaged(1), leader(2))).contains("raft/log is cut short", "ns recover");
    }

    @Test
    void aDamagedDirectoryOfAnotherHistoryJoinsAHealthyClusterOnlyIfNothingInItIsReadable() throws CannotRun {
        ReportBuilder stray = damaged(1)
                .in(History.first(new UUID(0, 7)))
                .with(Membership.NONE)
                .listing(1, 2, 3, 4);

        assertThat(next(stray, leader(2), follower(3))).isInstanceOf(Step.Wait.class);
        assertThat(next(stray.lastIndex(0), leader(2), follower(3))).isInstanceOf(Step.Join.class);
    }

    @Test
    void aNodeThatIsNoMemberNamesTheCommandThatAdmitsIt() throws CannotRun {
        assertThat(waits(empty(4), leader(1))).contains("ns member add n4=host-4:9876:9877");
        assertThat(refuses(follower(4), leader(1))).contains("has been removed", "ns member add n4=host-4:9876:9877");
    }

    @Test
    void twoSuccessorsOfOneHistoryRaiseAnAlarmAndAnEmptyNodeJoinsNeither() throws CannotRun {
        ReportBuilder one = leader(1).in(HISTORY.successor(new UUID(0, 3)));
        ReportBuilder other = leader(2).in(HISTORY.successor(new UUID(0, 4)));

        assertThat(LifecycleStatus.running(one.hearing(other), List.of(), List.of(), Optional.empty())
                        .alarms())
                .singleElement()
                .asString()
                .contains("node n2 leads another history");
        assertThat(waits(empty(3), one, other)).contains("more than one cluster");
    }

    @Test
    void aReleaseBelowTheFeatureLevelNeitherRunsNorJoins() throws CannotRun {
        ReportBuilder upgraded = leader(2).with(THREE.withFeatureLevel(6));

        assertThat(refuses(follower(1), upgraded)).contains("feature level 6", "upgrade this node");
        assertThat(refuses(empty(1), upgraded)).contains("feature level 6", "upgrade this node");
    }

    @Test
    void belowTheLowestLevelNoRaftStartsBesideAMemberThatLacksThatLevel() throws CannotRun {
        Membership old = THREE.withFeatureLevel(4);
        ReportBuilder outdated = follower(2).with(old).running("0.5.0").supporting(4);

        assertThat(waits(follower(1).with(old), outdated, leader(3).with(old)))
                .contains("node n2 runs release 0.5.0", "ns upgrade finalize", "stop all nodes");
        assertThat(next(follower(1).with(old), leader(3).with(old))).isEqualTo(new Step.Run());
    }

    @Test
    void aMemberThatLacksTheLowestLevelStopsNoNodeOnceThatLevelIsReached() throws CannotRun {
        Membership old = THREE.withFeatureLevel(4);
        ReportBuilder outdated = follower(2).with(old).supporting(4);

        assertThat(next(follower(1).with(old), outdated, leader(3).with(old.withFeatureLevel(5))))
                .isEqualTo(new Step.Run());
    }

    @Test
    void belowTheLowestLevelANodeIsNotActiveAndNamesTheStepIfTheFormerReleaseLeads() {
        Membership old = THREE.withFeatureLevel(1);
        ReportBuilder self = follower(1).with(old);

        assertThat(statusOf(self, leader(2).with(old).running("0.7.0")).waitingFor())
                .contains("feature level 1", "\"ns upgrade finalize\" on the host of node n2");
        assertThat(statusOf(self, leader(2).with(old)).waitingFor()).contains("waiting for the leader to raise it");
        assertThat(statusOf(self).waitingFor()).contains("no leader", "start the missing members");
    }

    private static LifecycleStatus statusOf(ReportBuilder self, ReportBuilder... others) {
        return LifecycleStatus.running(self.hearing(others), List.of(), List.of(), Optional.empty());
    }

    @Test
    void aMigrationNeedsTheFormerPeersAndAMajorityOfThem() throws CannotRun {
        ReportBuilder old = empty(1).condition(DiskState.Condition.FORMAT_ONE);

        assertThat(waits(old, empty(2))).contains("n2=", "n3=", "ns recover");
        assertThat(refuses(old.listing(1, 2))).contains("a cluster of 3 nodes, but raft.peers lists 2");
    }

    @Test
    void aDifferentPeerListIsOnlyAWarning() {
        LifecycleStatus status =
                LifecycleStatus.running(leader(1).hearing(), List.of(member(1)), List.of(), Optional.empty());

        assertThat(status.isActiveMember()).isTrue();
        assertThat(status.warnings()).singleElement().asString().contains("raft.peers=n1=host-1:9876:9877,n2=");
    }

    @Test
    void aNewMemberThatHasNotAppliedItsOwnAdditionAdvisesNoListWithoutItself() {
        assertThat(statusOf(follower(4), leader(1)).warnings()).isEmpty();
    }
}
