package io.github.raftns.namesrv.broker.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.Arrival;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.FixedLiveness;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.ScriptedBarrier;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.testing.ManualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.BeforeTry;

/**
 * Compares two logs after random histories of a few brokers that share names, ids and addresses. One log gets the
 * registrations through the leader, and the other gets them as whole tables. Marks fill up the shorter log, so that
 * both have the same indexes.
 */
class DifferenceMatchesStateMachineTest {

    private final Set<Refusal> refusals = EnumSet.noneOf(Refusal.class);
    private InMemoryLog byDifferences;
    private InMemoryLog byTables;
    private ProposalManager proposals;
    private long nowMillis;

    @BeforeTry
    void start() {
        byDifferences = new InMemoryLog();
        byTables = new InMemoryLog();
        Command newestLevel = new ChangeMembership(Membership.NONE.withFeatureLevel(Membership.NEWEST_FEATURE_LEVEL));
        byDifferences.append(newestLevel);
        byTables.append(newestLevel);
        proposals = newProposalManager(byDifferences);
    }

    @Property(tries = 100)
    void registrationsThroughTheLeaderEndInTheRowsOfWholeTables(@ForAll long seed) {
        Random random = new Random(seed);
        for (int step = 0; step < 40; step++) {
            if (random.nextInt(4) > 0) {
                register(random);
            } else {
                Command direct = direct(random);
                assertThat(byDifferences.append(direct)).isEqualTo(byTables.append(direct));
            }
            assertThat(byDifferences.rows()).as("seed %d, step %d", seed, step).isEqualTo(byTables.rows());
        }
    }

    /** Checks that the random histories cause both refusals, since the comparison would otherwise not cover them. */
    @Example
    void theHistoriesReachBothRefusals() {
        for (long seed = 1; seed <= 20; seed++) {
            start();
            registrationsThroughTheLeaderEndInTheRowsOfWholeTables(seed);
        }
        assertThat(refusals).containsExactlyInAnyOrder(Refusal.NEWER_STATE_VERSION, Refusal.NAME_TAKEN);
    }

    private void register(Random random) {
        nowMillis += 30_000; // the leader alone refuses a repeat that comes sooner

        Brokers broker = random(random);
        RegistrationDifference difference =
                RegistrationDifference.between(byTables.views().view(), broker.registration());
        boolean none = difference.isEmpty();
        var rowsBefore = byTables.rows();
        int entriesBefore = byDifferences.entries().size();
        Outcome outcome = throughLeader(broker);
        if (outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.STALE_EPOCH) {
            nowMillis += 30_000; // it also refuses the first repeat of an id 0 that another broker holds
            outcome = throughLeader(broker);
        }
        Outcome machines = byTables.append(whole(broker));
        assertThat(byTables.rows().equals(rowsBefore) || !none)
                .as("what is no difference changes no row: %s", broker)
                .isTrue();
        assertThat(difference.refusal())
                .as("the state machine's refusal, with its text, for %s", broker)
                .isEqualTo(Optional.of(machines)
                        .filter(Outcome.Refused.class::isInstance)
                        .map(Outcome.Refused.class::cast));
        assertThat(outcome instanceof Outcome.Unchanged).isEqualTo(none);
        if (machines instanceof Outcome.Refused refused) {
            refusals.add(refused.reason());
            assertThat(outcome).isEqualTo(machines);
            assertThat(byDifferences.entries()).as("a refusal costs no entry").hasSize(entriesBefore);
        }
        if (byDifferences.entries().size() < byTables.entries().size()) {
            byDifferences.append(new CompareState());
        }
        assertThat(byDifferences.entries()).hasSameSizeAs(byTables.entries());
    }

    private Outcome throughLeader(Brokers broker) {
        return proposals
                .handle(new LeaderRequest.Register(broker.registration()))
                .toCompletableFuture()
                .join();
    }

