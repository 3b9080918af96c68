package io.github.raftns.namesrv.replication.lifecycle;

import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.THREE;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.follower;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.leader;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.member;
import static io.github.raftns.namesrv.replication.lifecycle.ReportBuilder.voter;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MembershipReconcilerTest {
    private static final UUID FORMER = new UUID(9, 9);

    private final ManualTime time = new ManualTime();
    private final RecordingRuntime raft = new RecordingRuntime();
    private final MembershipReconciler reconciler =
            new MembershipReconciler(raft.runtime(), Duration.ofSeconds(1), time, () -> {});

    @Test
    void aLeaderAdmitsItsOwnDirectoryAgainWhenTheReplacementIsGone() {
        Membership replaced = THREE.with(voter(1).admitting(FORMER));

        reconciler.reconcile(leader(1).with(replaced).hearing(follower(2), follower(3)));

        assertThat(raft.changes).containsExactly(new ChangeMembership(replaced.with(voter(1))));
    }

    @Test
    void anIncarnationAtAnotherAddressIsReplacedOnlyAfterTenElectionTimeoutsOfSilence() {
        Member elsewhere =
                new Member(voter(3).id(), member(9).remoting(), member(9).raft());
        Membership before = THREE.with(voter(3).at(elsewhere).admitting(FORMER));
        MemberReports reports =
                leader(1).with(before).hearing(follower(2), follower(3).with(Membership.NONE));

        reconciler.reconcile(reports);
        time.advance(Duration.ofSeconds(9));
        reconciler.reconcile(reports);
        assertThat(raft.changes).isEmpty();

        time.advance(Duration.ofSeconds(1));
        reconciler.reconcile(reports);
        assertThat(raft.changes).containsExactly(new ChangeMembership(before.with(voter(3))));
    }

    @Test
    void aLeaderRaisesAnOldFeatureLevelFirstAndOnlyToTheLowest() {
        Membership old = THREE.with(voter(1).admitting(FORMER)).withFeatureLevel(1);

        reconciler.reconcile(
                leader(1).supporting(7).with(old).hearing(follower(2).supporting(7)));

        assertThat(raft.changes)
                .containsExactly(new ChangeMembership(old.withFeatureLevel(Membership.LOWEST_FEATURE_LEVEL)));
    }
}
