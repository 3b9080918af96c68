package io.github.raftns.namesrv.broker.provisional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.github.raftns.namesrv.broker.address.BrokerContacts;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.MasterOrder;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.store.StoreSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks when the copy goes after a leader is back. Each test begins without one, and with broker a committed. */
class ProvisionalRoutesTest {
    private static final Brokers OLD = Brokers.broker("a").with("orders");
    private static final Brokers GROWN = OLD.versioned(2).with("orders", "new");

    private final ManualTime time = new ManualTime();
    private final InMemoryLog log = new InMemoryLog();
    private final BrokerContacts contacts = new BrokerContacts(time, log.views()::view);
    private final ProvisionalRoutes routes = new ProvisionalRoutes(
            new ProvisionalRoutes.Ports(log.views(), this::snapshot, this::routesChanged, contacts, time, time, time),
            Duration.ofMinutes(2),
            Long.MAX_VALUE,
            WithoutQuorum.AUTO);
    private final List<Boolean> tookBrokersAtEachChange = new ArrayList<>();
    private boolean withoutLeader = true;
    private boolean inContact;
    private boolean isStoreBroken;
    private long contactMillis = time.millis();

    @BeforeEach
    void start() {
        commit(OLD);
        routes.start(() -> withoutLeader, () -> inContact ? 0 : time.millis() - contactMillis);
        pass(1);
    }

    private StoreSnapshot snapshot() {
        if (isStoreBroken) {
            throw new IllegalStateException("broken by the test");
        }
        return log.snapshot();
    }

    private void routesChanged() {
        tookBrokersAtEachChange.add(routes.takesBrokers());
    }

    @Test
    void noRegistrationWaitsForALeaderOnceTheCopyShows() {
        assertThat(tookBrokersAtEachChange).containsExactly(true);
    }

