package io.github.raftns.namesrv.simulation.failover;

import static io.github.raftns.namesrv.simulation.failover.FailoverWorld.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import io.github.raftns.namesrv.state.command.FailoverGroup;
import io.github.raftns.namesrv.state.command.MemberRecord;
import io.github.raftns.rpc.wire.FailoverRequest.Kind;
import io.github.raftns.testkit.Group;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays random faults of brokers, nodes and links, and restores of old rows, from fixed seeds. */
class FailoverSimulationTest {
    private static final String SETTLES = "after the faults, all replicas are in sync under one routed master";
    private static final String EPOCHS_RISE = "epochs never fall";
    private static final String NEEDS_QUORUM = "nothing changes without a leader";

    private enum Planted {
        NONE(""),
        ELECTS_ANY_REPLICA(ModelBroker.NOTHING_LOST),
        RESTORE_HOLDS_NOTHING(ModelBroker.NOTHING_LOST),
        RESTARTED_MASTER_KEEPS_ITS_EPOCH(ModelBroker.ONE_PROCESS_PER_EPOCH);

        final String violates;

        Planted(String violates) {
            this.violates = violates;
        }
    }

    @Test
    void theInvariantsHold() {
        LongStream.rangeClosed(1, 30).forEach(FailoverSimulationTest::assertInvariants);
    }

    @Test
    @Tag(Group.SIMULATION)
    @Tag(Group.SLOW)
    void theyHoldForManyMoreSeeds() {
        LongStream.rangeClosed(31, 1_000).forEach(FailoverSimulationTest::assertInvariants);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aPlantedFaultIsFound(Planted planted) {
        assertThat(LongStream.rangeClosed(1, 200)
                        .anyMatch(seed -> run(seed, planted).violations.contains(planted.violates)))
                .isTrue();
    }

    private static void assertInvariants(long seed) {
        FailoverWorld world = run(seed, Planted.NONE);
        assertThat(world.violations)
                .as("seed %d, ending with %s", seed, world.row())
                .isEmpty();
    }

    private static FailoverWorld run(long seed, Planted planted) {
        FailoverWorld world = new FailoverWorld(seed, 2 + (int) (seed % 2));
        if (planted == Planted.ELECTS_ANY_REPLICA) {
            world.allowUnclean();
        } else if (planted == Planted.RESTARTED_MASTER_KEEPS_ITS_EPOCH) {
            world.replies = (request, reply) -> request.getKind() == Kind.REGISTER && reply.getCode() == 0
                    ? reply.toBuilder()
                            .setGroups(
                                    0,
                                    reply.getGroups(0).toBuilder()
                                            .setMasterId(world.row().roles().master()))
                            .build()
                    : reply;
        }
        world.pass(30_000);
        FailoverGroup backup = world.row();
        int restoreAt = world.random.nextInt(80);
        for (int step = 0; step < 40; step++) {
            if (step == restoreAt) {
                world.found(Optional.of(
                        planted == Planted.RESTORE_HOLDS_NOTHING ? backup : backup.held("it was restored", 0)));
            }
            inflictAny(world);
            passAndCheck(world, world.random.nextInt(world.random.nextBoolean() ? 1_000 : 20_000));
        }
        settle(world);
        return world;
    }

    private static void inflictAny(FailoverWorld world) {
        ModelBroker broker = world.brokers.get(world.random.nextInt(world.brokers.size()));
        switch (world.random.nextInt(16)) {
            case 0, 1 -> broker.kill();
            case 2 -> broker.state = State.PAUSED;
            case 3 -> broker.cutFrom.add(world.random.nextInt(3));
            case 4 -> broker.cutFrom.addAll(List.of(0, 1, 2));
            case 5 -> broker.closeConnections();
            case 6 -> world.hangLeader();
            case 7, 8 -> world.lead(world.random.nextInt(4) - 1);
            case 9 -> world.ask(request(Kind.DESIGNATE, broker.id));
            default -> heal(broker);
        }
    }

    private static void heal(ModelBroker broker) {
        broker.state = State.RUNNING;
        broker.cutFrom.clear();
    }

    private static void passAndCheck(FailoverWorld world, long millis) {
        FailoverGroup before = world.row();
        world.pass(millis);
        FailoverGroup after = world.row();
        if (after.roles().masterEpoch() < before.roles().masterEpoch()
                || after.roles().inSyncEpoch() < before.roles().inSyncEpoch()) {
            world.violations.add(EPOCHS_RISE);
        }
        if (!world.hasLeader() && !after.equals(before)) {
            world.violations.add(NEEDS_QUORUM);
        }
    }

    /** A group stays held if one of its brokers has restarted. The operator then names the last master. */
    private static void settle(FailoverWorld world) {
        world.lead(0);
        world.brokers.forEach(FailoverSimulationTest::heal);
        world.pass(30_000);
        if (world.row().isHeld()
                && world.ask(request(Kind.ADOPT, world.lastMaster)).getCode() != 0) {
            world.brokers.forEach(ModelBroker::kill); // a deposed master still ran
            world.ask(request(Kind.ADOPT, world.lastMaster));
            world.brokers.forEach(FailoverSimulationTest::heal);
        }
        world.pass(30_000);
        FailoverGroup row = world.row();
        MemberRecord routed = row.isHeld()
                ? null
                : world.log.window().view().group(FailoverWorld.NAME).routedMaster();
        if (routed == null
                || !routed.address().value().equals(world.master().address)
                || row.roles().inSync().size() < world.brokers.size()) {
            world.violations.add(SETTLES);
        }
    }
}
