package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.simulation.failover.FailoverWorld.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays random faults of brokers, nodes and links on two groups with random settings, from fixed seeds. */
class FailoverSimulationTest {
    private static final String SETTLES = "after the faults, all replicas are in sync under one routed master";
    private static final String EPOCHS_RISE = "epochs never fall";
    private static final String NEEDS_QUORUM = "nothing changes without a leader";

    /** Two of the longest timeouts, and then a poll and a registration. */
    private static final long QUIET_MILLIS = 70_000;

    private enum Planted {
        NONE(""),
        ELECTS_ANY_REPLICA(ModelGroup.NOTHING_LOST),
        RESTORE_HOLDS_NOTHING(ModelGroup.NOTHING_LOST),
        RESTARTED_MASTER_KEEPS_ITS_EPOCH(ModelGroup.ONE_PROCESS_PER_EPOCH);

        final String violates;

        Planted(String violates) {
            this.violates = violates;
        }
    }

    /** {@link FailoverSimulationIT} goes on from there. */
    @Test
    void theInvariantsHold() {
        LongStream.rangeClosed(1, 10).forEach(FailoverSimulationTest::assertInvariants);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aPlantedFaultIsFound(Planted planted) {
        assertThat(LongStream.rangeClosed(1, 200)
                        .anyMatch(seed -> run(seed, planted).violations.contains(planted.violates)))
                .isTrue();
    }

    static void assertInvariants(long seed) {
        FailoverWorld world = run(seed, Planted.NONE);
        assertThat(world.violations)
                .as("seed %d, with %s", seed, world.groups.get(0).settings)
                .isEmpty();
    }

    private static FailoverWorld run(long seed, Planted planted) {
        FailoverWorld world = new FailoverWorld(new Random(new SplittableRandom(seed).nextLong()));
        world.add("a", BrokerSettings.any(world.random));
        world.add("b", BrokerSettings.defaults(1 + world.random.nextInt(2)));
        if (planted == Planted.ELECTS_ANY_REPLICA) {
            world.allowUnclean();
        } else if (planted == Planted.RESTARTED_MASTER_KEEPS_ITS_EPOCH) {
            world.replies = (request, reply) -> request.getKind() == Kind.REGISTER && reply.getCode() == 0
                    ? reply.toBuilder()
                            .setGroups(
                                    0,
                                    reply.getGroups(0).toBuilder()
                                            .setMasterId(world.view()
                                                    .failoverGroup(new BrokerName(request.getBroker()))
                                                    .roles()
                                                    .master()))
                            .build()
                    : reply;
        }
        world.pass(60_000);
        List<FailoverGroup> backup = world.groups.stream()
                .map(ModelGroup::row)
                .map(row -> planted == Planted.RESTORE_HOLDS_NOTHING ? row : row.held("it was restored", 0))
                .toList();
        int restoreAt = world.random.nextInt(120);
        for (int step = 0; step < 40; step++) {
            if (step == restoreAt) {
                restore(world, backup);
            }
            inflictAny(world);
            passAndCheck(world, world.random.nextInt(world.random.nextBoolean() ? 1_000 : 20_000));
            if (world.random.nextInt(8) == 0 && world.hasLeader() && step < restoreAt) {
                passAndCheck(world, QUIET_MILLIS);
                world.groups.forEach(ModelGroup::checkMaster);
            }
        }
        world.lead(0);
        world.commitMillis = 0;
        world.allBrokers().forEach(FailoverSimulationTest::heal);
        world.pass(QUIET_MILLIS);
        if (restoreAt < 40) {
            world.groups.forEach(group -> adoptIfHeld(world, group));
        }
        world.pass(QUIET_MILLIS);
        world.groups.forEach(group -> checkSettled(world, group));
        return world;
    }

    /** The worst time for an old row is when it counts a replica as in sync that is not, and the master then dies. */
    private static void restore(FailoverWorld world, List<FailoverGroup> backup) {
        ModelGroup group = world.groups.get(0);
        boolean atWorstTime = world.random.nextBoolean();
        if (atWorstTime) {
            group.brokers.forEach(broker -> broker.copiesNothing = true);
            passAndCheck(world, 25_000);
            group.brokers.stream().filter(ModelBroker::isElectedMaster).forEach(ModelBroker::kill);
        }
        world.found(backup);
        passAndCheck(world, atWorstTime ? 25_000 : 0);
    }

    private static void inflictAny(FailoverWorld world) {
        ModelGroup group = world.groups.get(world.random.nextInt(5) / 4);
        ModelBroker broker = anyOf(world, group);
        switch (world.random.nextInt(28)) {
            case 0, 1 -> broker.kill();
            case 2 -> broker.state = State.PAUSED;
            case 3 -> broker.cutFrom.add(world.random.nextInt(3));
            case 4 -> broker.cutFrom.addAll(List.of(0, 1, 2));
            case 5 -> broker.closeConnections();
            case 6 -> world.hangLeader();
            case 7, 8 -> world.lead(world.random.nextInt(4) - 1);
            case 9 -> designate(world, broker);
            case 10 -> world.restartNodes();
            case 11 -> restartAllWithAddressesExchanged(world);
            case 12 -> delayEachInTurn(world, group);
            case 13, 14 -> group.brokers.forEach(FailoverSimulationTest::heal);
            case 15 -> world.dialsAreDropped = !world.dialsAreDropped;
            case 16 -> startLaggingReplicaAsMasterDies(world, broker);
            case 17 -> wipeSlaveAsMasterDies(world, broker);
            case 18 -> world.commitMillis = world.random.nextBoolean() ? 0 : world.random.nextInt(5_000);
            default -> heal(broker);
        }
    }

    /** If two of three acknowledge, a replica of the set may lack messages, and choosing it is the operator's risk. */
    private static void designate(FailoverWorld world, ModelBroker broker) {
        if (!broker.group.settings.twoOfThreeAcknowledge()) {
            world.ask(request(Kind.DESIGNATE, broker.id).setBroker(broker.group.name.value()));
        }
    }

    /** Only stopped brokers move: a running slave would copy from the next broker at its master's address, under any controller. */
    private static void restartAllWithAddressesExchanged(FailoverWorld world) {
        world.lead(FailoverWorld.NO_LEADER);
        world.allBrokers().forEach(ModelBroker::kill);
        ModelBroker one = anyOf(world, world.groups.get(0));
        ModelBroker other = anyOf(world, world.groups.get(world.random.nextInt(2)));
        String address = one.address;
        one.address = other.address;
        other.address = address;
        if (world.random.nextBoolean()) {
            world.restartNodes();
        } else {
            world.lead(0);
        }
        world.allBrokers().filter(any -> world.random.nextInt(3) != 0).forEach(FailoverSimulationTest::heal);
    }

    /** One replica stops copying, the next one pauses, and the third is killed. */
    private static void delayEachInTurn(FailoverWorld world, ModelGroup group) {
        List<ModelBroker> brokers = new ArrayList<>(group.brokers);
        Collections.shuffle(brokers, world.random);
        brokers.get(0).copiesNothing = true;
        passAndCheck(world, world.random.nextInt(6_000));
        brokers.get(1 % brokers.size()).state = State.PAUSED;
        passAndCheck(world, world.random.nextInt(6_000));
        brokers.get(2 % brokers.size()).kill();
        passAndCheck(world, world.random.nextInt(3_000));
        brokers.stream().limit(2).forEach(FailoverSimulationTest::heal);
    }

    private static void startLaggingReplicaAsMasterDies(FailoverWorld world, ModelBroker lagging) {
        lagging.kill();
        passAndCheck(world, 10_000);
        lagging.group.brokers.stream().filter(ModelBroker::isElectedMaster).forEach(ModelBroker::kill);
        if (world.random.nextBoolean()) {
            world.restartNodes();
        }
        passAndCheck(world, world.random.nextInt(3_000));
        heal(lagging);
    }

    /** The nodes know only from memory how long a log was, so no other fault comes until the slave has its copy again. */
    private static void wipeSlaveAsMasterDies(FailoverWorld world, ModelBroker slave) {
        ModelGroup group = slave.group;
        world.lead(0);
        group.brokers.forEach(FailoverSimulationTest::heal);
        passAndCheck(world, QUIET_MILLIS);
        if (!slave.isElectedMaster() && !group.row().isHeld()) {
            group.brokers.forEach(ModelBroker::kill);
            slave.log.keepFirst(0);
            heal(slave);
            passAndCheck(world, 30_000);
            group.brokers.forEach(FailoverSimulationTest::heal);
            passAndCheck(world, QUIET_MILLIS);
        }
    }

    private static ModelBroker anyOf(FailoverWorld world, ModelGroup group) {
        return group.brokers.get(world.random.nextInt(group.brokers.size()));
    }

    private static void heal(ModelBroker broker) {
        broker.state = State.RUNNING;
        broker.copiesNothing = false;
        broker.cutFrom.clear();
    }

    private static void passAndCheck(FailoverWorld world, long millis) {
        RouteView earlier = world.view();
        world.pass(millis);
        for (ModelGroup group : world.groups) {
            FailoverGroup before = earlier.failoverGroup(group.name);
            FailoverGroup after = group.row();
            if (after.roles().masterEpoch() < before.roles().masterEpoch()
                    || after.roles().inSyncEpoch() < before.roles().inSyncEpoch()) {
                world.violations.add(EPOCHS_RISE);
            }
            if (!world.hasLeader() && !after.equals(before)) {
                world.violations.add(NEEDS_QUORUM);
            }
        }
    }

    /** A restored group stays held if one of its brokers has restarted. The operator then names the last master. */
    private static void adoptIfHeld(FailoverWorld world, ModelGroup group) {
        FailoverRequest.Builder adopt = request(Kind.ADOPT, group.lastMaster).setBroker(group.name.value());
        if (group.row().isHeld() && world.ask(adopt).getCode() != 0) {
            group.brokers.forEach(ModelBroker::kill); // a deposed master still ran
            world.ask(adopt);
            group.brokers.forEach(FailoverSimulationTest::heal);
        }
    }

    private static void checkSettled(FailoverWorld world, ModelGroup group) {
        group.checkMaster();
        group.brokers.forEach(group::checkMessagesOf);
        if (group.row().isHeld() || group.row().roles().inSync().size() < group.brokers.size()) {
            world.violations.add(SETTLES);
        }
    }
}
