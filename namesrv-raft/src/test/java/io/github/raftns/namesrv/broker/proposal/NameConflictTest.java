package io.github.raftns.namesrv.broker.proposal;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.ConflictResult;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NameConflictTest {
    private static final Outcome APPLIED = new Outcome.Applied(new LogIndex(9), 0);
    private static final Brokers MASTER = broker("b").versioned(new DataVersion(4, 0, 0));

    private final InMemoryLog log = new InMemoryLog();

    @BeforeEach
    void registerAMaster() {
        register(MASTER);
    }

    @Test
    void theSameIdFromAnotherAddressIsAConflictWithItsHolder() {
        Brokers claimant = MASTER.at("elsewhere:1");

        assertThat(met(claimant)).contains(new NameConflict(claimant.identity(), MASTER.identity()));
        assertThat(met(claimant).orElseThrow().result(APPLIED)).contains(ConflictResult.TAKEN_OVER);
    }

    @Test
    void theSameNameForAnotherClusterIsAConflictWithAReplicaOfTheFirst() {
        Brokers claimant = broker("b", 1).in("c2");

        assertThat(met(claimant)).contains(new NameConflict(claimant.identity(), MASTER.identity()));
        assertThat(met(claimant).orElseThrow().result(APPLIED)).contains(ConflictResult.SHARED);
    }

    @Test
    void anEarlierStateVersionIsAConflictAndALaterOneAnElection() {
        Brokers elsewhere = MASTER.at("elsewhere:1");

        assertThat(met(elsewhere.versioned(new DataVersion(3, 9, 9)))).isPresent();
        assertThat(met(elsewhere.versioned(new DataVersion(5, 0, 0)))).isEmpty();
    }

    @Test
    void noConflictIsWhatOneBrokerDoesByItself() {
        assertThat(met(MASTER)).as("a renewal").isEmpty();
        assertThat(met(MASTER.versioned(new DataVersion(4, 1, 1)).with("t1")))
                .as("a change")
                .isEmpty();
        assertThat(met(broker("b", 1).at(MASTER.address()))).as("another id").isEmpty();
        assertThat(met(broker("b", 1))).as("a slave that joins").isEmpty();
        assertThat(met(broker("other"))).as("another name").isEmpty();
    }

    @Test
    void aMoveToAnotherClusterIsAConflictOnlyWhenItIsRefused() {
        Brokers moved = MASTER.in("c2");

        NameConflict conflict = met(moved).orElseThrow();

        assertThat(conflict).isEqualTo(new NameConflict(moved.identity(), MASTER.identity()));
        assertThat(conflict.result(APPLIED)).isEmpty();
        assertThat(conflict.result(new Outcome.Refused(Refusal.NAME_TAKEN, ""))).contains(ConflictResult.REFUSED);
    }

    @Test
    void amongSeveralAnotherAddressIsNamedBeforeTheClaimantsOwn() {
        register(broker("b", 1));

        assertThat(met(MASTER.in("c2")))
                .contains(new NameConflict(
                        MASTER.in("c2").identity(), broker("b", 1).identity()));
    }

    @Test
    void aReplicaRegisteredInAnotherClusterMeetsNobodyAgain() {
        Brokers stranger = broker("b", 1).in("c2");
        register(stranger);

        assertThat(met(stranger.versioned(2))).isEmpty();
        assertThat(met(MASTER.with("t1"))).isEmpty();
    }

    @Test
    void onlyADecisionHasAResult() {
        NameConflict conflict = met(MASTER.at("elsewhere:1")).orElseThrow();

        assertThat(conflict.result(new Outcome.Refused(Refusal.NAME_TAKEN, ""))).contains(ConflictResult.REFUSED);
        assertThat(conflict.result(new Outcome.Refused(Refusal.NEWER_STATE_VERSION, "")))
                .contains(ConflictResult.REFUSED);
        assertThat(conflict.result(new Outcome.Refused(Refusal.BASE_MOVED, ""))).isEmpty();
        assertThat(conflict.result(new Outcome.Refused(Refusal.TOO_LARGE, ""))).isEmpty();
        assertThat(conflict.result(new Outcome.NotLeader(""))).isEmpty();
        assertThat(conflict.result(new Outcome.Overloaded(""))).isEmpty();
        assertThat(conflict.result(new Outcome.Unknown(""))).isEmpty();
        assertThat(conflict.result(new Outcome.Unchanged(new LogIndex(1)))).isEmpty();
    }

    private Optional<NameConflict> met(Brokers claimant) {
        return NameConflict.between(log.views().view(), claimant.registration());
    }

    private void register(Brokers broker) {
        log.append(new RegisterBroker(broker.registration(), null, true, 0));
    }
}
