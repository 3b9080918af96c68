package io.github.raftns.namesrv.broker.proposal;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.liveness.RestartCheck;
import io.github.raftns.namesrv.broker.proposal.RegistrationFacts.FormerProcess;
import io.github.raftns.namesrv.broker.proposal.RegistrationFacts.ReceivedRegistration;
import io.github.raftns.namesrv.broker.proposal.RegistrationRules.AskAboutFormerProcess;
import io.github.raftns.namesrv.broker.proposal.RegistrationRules.Confirm;
import io.github.raftns.namesrv.broker.proposal.RegistrationRules.Decision;
import io.github.raftns.namesrv.broker.proposal.RegistrationRules.Propose;
import io.github.raftns.namesrv.broker.proposal.RegistrationRules.RefuseClaim;
import io.github.raftns.namesrv.broker.proposal.RegistrationRules.Shed;
import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.request.Arrival;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the limits and the order of the rules. {@link ProposalManagerTest} follows requests to their outcomes. */
class RegistrationRulesTest {
    private static final Brokers STORED =
            broker("b").versioned(new DataVersion(1, 2_000, 6)).with("orders");
    private static final Brokers NEWER =
            STORED.versioned(new DataVersion(1, 3_000, 7)).with("orders", "refunds");
    private static final Brokers OLDER = STORED.versioned(new DataVersion(1, 1_000, 5));
    private static final Arrival NEW_CONNECTION = new Arrival(true, false, LogIndex.NONE);

    private final InMemoryLog log = new InMemoryLog();
    private Arrival arrival = Arrival.USUAL;
    private Duration waited = Duration.ZERO;
    private int retries;
    private FormerProcess formerProcess = FormerProcess.NOT_ASKED;
    private Duration olderFor = Duration.ZERO;

    @BeforeEach
    void registerTheBroker() {
        log.append(new RegisterBroker(STORED.registration(), null, true, 0));
    }

    @Test
    void aRequestIsShedOnlyAfterItsBrokerHasStoppedWaiting() {
        waited = Duration.ofSeconds(24);
        assertThat(decide(NEWER)).isInstanceOf(Propose.class);

        waited = waited.plusNanos(1);
        assertThat(decide(NEWER)).isInstanceOf(Shed.class);
    }

    @Test
    void onANewConnectionAVersionThatWentBackIsASignOfARestart() {
        arrival = NEW_CONNECTION;

        assertThat(decide(STORED)).isEqualTo(new AskAboutFormerProcess(RestartCheck.IF_PROBES_FAILED));
        assertThat(decide(OLDER)).isEqualTo(new AskAboutFormerProcess(RestartCheck.ALWAYS));
        assertThat(decide(STORED.versioned(new DataVersion(1, 3_000, 0))))
                .as("a wiped store")
                .isEqualTo(new AskAboutFormerProcess(RestartCheck.ALWAYS));
    }

    @Test
    void anUnchangedTableIsWrittenOnlyIfTheFormerProcessHasEnded() {
        arrival = NEW_CONNECTION;
        formerProcess = FormerProcess.MAY_RUN;
        assertThat(decide(STORED)).isEqualTo(new Confirm());

        formerProcess = FormerProcess.ENDED;
        assertThat(proposed(STORED).process()).isEqualTo(BrokerProcess.NEW);
    }

    @Test
    void anOlderVersionIsStoredOnceTheBrokerHasSentItForItsWholeTimeout() {
        olderFor = Duration.ofSeconds(24).minusNanos(1);
        assertThat(decide(OLDER)).isEqualTo(new Confirm());

        olderFor = Duration.ofSeconds(24);
        assertThat(proposed(OLDER).registration().table().version().counter()).isEqualTo(5);
    }

    @Test
    void afterTheThirdRetryAWholeTableGoesWithoutABaseAndAnOlderOneIsShed() {
        retries = 3;
        assertThat(proposed(NEWER).base()).isNotNull();

        retries = 4;
        assertThat(proposed(NEWER)).isEqualTo(new RegisterBroker(NEWER.registration(), null, true, 0));
        assertThat(decide(OLDER)).isInstanceOf(Shed.class);
    }

    @Test
    void aLowerStateVersionMayReplaceADeadMasterUntilTheRetriesAreUsedUp() {
        Brokers successor = STORED.at("127.0.0.2:10911").versioned(new DataVersion(0, 3_000, 0));
        arrival = NEW_CONNECTION;
        retries = 3;
        assertThat(decide(successor))
                .isInstanceOfSatisfying(
                        RefuseClaim.class,
                        claim -> assertThat(claim.unlessOwnerIsDead()).isTrue());

        retries = 4;
        assertThat(decide(successor))
                .isInstanceOfSatisfying(
                        RefuseClaim.class,
                        claim -> assertThat(claim.unlessOwnerIsDead()).isFalse());
    }

    private RegisterBroker proposed(Brokers broker) {
        Decision decision = decide(broker);
        assertThat(decision).isInstanceOf(Propose.class);
        return ((Propose) decision).command();
    }

    private Decision decide(Brokers broker) {
        RouteView view = log.views().view();
        ReceivedRegistration request = new ReceivedRegistration(
                broker.registration(), null, Epoch.NONE, arrival, view.at().index(), 0);
        return RegistrationRules.decide(
                new RegistrationFacts(request, view, 0, waited, retries, formerProcess, olderFor, Duration.ZERO));
    }
}