    @Test
    void aNodeThatNoBrokerReachesDeniesNoTopic() {
        pass(100, Brokers.broker("warm-up")); // its registration is unreadable
        assertThat(routes.knowsAllTopics()).isFalse();

        hear(OLD);

        assertThat(routes.knowsAllTopics()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noTopicIsDeniedUntilEachBrokerHasRegisteredOrHasHadTheTimeTo(boolean registers) {
        report(Brokers.broker("b").with("audit"));
        report(OLD.with("one"));
        pass(60, OLD);
        assertThat(routes.knowsAllTopics()).isFalse();

        if (registers) {
            report(GROWN.at("moved:10911").with("orders", "one", "new"));
        } else {
            pass(5);
        }

        assertThat(routes.knowsAllTopics()).isTrue();
    }

    @Test
    void theBrokersAreAwaitedAgainAfterAnotherLossOfTheLeader() {
        report(GROWN);
        catchUp();
        assertThat(routes.knowsAllTopics()).isFalse();

        withoutLeader = true;
        inContact = false;
        pass(1, GROWN);

        assertThat(routes.isInUse()).isTrue();
        assertThat(routes.knowsAllTopics()).isFalse();
    }

    @Test
    void brokersGoToTheLeaderAgainAfterACopyHasFailed() {
        catchUp();
        isStoreBroken = true;
        withoutLeader = true;
        assertThatIllegalStateException().isThrownBy(() -> pass(1));
        routes.start(() -> withoutLeader, () -> 0); // unlike a real timer, this one has dropped the task

        catchUp();

        assertThat(routes.takesBrokers()).isFalse();
    }

    @Test
    void aCommittedTopicShowsBeforeTheCopyIsRebuilt() {
        report(GROWN);
        catchUp();
        TopicName audit = new TopicName("audit");

        commit(Brokers.broker("b").with("audit"));

        assertThat(routes.isInUse()).isTrue();
        assertThat(routes.viewThat(view -> view.hasRoute(audit)).hasRoute(audit))
                .isTrue();
    }

    @Test
    void aMasterThatTheClusterHasRefusedGetsTheIdOnlyWhileTheFirstIsGone() {
        Brokers second = OLD.at("second:10911");
        MasterOrder order = MasterOrder.NONE.afterRefusal(
                OLD.identity().address(), second.identity().address());
        log.append(new PutKv(MasterOrder.keyOf(OLD.identity().name()), order.value()));
        pass(1, OLD);

        assertThat(routes.register(second.registration())).isInstanceOf(Outcome.Refused.class);
        pass(121);
        report(second);
        report(OLD);

        assertThat(routes.register(second.registration())).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void aRegistrationThatFailsBecauseTheQuorumIsLostAgainEndsNothing() {
        report(GROWN);
        catchUp();
        inContact = false;
        contactMillis = time.millis();
        routes.registersWithLeader(GROWN.identity());

        pass(100, GROWN);
        catchUp();

        assertThat(topics()).contains("new");
        assertCopyGoesWith(GROWN);
    }

    @Test
    void aReportOfOneOtherTopicDoesNotStandForTheTable() {
        report(GROWN);
        catchUp();

        commit(OLD.versioned(3).with("other"));
        pass(30, GROWN);

        assertThat(topics()).containsOnly("orders", "new", "other");
        assertCopyGoesWith(OLD.versioned(3).with("orders", "new", "other"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "one topic", "heartbeat"})
    void aBrokerThatTheMajorityRemovedStaysRoutedWhileTheNodeCatchesUp(String sent) {
        switch (sent) {
            case "table" -> report(OLD);
            case "one topic" -> report(GROWN.with("new"));
            default -> pass(1, OLD);
        }
        withoutLeader = false;
        pass(100, OLD);

        log.append(new ExpireBroker(OLD.identity().key(), new Epoch(1), log.term()));
        catchUp();
        pass(30, OLD);

        assertThat(topics()).contains("orders");
        assertCopyGoesWith(GROWN);
    }

    @Test
    void aLaterChangeOrDeletionShowsAtOnceWhileAnotherTopicIsAwaited() {
        report(GROWN.with(List.of(Brokers.topic("orders", 8), Brokers.topic("new", 4), Brokers.topic("audit", 4))));
        catchUp();

        log.append(new DeleteTopic(new TopicName("orders"), null));
        commit(OLD.versioned(3).with(List.of(Brokers.topic("audit", 16))));
        pass(1);

        assertThat(routes.view().topicsOf(OLD.identity().name()))
                .containsOnly(Brokers.topic("new", 4), Brokers.topic("audit", 16));
    }

    @Test
    void anOlderValueThatArrivesWhileTheNodeCatchesUpDoesNotReplaceAReport() {
        report(OLD.versioned(3).with(List.of(Brokers.topic("orders", 16))));

        commit(OLD.versioned(2).with(List.of(Brokers.topic("orders", 8))));
        catchUp();
        pass(5);

        assertThat(routes.view().topicsOf(OLD.identity().name())).containsOnly(Brokers.topic("orders", 16));
    }

    @Test
    void aBrokerOrATopicThatTheClusterNeverGetsIsGivenUpAfterTheLongestPeriod() {
        Brokers refused = Brokers.broker("refused").with("audit");
        report(refused);
        report(GROWN);
        catchUp();
        commit(OLD.versioned(3));

        pass(60, OLD, refused);
        assertThat(routes.isInUse()).isTrue();
        pass(5, OLD, refused);
        assertThat(routes.isInUse()).isFalse();
    }

    @Test
    void aBrokerPastItsLeaseDoesNotReturnWhileTheNewLeaderHasOnlyFencedIt() {
        Brokers other = Brokers.broker("b").with("orders");
        commit(other);
        report(other);
        pass(125, other);
        assertThat(routes.viewThat(any -> true)
                        .describeRoute(new TopicName("orders"), null)
                        .groups())
                .hasSize(1);

        log.append(new FenceBroker(OLD.identity().key(), new Epoch(1), log.term(), FenceCause.MERELY_SILENT, 1));
        catchUp();
        pass(5, other);

        assertThat(routes.viewThat(any -> true)
                        .describeRoute(new TopicName("orders"), null)
                        .groups())
                .hasSize(1);
    }

    @Test
    void theReportOfADeadBrokerIsGivenUp() {
        report(GROWN);
        pass(65);

        catchUp();

        assertThat(routes.isInUse()).isFalse();
    }

    @Test
    void aReportYieldsToItsBrokersSuccessor() {
        report(GROWN);
        catchUp();

        assertCopyGoesWith(OLD.at("successor:10911"));
    }

    @Test
    void aReportYieldsToItsBrokersNewRole() {
        report(GROWN);
        catchUp();

        assertCopyGoesWith(Brokers.broker("a", 1).at(OLD.address()).versioned(2).with("orders", "new"));
    }

    private void assertCopyGoesWith(Brokers broker) {
        assertThat(routes.isInUse()).isTrue();
        commit(broker);
        pass(1);
        assertThat(routes.isInUse()).isFalse();
    }

    private void report(Brokers broker) {
        hear(broker);
        assertThat(routes.register(broker.registration()).isSuccess()).isTrue();
    }

    private void commit(Brokers broker) {
        routes.registersWithLeader(broker.identity());
        log.append(new RegisterBroker(broker.registration(), null, true, 0));
    }

    private void catchUp() {
        withoutLeader = false;
        inContact = true;
        pass(1);
    }

    private void hear(Brokers broker) {
        contacts.requested(BrokerSender.of(broker.identity()), 1, false);
        if (routes.takesBrokers()) {
            routes.acknowledges(BrokerSender.of(broker.identity()));
        }
    }

    private void pass(int seconds, Brokers... alive) {
        for (int second = 0; second < seconds; second++) {
            List.of(alive).forEach(this::hear);
            time.advance(Duration.ofSeconds(1));
        }
    }

    private List<String> topics() {
        return routes.view().topicsOf(OLD.identity().name()).names().stream()
                .map(TopicName::value)
                .toList();
    }
}
