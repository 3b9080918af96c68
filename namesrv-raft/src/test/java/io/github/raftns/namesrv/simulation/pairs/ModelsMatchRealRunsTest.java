package io.github.raftns.namesrv.simulation.pairs;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.simulation.LoggedErrors;
import io.github.raftns.namesrv.simulation.failover.ModelGroup;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the modelled brokers and the model of stock against runs of real brokers of 5.5.0, under RocketMQ's own
 * servers and under raftns. Those were pairs on loopback, and each ran once.
 *
 * <p>A real run has one set of phases of the timers, so its time must lie among those of several rounds.
 */
class ModelsMatchRealRunsTest {
    private static final int ROUNDS = 4;
    private static final double TOLERANCE_SECONDS = 2;
    private static final int NEVER_SECONDS = 40;

    private enum Winner {
        MASTER,
        SLAVE,
        NOBODY
    }

    private record Result(Winner winner, double seconds) {}

    private record RealRun(String name, String setup, Function<Side, Result> steps, Result stock, Result raftns) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<RealRun> realRuns() {
        return Stream.of(
                new RealRun(
                        "the master is killed",
                        "1,DIRECT",
                        ModelsMatchRealRunsTest::electionAfterKill,
                        slave(0.2),
                        slave(0.2)),
                new RealRun(
                        "it is killed behind a firewall",
                        "1,DROPPED",
                        ModelsMatchRealRunsTest::electionAfterKill,
                        slave(0.2),
                        slave(2.5)),
                new RealRun(
                        "it is killed behind HAProxy",
                        "1,THROUGH_PROXY",
                        ModelsMatchRealRunsTest::electionAfterKill,
                        slave(0),
                        slave(2.4)),
                new RealRun(
                        "it is killed with the leader",
                        "3,DIRECT",
                        ModelsMatchRealRunsTest::killWithLeader,
                        slave(14.1),
                        slave(1.9)),
                new RealRun(
                        "it is killed with the only server",
                        "1,DIRECT",
                        ModelsMatchRealRunsTest::killWithServer,
                        slave(4.9),
                        slave(5.5)),
                new RealRun(
                        "it shuts down while its slave pauses for 3 s",
                        "1,DIRECT",
                        ModelsMatchRealRunsTest::shutDown,
                        slave(8.6),
                        slave(3.5)),
                new RealRun(
                        "it restarts while its slave hangs",
                        "1,DIRECT",
                        ModelsMatchRealRunsTest::restartBesideHungSlave,
                        master(5.1),
                        master(5.3)),
                new RealRun(
                        "its slave dies while it restarts",
                        "1,DIRECT",
                        ModelsMatchRealRunsTest::killSlaveDuringRestart,
                        master(5.1),
                        nobody(NEVER_SECONDS)),
                new RealRun(
                        "it returns alone after all were killed",
                        "1,DIRECT",
                        ModelsMatchRealRunsTest::returnAlone,
                        master(5.6),
                        master(11.2)),
                new RealRun(
                        "it returns 3 s before its slave after a reboot",
                        "1,DIRECT",
                        ModelsMatchRealRunsTest::reboot,
                        master(5.9),
                        master(6.3)),
                new RealRun(
                        "most brokers die after a pause",
                        "1,DIRECT",
                        side -> routedAfterPause(side, BrokerHost::killWithAddress),
                        nobody(0.6),
                        nobody(9.4)),
                new RealRun(
                        "they die behind a firewall after a pause",
                        "1,DROPPED",
                        side -> routedAfterPause(side, BrokerHost::kill),
                        nobody(0),
                        nobody(2.8)));
    }

    @ParameterizedTest
    @MethodSource("realRuns")
    void bothModelsGiveTheWinnerAndAboutTheTimeOfARealRun(RealRun real) {
        List<Result> ofStock = new ArrayList<>();
        List<Result> ofRaftns = new ArrayList<>();
        String setup = real.setup().replace(",", ",GROUP_OF_TWO,ALL_CONNECTED,idle,");

        LoggedErrors.heardDuring(() -> {
            for (int round = 1; round <= ROUNDS; round++) {
                PairSimulation run = new PairSimulation(Case.parse(setup + ",MASTER_KILLED,0,MASTER_KILLED," + round));
                run.prepare();
                ofStock.add(real.steps().apply(run.stock));
                ofRaftns.add(real.steps().apply(run.raftns));
            }
            return null;
        });

        assertMatches("stock", ofStock, real.stock());
        assertMatches("raftns", ofRaftns, real.raftns());
    }

