package io.github.raftns.namesrv.broker.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.machine.AppliedBatch;
import io.github.raftns.namesrv.state.machine.Batch;
import io.github.raftns.namesrv.state.machine.StateMachine;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.store.memory.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rule against the changes that the real machine makes of real commands. */
class MinimumIdRuleTest {
    private static final Term TERM = new Term(1);

    private final MemoryStore store = new MemoryStore();
    private final StateMachine machine = new StateMachine(store);
    private final RouteViewHolder views = new RouteViewHolder();

    @BeforeEach
    void switchOn() {
        assertThat(applied(switched(true))).isEmpty();
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void theFirstReplicaCausesNoNotice() {
        assertThat(applied(comes(broker(1)))).isEmpty();
    }

    @Test
    void theFirstReplicaTellsItselfWhenItsIdIsBelowZeroAsInStock() {
        assertThat(applied(comes(broker(-1)))).containsExactly("-1=b--1:10911 ha=b--1:10912 to [b--1:10911]");
    }

    @Test
    void aSmallerIdIsToldToTheOthersWhetherOrNotTheMasterActs() {
        for (ActingMaster acting : ActingMaster.values()) {
            String name = "b-" + acting;
            applied(
                    comes(Brokers.broker(name, 2).acting(acting)),
                    comes(Brokers.broker(name, 1).acting(acting)));
            String at = name + "-0:10911";
            assertThat(applied(comes(Brokers.broker(name, 0).acting(acting))))
                    .containsExactly(
                            "0=" + at + " ha=" + name + "-0:10912 to [" + name + "-1:10911, " + name + "-2:10911]");
        }
    }

    @Test
    void aLargerIdAndARenewalAreToldToNobody() {
        applied(comes(broker(1)));
        assertThat(applied(comes(broker(2)))).isEmpty();
        assertThat(applied(comes(broker(1).versioned(2)), comes(broker(1).versioned(3))))
                .isEmpty();
    }

    @Test
    void anotherAddressOfTheSameIdIsToldToNobody() {
        applied(comes(broker(0)), comes(broker(1)));
        assertThat(applied(comes(broker(0).at("other:10911")))).isEmpty();
    }

    @Test
    void withoutAHaServerTheFieldIsLeftOut() {
        applied(comes(broker(1)));
        assertThat(applied(comes(broker(0).ha(null)))).containsExactly("0=b-0:10911 to [b-1:10911]");
    }

    @Test
    void aSlaveThatBecomesMasterTellsTheRestOrItselfWhenAlone() {
        applied(comes(broker(1)));
        assertThat(applied(comes(broker(0).at("b-1:10911"))))
                .containsExactly("0=b-1:10911 ha=b-0:10912 to [b-1:10911]");
        applied(comes(broker(2)));
        assertThat(applied(comes(broker(-5).at("b-1:10911"))))
                .containsExactly("-5=b-1:10911 ha=b--5:10912 to [b-2:10911]");
    }

    @Test
    void aMasterThatBecomesSlaveIsNoLeaving() {
        applied(comes(broker(0)), comes(broker(1)));
        assertThat(applied(comes(broker(2).at("b-0:10911")))).isEmpty();
    }

    @Test
    void theLeavingOfTheSmallestIsToldToAllThatAreLeft() {
        applied(comes(broker(0)), comes(broker(1)), comes(broker(2)));
        assertThat(applied(leaves(broker(0))))
                .containsExactly("1=b-1:10911 offline=b-0:10911 to [b-1:10911, b-2:10911]");
        assertThat(applied(expires(broker(1)))).containsExactly("2=b-2:10911 offline=b-1:10911 to [b-2:10911]");
        assertThat(applied(leaves(broker(2)))).isEmpty();
    }

    @Test
    void theLeavingOfAnotherIsToldToNobody() {
        applied(comes(broker(0)), comes(broker(1)), comes(broker(2)));
        assertThat(applied(expires(broker(1)), leaves(broker(2)))).isEmpty();
    }

    @Test
    void aLeavingIsToldOnlyInAGroupWithTheActingMasterEnabled() {
        applied(comes(broker(0)), comes(broker(1).acting(ActingMaster.DISABLED)));
        assertThat(applied(leaves(broker(0)))).isEmpty();
        applied(comes(broker(0).acting(ActingMaster.DISABLED)), comes(broker(1)));
        assertThat(applied(leaves(broker(0)))).hasSize(1);
    }

    @Test
    void aRefusedUnregisterIsToldToNobody() {
        applied(comes(broker(0)), comes(broker(1)));
        assertThat(applied(new UnregisterBroker(broker(0).identity(), new Epoch(1))))
                .isEmpty();
    }

    @Test
    void entriesOfOneBatchAreToldAsOneAfterTheOther() {
        applied(comes(broker(0)), comes(broker(1)));
        Brokers other = Brokers.broker("c", 1).acting(ActingMaster.ENABLED);
        assertThat(applied(
                        expires(broker(0)),
                        comes(other),
                        comes(broker(2)),
                        comes(broker(0)),
                        comes(Brokers.broker("c", 0))))
                .containsExactly(
                        "1=b-1:10911 offline=b-0:10911 to [b-1:10911]",
                        "0=b-0:10911 ha=b-0:10912 to [b-1:10911, b-2:10911]",
                        "0=c-0:10911 ha=c-0:10912 to [c-1:10911]");
    }

    @Test
    void aGroupThatEndsAndBeginsAnewWithinABatchIsANewOne() {
        applied(comes(broker(1)));
        assertThat(applied(leaves(broker(1)), comes(broker(0)))).isEmpty();
    }

    @Test
    void offNobodyIsToldAndTheSwitchCountsFromItsEntryOn() {
        applied(comes(broker(2)));
        assertThat(applied(comes(broker(1)), switched(false), comes(broker(0))))
                .containsExactly("1=b-1:10911 ha=b-1:10912 to [b-2:10911]");
        assertThat(applied(leaves(broker(0)))).isEmpty();
        applied(comes(broker(0)));
        assertThat(applied(leaves(broker(0)), switched(true))).isEmpty();
        applied(comes(broker(0)));
        assertThat(applied(leaves(broker(0)), switched(false))).hasSize(1);
    }

    @Test
    void aClusterThatWasNeverToldOtherwiseHasItOff() {
        try (MemoryStore fresh = new MemoryStore()) {
            Batch batch = new StateMachine(fresh).begin();
            batch.apply(new LogIndex(1), TERM, comes(broker(1)));
            batch.apply(new LogIndex(2), TERM, comes(broker(0)));
            assertThat(MinimumIdRule.changes(
                            new RouteViewHolder().view(), batch.commit().changes()))
                    .isEmpty();
        }
    }

    @Test
    void theSlavesAreToldOfAHungMasterOnlyWhenItsLeaseEnds() {
        applied(comes(broker(0)), comes(broker(1)));

        assertThat(applied(fences(broker(0), FenceCause.MERELY_SILENT))).isEmpty();
        assertThat(applied(unfences(broker(0)))).isEmpty();
        assertThat(applied(fences(broker(0), FenceCause.MERELY_SILENT))).isEmpty();
        assertThat(applied(expires(broker(0)))).containsExactly("1=b-1:10911 offline=b-0:10911 to [b-1:10911]");
    }

    @Test
    void theFenceOfABrokerThatSeemsGoneIsToldAsALeavingAndItsLiftingAsAComing() {
        applied(comes(broker(0)), comes(broker(1)), comes(broker(2)));
        String left = "1=b-1:10911 offline=b-0:10911 to [b-1:10911, b-2:10911]";
        String came = "0=b-0:10911 ha=b-0:10912 to [b-1:10911, b-2:10911]";

        assertThat(applied(fences(broker(0)))).containsExactly(left);
        assertThat(applied(fences(broker(0)))).as("fenced already").isEmpty();
        assertThat(applied(unfences(broker(0)))).containsExactly(came);
        assertThat(applied(unfences(broker(0)))).as("not fenced").isEmpty();
        assertThat(applied(fences(broker(0)), unfences(broker(0)))).containsExactly(left, came);
        applied(fences(broker(0)));
        assertThat(applied(comes(broker(0)))).as("a registration lifts it").containsExactly(came);
    }

    @Test
    void aFencedReplicaIsNotToldAndItsOwnLeavingIsToldToNobody() {
        applied(comes(broker(0)), comes(broker(1)), comes(broker(2)));
        applied(fences(broker(2)));
        assertThat(applied(fences(broker(0)))).containsExactly("1=b-1:10911 offline=b-0:10911 to [b-1:10911]");
        assertThat(applied(expires(broker(0)))).isEmpty();
        assertThat(applied(leaves(broker(2)))).isEmpty();
    }

    @Test
    void aFenceThatKeepsTheSmallestIdCausesNoNotice() {
        applied(comes(broker(0)), comes(broker(1)));
        assertThat(applied(fences(broker(1)))).isEmpty();
        assertThat(applied(unfences(broker(1)))).isEmpty();
    }

    @Test
    void withoutActingMasterAFenceIsToldToNobodyAsAnExpiry() {
        applied(comes(broker(0)), comes(broker(1).acting(ActingMaster.DISABLED)));
        assertThat(applied(fences(broker(0)))).isEmpty();
    }

    private static Brokers broker(long id) {
        return Brokers.broker("b", id).acting(ActingMaster.ENABLED);
    }

    private static Command comes(Brokers broker) {
        return new RegisterBroker(broker.registration(), null, true, 0);
    }

    private Command leaves(Brokers broker) {
        ReplicaRecord replica = replica(broker);
        return new UnregisterBroker(replica.identity(), replica.epoch());
    }

    private Command expires(Brokers broker) {
        ReplicaRecord replica = replica(broker);
        return new ExpireBroker(replica.key(), replica.epoch(), TERM);
    }

    private Command fences(Brokers broker) {
        return fences(broker, FenceCause.SEEMS_GONE);
    }

    private Command fences(Brokers broker, FenceCause cause) {
        ReplicaRecord replica = replica(broker);
        return new FenceBroker(replica.key(), replica.epoch(), TERM, cause, 1);
    }

    private Command unfences(Brokers broker) {
        ReplicaRecord replica = replica(broker);
        return new UnfenceBroker(replica.key(), replica.epoch(), TERM);
    }

    private ReplicaRecord replica(Brokers broker) {
        return views.view().replica(broker.identity().key());
    }

    private static Command switched(boolean on) {
        return new ChangeSettings(new TreeMap<>(Map.of(ClusterSetting.NOTIFY_MIN_BROKER_ID_CHANGED, on)), false);
    }

    /** What is to be told of the commands, applied as one batch. */
    private List<String> applied(Command... commands) {
        RouteView before = views.view();
        Batch batch = machine.begin();
        long index = before.at().index().value();
        for (Command command : commands) {
            batch.apply(new LogIndex(++index), TERM, command);
        }
        AppliedBatch applied = batch.commit();
        views.publish(applied.applied(), applied.changes());
        List<String> told = new ArrayList<>();
        for (MinimumIdChange change : MinimumIdRule.changes(before, applied.changes())) {
            told.add(text(change));
        }
        return told;
    }

    private static String text(MinimumIdChange change) {
        OutgoingRequest request = change.request();
        assertThat(request.code()).isEqualTo(905);
        assertThat(request.oneway()).isTrue();
        assertThat(request.body().length()).isZero();
        Map<String, String> fields = new TreeMap<>(request.extFields());
        String offline = fields.remove("offlineBrokerAddr");
        String ha = fields.remove("haBrokerAddr");
        String text = fields.remove("minBrokerId") + "=" + fields.remove("minBrokerAddr")
                + (offline == null ? "" : " offline=" + offline) + (ha == null ? "" : " ha=" + ha) + " to "
                + change.recipients().stream().map(BrokerAddress::value).toList();
        assertThat(fields).isEmpty();
        return text;
    }
}
