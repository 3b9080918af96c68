package io.github.raftns.namesrv.broker.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.PurgeRows;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that departed brokers and cleaned failover groups give their quota back. */
class RowPurgerTest {
    private static final Brokers BROKER = Brokers.broker("a").with("orders");
    private static final BrokerName NAME = BROKER.identity().name();
    private static final TopicName ORDERS = new TopicName("orders");
    private static final int TOO_MANY = 1_500;

    private final ManualTime time = new ManualTime();
    private final InMemoryLog log = new InMemoryLog();

    @Test
    void theTombstonesOfAnExpiredBrokerStayForAMinute() {
        lead();
        time.advance(Duration.ofMinutes(5));
        Map<String, String> before = log.rows();
        expireWithTombstone();

        time.advance(Duration.ofSeconds(59));
        assertThat(view().tombstone(NAME, ORDERS)).isNotNull();
        time.advance(Duration.ofSeconds(10));
        assertThat(log.rows()).isEqualTo(before);
        assertThat(view().weightBytes()).isZero();
    }

    @Test
    void aWipeOutlastsTheTombstones() {
        lead();
        expireWithTombstone();
        log.append(new ChangePermission(NAME, false, 1));

        time.advance(Duration.ofMinutes(5));

        assertThat(view().group(NAME).isWiped()).isTrue();
        assertThat(log.entries()).filteredOn(PurgeRows.class::isInstance).hasSize(1);
    }

    @Test
    void aCleanedGroupTakesNoQuotaAndKeepsItsNextId() {
        lead();
        cleanGroups(1);
        assertThat(view().weightBytes()).isZero();

        time.advance(Duration.ofHours(1));

        assertThat(cleaned(0).nextId()).isEqualTo(2);
    }

    @Test
    void theOldestCleanedGroupsArePurgedBeyondTheLimit() {
        lead();
        cleanGroups(TOO_MANY);

        time.advance(Duration.ofMinutes(1));

        assertThat(view().weightBytes()).isZero();
        assertThat(log.rows().size()).isBetween(1_300, 1_400);
        assertThat(cleaned(99).revision()).isZero();
        assertThat(cleaned(1_000).nextId()).isEqualTo(2);
    }

    @Test
    void aNameThatIsUsedAgainWhileItsPurgeIsUnderWayKeepsItsRows() {
        lead();
        expireWithTombstone();
        log.pause();
        time.advance(Duration.ofMinutes(2));
        assertThat(log.waiting()).isOne();
        cleanGroups(1);
        PurgeRows late = new PurgeRows(
                cleaned(0).name(), PurgeRows.Kind.FAILOVER_GROUP, cleaned(0).revision());

        log.append(new RegisterBroker(BROKER.registration(), null, true, 0));
        store(cleaned(0).withAddress(2, BROKER.identity().address()));
        Map<String, String> before = log.rows();
        log.resume();
        log.append(late);

        assertThat(log.rows()).isEqualTo(before);
    }

    private void lead() {
        LeadershipWatch leadership = new LeadershipWatch();
        leadership.publish(Nodes.leads(Nodes.N1, log.term().number()));
        new RowPurger(log.views(), leadership, log, time).start(time);
    }

    private void expireWithTombstone() {
        log.append(new RegisterBroker(BROKER.registration(), null, true, 0));
        log.append(new DeleteTopic(ORDERS, null));
        ReplicaRecord replica = view().replica(BROKER.identity().key());
        log.append(new ExpireBroker(replica.key(), replica.epoch(), log.term()));
    }

    private void cleanGroups(int count) {
        for (int number = 0; number < count; number++) {
            store(cleaned(number).withAddress(1, BROKER.identity().address()));
            store(cleaned(number).without(List.of(1L)).with(new FailoverGroup.Status(false, false, "", number)));
        }
    }

    private void store(FailoverGroup row) {
        log.append(new ChangeFailoverGroup(row.nextRevision(), EventKind.REPLICAS_CHANGED, log.term()));
    }

    private FailoverGroup cleaned(int number) {
        return view().failoverGroup(new BrokerName(number + "x".repeat(500)));
    }

    private RouteView view() {
        return log.views().view();
    }
}