    private static void assertMatches(String servers, List<Result> modelled, Result real) {
        DoubleSummaryStatistics seconds =
                modelled.stream().mapToDouble(Result::seconds).summaryStatistics();
        assertThat(modelled).as("under %s", servers).extracting(Result::winner).containsOnly(real.winner());
        assertThat(real.seconds())
                .as("the real seconds under %s, beside %s", servers, modelled)
                .isBetween(seconds.getMin() - TOLERANCE_SECONDS, seconds.getMax() + TOLERANCE_SECONDS);
    }

    /** Counts until the election, since a winner behind a firewall learns of it at a poll. */
    private static Result electionAfterKill(Side side) {
        side.firstMaster().kill();
        return slave(
                secondsUntil(side, () -> side.servers.election(side.group.name).winner() == 2));
    }

    private static Result killWithLeader(Side side) {
        side.servers.kill(side.servers.leader());
        return electionAfterKill(side);
    }

    /** Counts from the server's return. */
    private static Result killWithServer(Side side) {
        side.servers.kill(0);
        side.firstMaster().kill();
        restartServer(side);
        return electionAfterKill(side);
    }

    private static Result shutDown(Side side) {
        BrokerHost slave = side.nextSlave();
        slave.hang();
        side.after(3_000, slave::resume);
        side.pass(700);
        side.firstMaster().stop(8_000, () -> {});
        return firstSend(side);
    }

    private static Result restartBesideHungSlave(Side side) {
        side.nextSlave().hang();
        side.pass(6_500);
        return restartMaster(side);
    }

    private static Result killSlaveDuringRestart(Side side) {
        side.after(3_500, side.nextSlave()::kill);
        return restartMaster(side);
    }

    private static Result restartMaster(Side side) {
        side.firstMaster().stop(8_000, () -> {});
        side.pass(11_000);
        side.firstMaster().start();
        return firstSend(side);
    }

    private static Result returnAlone(Side side) {
        side.servers.kill(0);
        side.hosts.forEach(BrokerHost::kill);
        restartServer(side);
        side.pass(2_000);
        side.firstMaster().start();
        return firstSend(side);
    }

    private static Result reboot(Side side) {
        side.hosts.forEach(host -> host.stop(8_000, () -> {}));
        side.pass(100);
        side.servers.kill(0);
        side.pass(8_000);
        restartServer(side);
        side.pass(2_000);
        side.firstMaster().start();
        side.nextSlave().startAfter(3_000);
        return firstSend(side);
    }

    /** The real runs had scripted brokers. It counts until the routes lack the dead ones. */
    private static Result routedAfterPause(Side side, Consumer<BrokerHost> kill) {
        side.servers.pause(0, 3_500);
        side.pass(5_000);
        side.hosts.subList(0, 3).forEach(kill);
        return nobody(secondsUntil(
                side, () -> side.servers.route(0, ModelGroup.TOPIC).size() <= 1));
    }

    private static void restartServer(Side side) {
        side.pass(1_000);
        side.servers.start(0);
        secondsUntil(side, () -> side.servers.listens(0));
    }

    private static Result firstSend(Side side) {
        double seconds =
                secondsUntil(side, () -> side.replicas().stream().anyMatch(host -> host.broker.takesMessages()));
        return side.master()
                .map(host -> host == side.firstMaster() ? master(seconds) : slave(seconds))
                .orElse(nobody(seconds));
    }

    private static double secondsUntil(Side side, BooleanSupplier done) {
        long beganMillis = side.millis();
        while (!done.getAsBoolean() && side.millis() - beganMillis < NEVER_SECONDS * 1_000) {
            side.pass(100);
        }
        return (side.millis() - beganMillis) / 1_000.0;
    }

    private static Result master(double seconds) {
        return new Result(Winner.MASTER, seconds);
    }

    private static Result slave(double seconds) {
        return new Result(Winner.SLAVE, seconds);
    }

    private static Result nobody(double seconds) {
        return new Result(Winner.NOBODY, seconds);
    }
}
