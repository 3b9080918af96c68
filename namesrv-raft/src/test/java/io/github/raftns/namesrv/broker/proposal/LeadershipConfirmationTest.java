package io.github.raftns.namesrv.broker.proposal;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.liveness.LeaderLiveness;
import io.github.raftns.namesrv.broker.liveness.RestartCheck;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.testing.ManualWorkers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.ScriptedBarrier;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.testing.ManualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A registration that changes nothing is acknowledged only after liveness confirms that the broker is still registered.
 */
class LeadershipConfirmationTest {
    private static final Brokers BROKER = broker("b").with("t1");
    private static final BrokerKey B = BROKER.identity().key();
    private static final Outcome GONE = new Outcome.Refused(Refusal.STALE_EPOCH, "gone");

    private final InMemoryLog log = new InMemoryLog();
    private final AskedLiveness liveness = new AskedLiveness();
    private ProposalManager proposals;

    @BeforeEach
    void lead() {
        LeadershipWatch leadership = new LeadershipWatch();
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        ManualTime time = new ManualTime();
        proposals = new ProposalManager(
                new ProposalManager.Ports(
                        log.views(),
                        leadership,
                        log,
                        new ScriptedBarrier(),
                        liveness,
                        new PendingTables(new ManualTime()),
                        time,
                        time,
                        new ManualWorkers(),
                        new NodeMetrics(new SimpleMeterRegistry())),
                TestNode.UNLIMITED);
        assertThat(register()).isCompletedWithValue(new Outcome.Applied(new LogIndex(1), 0));
        assertThat(liveness.asked).as("a change is its own proof").isEmpty();
    }

    @Test
    void aWrittenRegistrationCountsAsAHeartbeatWithoutAReport() {
        liveness.heartbeats.clear();

        proposals.handle(
                new LeaderRequest.Register(BROKER.with("t2").versioned(2).registration()));

        LeaderRequest.Confirm heartbeat = new LeaderRequest.Confirm(B, new Epoch(1));
        assertThat(liveness.heartbeats).as("before it is written and after").containsExactly(heartbeat, heartbeat);
    }

    @Test
    void anEqualRegistrationIsUnchangedOnceLivenessConfirmsItsEpoch() {
        CompletableFuture<Outcome> renewal = register();
        assertThat(renewal).isNotDone();
        assertThat(liveness.asked).containsExactly(new LeaderRequest.Confirm(B, new Epoch(1)));

        liveness.say(new Outcome.Unchanged(new LogIndex(1)));

        assertThat(renewal).isCompletedWithValue(new Outcome.Unchanged(new LogIndex(1)));
        assertThat(log.entries()).hasSize(1);
    }

    @Test
    void aRenewalThatLivenessRefusesIsRegisteredAgainAtOnce() {
        CompletableFuture<Outcome> renewal = register();
        log.append(new UnregisterBroker(BROKER.identity(), new Epoch(1)));

        liveness.say(GONE);

        assertThat(renewal).isCompletedWithValue(new Outcome.Applied(new LogIndex(3), 0));
        assertThat(log.views().view().replica(B).epoch()).isEqualTo(new Epoch(3));
    }

    @Test
    void aRenewalThatLivenessKeepsRefusingHasAnUnknownOutcome() {
        CompletableFuture<Outcome> renewal = register();
        while (!renewal.isDone()) {
            liveness.say(GONE);
        }

        assertThat(renewal.join()).isInstanceOf(Outcome.Unknown.class);
        assertThat(liveness.asked).hasSize(4);
        assertThat(log.entries()).hasSize(1);
    }

    @Test
    void aDeposedLeaderConfirmsNoRenewal() {
        CompletableFuture<Outcome> renewal = register();
        liveness.say(new Outcome.NotLeader("n2"));

        assertThat(renewal).isCompletedWithValue(new Outcome.NotLeader("n2"));
    }

    @Test
    void aRenewalThatMeetsAnUnregisterInFlightWaitsForItAndIsRegisteredAnew() {
        log.pause();
        CompletableFuture<Outcome> unregister = direct(new UnregisterBroker(BROKER.identity(), new Epoch(1)));
        CompletableFuture<Outcome> renewal = register();
        assertThat(renewal).isNotDone();
        assertThat(liveness.asked).isEmpty();

        log.resume();

        assertThat(unregister).isCompletedWithValue(new Outcome.Applied(new LogIndex(2), 0));
        assertThat(renewal).isCompletedWithValue(new Outcome.Applied(new LogIndex(3), 0));
        assertThat(log.views().view().replica(B).epoch()).isEqualTo(new Epoch(3));
    }

    @Test
    void anUnregisterThatFailedIsNotWaitedForAnyMore() {
        log.answerNextWith(new Outcome.Unknown("no majority"));
        assertThat(direct(new UnregisterBroker(BROKER.identity(), new Epoch(1))))
                .isDone();
        CompletableFuture<Outcome> renewal = register();
        liveness.say(new Outcome.Unchanged(new LogIndex(1)));

        assertThat(renewal).isCompletedWithValue(new Outcome.Unchanged(new LogIndex(1)));
    }

    @Test
    void aConfirmationThatMeetsAnUnregisterInFlightWaitsForIt() {
        log.pause();
        assertThat(direct(new UnregisterBroker(BROKER.identity(), new Epoch(1))))
                .isNotDone();
        CompletableFuture<Outcome> result =
                proposals.handle(new LeaderRequest.Confirm(B, new Epoch(1))).toCompletableFuture();
        assertThat(liveness.asked).isEmpty();

        log.resume();
        assertThat(liveness.asked).containsExactly(new LeaderRequest.Confirm(B, new Epoch(1)));
        liveness.say(GONE);

        assertThat(result).isCompletedWithValue(GONE);
    }

    private CompletableFuture<Outcome> register() {
        return proposals
                .handle(new LeaderRequest.Register(BROKER.registration()))
                .toCompletableFuture();
    }

    private CompletableFuture<Outcome> direct(Command command) {
        return proposals.handle(new LeaderRequest.Direct(command)).toCompletableFuture();
    }

    /** Fakes liveness, and completes a confirmation only when the test says so. */
    private static final class AskedLiveness implements LeaderLiveness {
        private final List<LeaderRequest.Confirm> asked = new ArrayList<>();
        private final List<LeaderRequest.Confirm> heartbeats = new ArrayList<>();
        private CompletableFuture<Outcome> last;

        void say(Outcome result) {
            last.complete(result);
        }

        @Override
        public boolean hasChannel(BrokerKey broker, Epoch epoch) {
            return false;
        }

        @Override
        public HeartbeatReportResult handleReport(HeartbeatReport report) {
            return LivenessSamples.accepted(new Term(1), LogIndex.NONE);
        }

        @Override
        public CompletionStage<Boolean> removeIfDead(BrokerKey broker, Epoch epoch) {
            return CompletableFuture.completedStage(false);
        }

        @Override
        public CompletionStage<Optional<Boolean>> hasProcessEnded(BrokerIdentity broker, RestartCheck check) {
            return CompletableFuture.completedStage(Optional.of(check == RestartCheck.ALWAYS));
        }

        @Override
        public void registered(BrokerKey broker, Epoch epoch, long atNanos) {
            heartbeats.add(new LeaderRequest.Confirm(broker, epoch));
        }

        @Override
        public CompletionStage<Outcome> confirm(BrokerKey broker, Epoch epoch) {
            asked.add(new LeaderRequest.Confirm(broker, epoch));
            last = new CompletableFuture<>();
            return last;
        }
    }
}
