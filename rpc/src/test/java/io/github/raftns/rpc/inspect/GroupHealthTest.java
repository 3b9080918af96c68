package io.github.raftns.rpc.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupHealthTest {
    private final FailoverStatus.Builder group =
            FailoverStatus.newBuilder().setName("a").setCluster("CL").setMasterId(1);
    private final Map<Long, String> routed = new HashMap<>();

    @Test
    void aGroupWithALiveSlaveInItsSyncStateSetHasNoFinding() {
        replica(1).setInSync(true).setAlive(true);
        replica(2).setInSync(true).setAlive(true);
        replica(3);

        assertThat(health().finding()).isEmpty();
    }

    @Test
    void aNodeThatHasNotHadTimeToHearTheBrokersFindsNothing() {
        replica(1).setInSync(true);
        replica(2).setInSync(true);

        assertThat(health().finding()).isEmpty();
    }

    @Test
    void aDeadReplicaOfTheSyncStateSetIsNoSuccessorAndOnlyItIsToBeStarted() {
        replica(1).setInSync(true).setAlive(true);
        replica(2).setInSync(true);
        replica(3).setAlive(true);

        assertThat(finding().isProblem()).isFalse();
        assertThat(finding().advice())
                .isEqualTo("Start replica 2 at h:2. Wait for replica 3 at h:3 to catch up with the master.");
    }

    @Test
    void onlyTheNewestDeadReplicasAndThoseInSyncAreToBeStartedAndTheOthersAreToBeCleaned() {
        replica(1).setInSync(true).setAlive(true);
        replica(2).setInSync(true);
        replica(3);
        replica(4);
        replica(5).setAddress("h:7");
        replica(6);
        replica(7);

        assertThat(finding().advice())
                .isEqualTo("Start replica 2 at h:2 and replica 6 at h:6 and replica 7 at h:7. If the older replicas are"
                        + " gone for good, run: mqadmin cleanBrokerMetadata -a <CONTROLLER_ADDRESS> -c CL -bn a -b"
                        + " '3;4;5'");
    }

    @Test
    void aMasterWithoutSlavesHasNoSuccessor() {
        replica(1).setInSync(true).setAlive(true);

        assertThat(finding().advice()).isEqualTo("Add a slave.");
    }

    @Test
    void aReplicaThatIsInTheRoutesOrWhoseAddressWasTakenIsNotToBeStarted() {
        replica(1).setInSync(true).setAlive(true);
        replica(2);
        replica(3);
        replica(4).setAddress("h:3").setStarting(true);
        routed.put(2L, "h:2");

        assertThat(finding().advice())
                .contains("Routes show replica 2 at h:2", "controllerAddr")
                .doesNotContain("Start", "replica 3");
    }

    @Test
    void withoutAMasterTheLossOfElectingAnotherReplicaIsNamed() {
        group.setLacksMaster(true);
        replica(1).setInSync(true);
        replica(2).setAlive(true);
        routed.put(2L, "h:2");

        assertThat(finding().isProblem()).isTrue();
        assertThat(finding().line())
                .startsWith("a has no live master. Start replica 1 at h:1. Electing replica 2 at h:2 from outside the"
                        + " SyncStateSet would lose the messages that it lacks.");
    }

    @Test
    void aReplicaOfTheSyncStateSetThatWaitsForItsRoleIsNotToBeStarted() {
        group.setLacksMaster(true);
        replica(1).setInSync(true);
        replica(2).setInSync(true).setStarting(true);

        assertThat(finding().advice())
                .startsWith("An election is due, because replica 2 at h:2 can be elected.")
                .doesNotContain("Start");
    }

    @Test
    void aGroupThatWentBackToFixedRolesIsToBeCleanedAndItsNamesStayText() {
        group.setName("a; b").setCluster("$(c)").setLacksMaster(true);
        replica(1).setInSync(true);
        routed.put(0L, "h:1");

        assertThat(finding().advice())
                .endsWith("mqadmin cleanBrokerMetadata -a <CONTROLLER_ADDRESS> -c '$(c)' -bn 'a; b'")
                .doesNotContain("Start");
    }

    @Test
    void aHeldGroupNeedsAChosenMasterOnlyIfNoneRuns() {
        group.setName("-a").setHeld(true).setReason("it was restored");
        replica(1).setInSync(true).setAlive(true);
        assertThat(finding().line())
                .startsWith("-a is held and gets no election, because it was restored.")
                .endsWith("would be lost, and run: ns failover adopt -- -a");

        routed.put(0L, "h:1");
        assertThat(health().lacksMaster()).isFalse();
        group.getReplicasBuilder(0).setStarting(true);

        assertThat(finding().advice()).endsWith("are lost, and run: ns failover adopt --master <REPLICA> -- -a");
        assertThat(health().lacksMaster()).isTrue();
    }

    @Test
    void aHeldGroupOfWhichOnlyASlaveRunsLacksAMaster() {
        group.setHeld(true);
        replica(1).setInSync(true);
        replica(2).setAlive(true);
        routed.put(2L, "h:2");

        assertThat(finding().line()).contains("It has no live master.", "--master");
    }

    @Test
    void anImportedGroupWhoseMasterStillHasAnotherControllerDoesNotLackOne() {
        group.setHeld(true);
        replica(1).setInSync(true);
        routed.put(0L, "h:1");

        assertThat(health().lacksMaster()).isFalse();
        assertThat(finding().advice()).contains("controllerAddr").doesNotContain("--master");
    }

    private FailoverStatus.Replica.Builder replica(long id) {
        return group.addReplicasBuilder().setId(id).setAddress("h:" + id);
    }

    private GroupHealth health() {
        return new GroupHealth(group.build(), routed);
    }

    private GroupFinding finding() {
        return health().finding().orElseThrow();
    }
}
