package io.github.raftns.e2e.failover;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.Rounds;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.testkit.Group;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills, pauses and restarts real brokers and nodes under a producer. No acknowledged message may be lost. {@code
 * -Draftns.rounds} sets the rounds of each group, and {@code -Draftns.seed} repeats their order.
 */
@Tag(Group.FAULTS)
@Timeout(value = 24, unit = TimeUnit.HOURS)
final class FailoverRoundsE2E {
    private static final Logger LOG = LoggerFactory.getLogger(FailoverRoundsE2E.class);

    private enum Fault {
        MASTER_KILLED,
        MASTER_PAUSED,
        SLAVE_KILLED,
        SLAVE_PAUSED_UNTIL_MASTER_DIES,
        ALL_BROKERS_KILLED,
        MASTER_AND_LEADER_KILLED,
        MASTER_AND_LEADER_PAUSED,
        MASTER_RESTARTS_WITHOUT_NODES,
        NODES_KILLED
    }

    static Stream<Arguments> groups() {
        return Rounds.first(
                1,
                Arguments.of(OtherRelease.V5_5_1, 2),
                Arguments.of(OtherRelease.V5_5_1, 3),
                Arguments.of(OtherRelease.V5_3_3, 2),
                Arguments.of(OtherRelease.V5_3_3, 3));
    }

    @ParameterizedTest
    @MethodSource("groups")
    void noAcknowledgedMessageIsLostInRandomRounds(OtherRelease release, int size) throws Exception {
        long seed = TestJvm.seed();
        LOG.info("repeat these rounds with -Draftns.seed={}", seed);
        List<Fault> faults = new ArrayList<>();
        for (int round = 0; round < TestJvm.rounds(Fault.values().length); round++) {
            faults.add(Fault.values()[round % Fault.values().length]);
        }
        Collections.shuffle(faults, new Random(seed));
        play(release, size, faults);
    }

    @Test
    void theOldestSupportedBrokersFailOver() throws Exception {
        play(OtherRelease.V5_1_4, 2, List.of(Fault.MASTER_KILLED));
    }

    private static void play(OtherRelease release, int size, List<Fault> faults) throws Exception {
        String name = "failover-" + release.number() + "-" + size;
        try (Lab lab = Lab.open(name, Duration.ofMinutes(10L + 3L * faults.size()))) {
            RaftnsCluster cluster = GroupTraffic.startNodes(lab, 3);
            GroupTraffic traffic = GroupTraffic.start(lab, cluster, release, size, cluster.controllers());
            for (Fault fault : faults) {
                LOG.info("{}: {}", name, fault);
                injectFault(fault, traffic);
                Stream.concat(
                                cluster.nodes().stream().map(RaftnsNode::process),
                                traffic.group().brokers().stream().map(StockBroker::process))
                        .filter(process -> !process.isRunning())
                        .forEach(RestartableProcess::restart);
                cluster.awaitReady(WAIT_LIMIT);
                traffic.awaitSends();
                traffic.group().awaitInSync();
            }
            traffic.assertNothingLost();
            LOG.info(
                    "{}: all of {} acknowledged messages were read",
                    name,
                    traffic.producer().sends().stream()
                            .filter(send -> !send.failed())
                            .count());
            Lifecycle.verifyDeep(lab, cluster);
        }
    }

    private static void injectFault(Fault fault, GroupTraffic traffic) throws InterruptedException {
        ControlledGroup group = traffic.group();
        RaftnsCluster cluster = traffic.cluster();
        FailoverStatus before = group.awaitInSync();
        StockBroker master = group.masterIn(before);
        StockBroker slave = group.brokers().get(group.brokers().get(0) == master ? 1 : 0);
        RestartableProcess leader = cluster.awaitLeader(WAIT_LIMIT).process();
        switch (fault) {
            case MASTER_KILLED -> master.process().kill();
            case MASTER_PAUSED -> pauseUntilSendsWork(traffic, List.of(master.process()));
            case MASTER_AND_LEADER_PAUSED -> pauseUntilSendsWork(traffic, List.of(master.process(), leader));
            case MASTER_AND_LEADER_KILLED -> {
                leader.kill();
                master.process().kill();
            }
            case SLAVE_KILLED -> {
                slave.process().kill();
                group.awaitStatus("a smaller set", now -> now.getSyncStateSetEpoch() > before.getSyncStateSetEpoch());
            }
            case SLAVE_PAUSED_UNTIL_MASTER_DIES -> loseMasterOfLaggingSlave(traffic, before, slave);
            case ALL_BROKERS_KILLED -> {
                master.process().kill();
                for (StockBroker broker : group.brokers()) {
                    broker.process().kill();
                }
                group.brokers().forEach(broker -> broker.process().restart());
            }
            case MASTER_RESTARTS_WITHOUT_NODES -> {
                cluster.killAll();
                master.process().kill();
                master.process().restart();
                cluster.restartAll();
                group.awaitStatus("a new epoch", now -> now.getMasterEpoch() > before.getMasterEpoch());
            }
            case NODES_KILLED -> {
                cluster.killAll();
                cluster.restartAll();
                assertThat(group.awaitInSync().getMasterEpoch()).isEqualTo(before.getMasterEpoch());
            }
        }
        traffic.awaitSends();
    }

    private static void pauseUntilSendsWork(GroupTraffic traffic, List<RestartableProcess> processes)
            throws InterruptedException {
        processes.forEach(RestartableProcess::pause);
        traffic.awaitSends();
        for (RestartableProcess process : processes) {
            process.resume();
        }
    }

    private static void loseMasterOfLaggingSlave(GroupTraffic traffic, FailoverStatus before, StockBroker slave)
            throws InterruptedException {
        ControlledGroup group = traffic.group();
        RestartableProcess master = group.masterIn(before).process();
        slave.process().pause();
        group.awaitStatus("a smaller set", now -> now.getSyncStateSetEpoch() > before.getSyncStateSetEpoch());
        traffic.awaitSends();
        master.kill();
        slave.process().resume();
        master.restart();
        traffic.awaitSends();

        assertThat(group.masterIn(group.awaitInSync())).isNotSameAs(slave);
    }
}