    /**
     * Returns the entry with the whole table if it counts, and with the leader's decision on whether the process is
     * new.
     */
    private RegisterBroker whole(Brokers broker) {
        RouteView view = byTables.views().view();
        Registration registration = view.withoutIgnoredTopics(broker.registration());
        LogIndex index = view.at().index();
        boolean hasRival =
                RegistrationDifference.claim(view, registration).rivalMaster().isPresent();
        RegistrationFacts facts = new RegistrationFacts(
                new RegistrationFacts.ReceivedRegistration(registration, null, Epoch.NONE, Arrival.USUAL, index, 0),
                view,
                nowMillis,
                Duration.ZERO,
                0,
                hasRival ? RegistrationFacts.FormerProcess.ENDED : RegistrationFacts.FormerProcess.NOT_ASKED,
                Duration.ZERO,
                Duration.ofSeconds(30));
        if (RegistrationRules.decide(facts) instanceof RegistrationRules.Propose propose
                && propose.command().process().isNew()) {
            return new RegisterBroker(
                    registration, null, true, nowMillis, propose.command().process(), index);
        }
        return new RegisterBroker(registration, null, true, nowMillis);
    }

    private Command direct(Random random) {
        List<ReplicaRecord> replicas = new ArrayList<>();
        byTables.views()
                .view()
                .groups()
                .forEach(group -> replicas.addAll(group.replicas().values()));
        if (replicas.isEmpty() || random.nextInt(2) == 0) {
            BrokerName name = new BrokerName("b" + random.nextInt(2));
            return switch (random.nextInt(4)) {
                case 0 -> new DeleteTopic(new TopicName("t" + random.nextInt(5)), null);
                case 1 -> new ChangePermission(name, random.nextBoolean(), nowMillis);
                case 2 -> putTopic(name, Brokers.topic("t" + random.nextInt(5), 4 + random.nextInt(2)));
                default -> strictNames(random.nextBoolean());
            };
        }
        ReplicaRecord replica = replicas.get(random.nextInt(replicas.size()));
        return switch (random.nextInt(5)) {
            case 0 -> new UnregisterBroker(replica.identity(), replica.epoch());
            case 1 -> new ExpireBroker(replica.key(), replica.epoch(), byTables.term());
            case 2 -> new UnfenceBroker(replica.key(), replica.epoch(), byTables.term());
            default ->
                new FenceBroker(replica.key(), replica.epoch(), byTables.term(), FenceCause.MERELY_SILENT, nowMillis);
        };
    }

    private static Command putTopic(BrokerName broker, ReportedTopic topic) {
        return new PutTopic(topic.name(), new TreeMap<>(Collections.singletonMap(broker, topic.config())));
    }

    private static Command strictNames(boolean on) {
        return new ChangeSettings(
                new TreeMap<>(Collections.singletonMap(ClusterSetting.STRICT_BROKER_NAMES, on)), false);
    }

    private static Brokers random(Random random) {
        List<ReportedTopic> topics = new ArrayList<>();
        for (int topic = 0; topic < 5; topic++) {
            if (random.nextInt(3) > 0) {
                topics.add(Brokers.topic("t" + topic, 4 + random.nextInt(2)));
            }
        }
        // The timestamp falls as the counter grows, so that no table counts as delayed.
        int counter = random.nextInt(3);
        return Brokers.broker("b" + random.nextInt(2), random.nextInt(3))
                .in("c" + random.nextInt(8) / 7)
                .at("address" + random.nextInt(3) + ":1")
                .ha(random.nextBoolean() ? "ha" : null)
                .timeout(random.nextInt(2) * 10_000L)
                .acting(List.of(ActingMaster.values()).get(random.nextInt(3)))
                .zone(random.nextInt(4) == 0 ? "z" : null)
                .versioned(new DataVersion(random.nextInt(2), 2 - counter, counter))
                .filters(random.nextBoolean() ? FilterServers.UNSAID : FilterServers.of(List.of("f")))
                .with(topics);
    }

    private ProposalManager newProposalManager(InMemoryLog log) {
        LeadershipWatch leadership = new LeadershipWatch();
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        return new ProposalManager(
                new ProposalManager.Ports(
                        log.views(),
                        leadership,
                        log,
                        new ScriptedBarrier(),
                        new FixedLiveness(),
                        new PendingTables(new ManualTime()),
                        () -> Duration.ofMillis(nowMillis).toNanos(),
                        () -> nowMillis,
                        Runnable::run,
                        new NodeMetrics(new SimpleMeterRegistry())),
                TestNode.UNLIMITED);
    }
}
