package io.github.raftns.namesrv.replication;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.Task;
import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.testing.ManualTime;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** With a log that the test plays. */
class LogProposerTest {
    private static final Member SELF = new Member(new NodeId("a"), new HostPort("a", 1), new HostPort("a", 2));
    private static final ReplicationLimits ONE_AT_A_TIME =
            new ReplicationLimits(1 << 20, 2 << 20, 8, 1, 8, 8, 4, 1 << 20, 1 << 20, 1_024, 1_000);

    private final List<Task> log = new ArrayList<>();
    private final ManualTime timers = new ManualTime();
    private int level = Membership.NEWEST_FEATURE_LEVEL;
    private final LogProposer proposer = proposer(ONE_AT_A_TIME);

    private LogProposer proposer(ReplicationLimits limits) {
        Node node = (Node) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Node.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("apply")) {
                        log.add((Task) arguments[0]);
                    }
                    return method.getReturnType() == boolean.class ? true : null;
                });
        LiveNode live = new LiveNode(node);
        live.open();
        ReplicationConfig config = new ReplicationConfig(
                UUID.randomUUID(),
                SELF,
                UUID.randomUUID(),
                Set.of(),
                Membership.NEWEST_FEATURE_LEVEL,
                Path.of("data"),
                ReplicationTiming.DEFAULT,
                limits);
        return new LogProposer(
                live, config, () -> Membership.NONE.withFeatureLevel(level), timers, Runnable::run, () -> "");
    }

    @Test
    void onlyAQueuedRegistrationOutlastsTheProposalTimeout() {
        CompletableFuture<Outcome> inLog =
                proposer.propose(SampleCommands.register("first"), Origin.NONE).toCompletableFuture();
        CompletableFuture<Outcome> registration =
                proposer.propose(SampleCommands.register("second"), Origin.NONE).toCompletableFuture();
        CompletableFuture<Outcome> other = proposer.propose(
                        new ChangePermission(new BrokerName("first"), true, 0), Origin.NONE)
                .toCompletableFuture();

        timers.advance(ReplicationTiming.DEFAULT.proposalTimeout().multipliedBy(2));

        assertThat(inLog.getNow(null)).isInstanceOf(Outcome.Unknown.class);
        assertThat(other.getNow(null)).isInstanceOf(Outcome.Unknown.class);
        assertThat(registration).isNotDone();
    }

    /** Seven tables of about 400 kB need over 20 s at 1 Mbit/s. No broker waits for more than 24 s. */
    @Test
    void registrationsAndElectionsInTheLogGetTimeForTheBytesAheadOfThem() {
        String[] topics = IntStream.range(0, 10_000)
                .mapToObj(i -> "payment_refund_ledger_topic-" + i)
                .toArray(String[]::new);
        Command table = new RegisterBroker(broker("b").with(topics).registration(), null, true, 0);
        LogProposer withDefaults = proposer(ReplicationLimits.DEFAULT);
        List<CompletableFuture<Outcome>> tables = IntStream.range(0, 7)
                .mapToObj(broker -> withDefaults.propose(table, Origin.NONE).toCompletableFuture())
                .toList();
        withDefaults.propose(new ChangePermission(new BrokerName("b"), true, 0), Origin.NONE); // takes them along
        FailoverGroup group = FailoverGroup.absent(new BrokerName("a")).nextRevision();
        CompletableFuture<Outcome> election = withDefaults
                .propose(new ChangeFailoverGroup(group, EventKind.MASTER_ELECTED, new Term(1)), Origin.NONE)
                .toCompletableFuture();

        timers.advance(Duration.ofSeconds(20));
        assertThat(tables.get(0)).isDone();
        assertThat(tables.get(6)).isNotDone();

        timers.advance(Duration.ofSeconds(4));
        assertThat(tables.get(6)).isDone();
        assertThat(election).isNotDone();

        timers.advance(Duration.ofSeconds(16));
        assertThat(election.getNow(null)).isInstanceOf(Outcome.Unknown.class);
    }

    @Test
    void anElectionPassesTheRegistrationsThatWait() {
        proposer.propose(SampleCommands.register("first"), Origin.NONE);
        proposer.propose(SampleCommands.register("second"), Origin.NONE);
        assertThat(log).hasSize(1);

        FailoverGroup group = FailoverGroup.absent(new BrokerName("a")).nextRevision();
        CompletableFuture<Outcome> election = proposer.propose(
                        new ChangeFailoverGroup(group, EventKind.MASTER_ELECTED, new Term(1)), Origin.NONE)
                .toCompletableFuture();

        assertThat(log).hasSize(2);
        log.get(1).getDone().run(new Status(1, "lost"));
        assertThat(election).isDone();
    }

    @Test
    void tablesAndItemsWaitBehindTwoBatchesUntilAnotherWriteTakesThemAlong() {
        String[] topics = IntStream.range(0, 1_000).mapToObj(i -> "topic-" + i).toArray(String[]::new);
        Command table = new RegisterBroker(broker("b").with(topics).registration(), null, true, 0);
        Command item = new PutKv(new KvKey(new KvNamespace("n"), "k"), new KvValue("v"));
        LogProposer withDefaults = proposer(ReplicationLimits.DEFAULT);

        List.of(table, item, table, item).forEach(write -> withDefaults.propose(write, Origin.NONE));
        assertThat(log).hasSize(2);

        withDefaults.propose(new ChangePermission(new BrokerName("b"), true, 0), Origin.NONE);
        assertThat(log).hasSize(5);
    }

    /** The leader's reads wait for all that is committed, and it counts as isolated if they take too long. */
    @Test
    void onlySixteenWholeTablesAreInTheLogUnappliedThoughFarMoreBytesWouldFit() {
        String[] topics = IntStream.range(0, 1_000).mapToObj(i -> "topic-" + i).toArray(String[]::new);
        Command table = new RegisterBroker(broker("b").with(topics).registration(), null, true, 0);
        LogProposer withDefaults = proposer(ReplicationLimits.DEFAULT);
        for (int broker = 0; broker < 300; broker++) {
            withDefaults.propose(table, Origin.NONE);
        }
        List<Integer> unapplied = new ArrayList<>();
        for (int ended = 0; ended < 300; ended++) {
            unapplied.add(log.size() - ended);
            log.get(ended).getDone().run(new Status(1, "lost"));
        }

        assertThat(unapplied).contains(16).allMatch(tables -> tables <= 16);
        assertThat(withDefaults.inFlight()).isZero();
    }

    /** They can then share one sync of a slow disk. */
    @Test
    void changesOfOneTopicAreInTheLogByTheHundred() {
        LogProposer withDefaults = proposer(ReplicationLimits.DEFAULT);
        for (int broker = 0; broker < 300; broker++) {
            withDefaults.propose(
                    new RegisterBroker(broker("b" + broker).with("new").registration(), null, true, 0), Origin.NONE);
        }

        assertThat(log).hasSize(300);
    }

    /** Its caller got an unknown outcome, and may have read the state since. */
    @Test
    void aProposalThatExpiresInTheQueueIsNeverWritten() {
        proposer.propose(SampleCommands.register("first"), Origin.NONE);
        CompletableFuture<Outcome> late =
                proposer.propose(SampleCommands.register("late"), Origin.NONE).toCompletableFuture();
        CompletableFuture<Outcome> next = new CompletableFuture<>();
        assertThat(log).hasSize(1);

        timers.advance(Duration.ofMinutes(1));
        assertThat(late.join()).isInstanceOf(Outcome.Unknown.class);
        proposer.propose(SampleCommands.register("next"), Origin.NONE).thenAccept(next::complete);
        log.get(0).getDone().run(new Status(1, "lost"));

        assertThat(log).as("the first and the last").hasSize(2);
        log.get(1).getDone().run(new Status(1, "lost"));
        assertThat(next).isCompleted();
        assertThat(proposer.inFlight()).isZero();
    }

    @Test
    void belowTheLowestFeatureLevelOnlyAChangeOfTheMembershipEntersTheLog() {
        Command write = SampleCommands.register("first");
        level = Membership.LOWEST_FEATURE_LEVEL - 1;

        assertThat(proposer.propose(write, Origin.NONE)).isCompletedWithValue(new Outcome.NotLeader(""));
        assertThat(log).isEmpty();
        proposer.propose(new ChangeMembership(Membership.NONE.withFeatureLevel(level + 1)), Origin.NONE);
        assertThat(log).hasSize(1);

        level++;
        assertThat(proposer.propose(write, Origin.NONE)).isNotDone();
        assertThat(proposer.inFlight()).isEqualTo(2);
    }
}
