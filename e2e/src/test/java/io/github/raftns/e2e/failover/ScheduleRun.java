package io.github.raftns.e2e.failover;

import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.failover.Step.Fault;
import io.github.raftns.e2e.failover.Step.Part;
import io.github.raftns.e2e.failover.Step.Restart;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.rocketmq.StockBroker;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plays a schedule on several sides. All sides take each action of a step together, so that they meet the same load of
 * the machine. Owned by one thread.
 */
final class ScheduleRun {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduleRun.class);
    private static final List<String> BOTH_GROUPS = List.of(Side.GROUP, Side.OTHER_GROUP);

    /** Together they are more than the sockets to a paused slave hold. */
    private static final int LARGE_MESSAGES = 40;

    private static final int LARGE_MESSAGE_BYTES = 200_000;

    /** Longer than a broker's timeout of 10 s. */
    private static final Duration LONG_PAUSE = Duration.ofSeconds(12);

    private final Schedule schedule;
    private final List<Side> sides;
    private final SideObserver observer;

    private ScheduleRun(Schedule schedule, List<Side> sides) {
        this.schedule = schedule;
        this.sides = sides;
        this.observer = new SideObserver(schedule.name(), sides);
    }

    /** Returns the outcome of each side. The run ends early after a step in which the last side got no master. */
    static List<Outcome> play(Schedule schedule, List<Side> sides) throws InterruptedException {
        ScheduleRun run = new ScheduleRun(schedule, sides);
        run.start();
        for (Step step : schedule.steps()) {
            if (!run.observer.hasMissedAMaster(sides.get(sides.size() - 1))) {
                run.take(step);
            }
        }
        return sides.stream().map(run.observer::outcome).toList();
    }

    private void start() throws InterruptedException {
        for (Side side : sides) {
            side.startServers();
        }
        sides.forEach(side -> side.servers().awaitLeader());
        for (Side side : sides) {
            side.startBrokers();
        }
        for (Side side : sides) {
            side.startProducers();
        }
        sides.forEach(Side::awaitInSync);
        observer.awaitMasters(BOTH_GROUPS);
        observer.countLosses();
    }

    private void take(Step step) throws InterruptedException {
        observer.awaitNewMessages();
        LOG.info("{}: {}", schedule.name(), step);
        observer.beginStep();
        sides.forEach(Side::beginStep);
        if (step instanceof Restart restart) {
            restart(restart);
        } else {
            inflict((Fault) step);
        }
        for (Side side : sides) {
            for (StockBroker broker : side.brokers()) {
                broker.awaitReady();
            }
        }
        observer.awaitMasters(BOTH_GROUPS);
        observer.awaitInSync();
        observer.countLosses();
    }

    private void inflict(Fault fault) throws InterruptedException {
        List<RestartableProcess> masters = onAllSides(side -> side.processesOf(Part.MASTER));
        switch (fault) {
            case MASTER_KILLED -> killUntilGroupIsWritable(masters);
            case MASTER_PAUSED -> {
                pause(masters);
                awaitWritableGroup();
                resume(masters);
            }
            case SLAVE_KILLED -> killUntilGroupIsWritable(firstSlaves());
            case MASTER_KILLED_WHILE_BEST_SLAVE_PAUSES -> killWhileBestSlavePauses(masters);
            case MASTER_AND_LEADER_KILLED -> killWithLeader(masters);
            case MASTER_AND_LEADER_PAUSED -> pauseWithLeader(masters);
        }
    }

    private void killUntilGroupIsWritable(List<RestartableProcess> brokers) throws InterruptedException {
        kill(brokers);
        awaitWritableGroup();
        brokers.forEach(RestartableProcess::restart);
    }

    /** The best slave pauses for 6 s, which is within its timeout, and the master dies after 4 s of that. */
    private void killWhileBestSlavePauses(List<RestartableProcess> masters) throws InterruptedException {
        List<RestartableProcess> best = firstSlaves();
        List<RestartableProcess> lagging = onAllSides(
                side -> side.processesOf(Part.SLAVES).stream().skip(1).toList());
        pause(lagging);
        if (schedule.settings().contains(Setting.TWO_IN_SYNC_REPLICAS)) {
            sides.forEach(side -> side.sendLarge(LARGE_MESSAGES, LARGE_MESSAGE_BYTES));
        }
        letPass(Duration.ofMillis(1500));
        pause(masters);
        pause(best);
        resume(lagging);
        letPass(Duration.ofSeconds(4));
        kill(masters);
        letPass(Duration.ofSeconds(2));
        resume(best);
        awaitWritableGroup();
        masters.forEach(RestartableProcess::restart);
    }

    /** A single server returns at once, because nothing is elected without it. */
    private void killWithLeader(List<RestartableProcess> masters) throws InterruptedException {
        List<RestartableProcess> leaders = leaders();
        kill(leaders);
        if (schedule.servers() == 1) {
            kill(masters);
            leaders.forEach(RestartableProcess::restart);
            awaitServers();
            awaitWritableGroup();
            masters.forEach(RestartableProcess::restart);
        } else {
            killUntilGroupIsWritable(masters);
            leaders.forEach(RestartableProcess::restart);
            awaitServers();
        }
    }

    private void pauseWithLeader(List<RestartableProcess> masters) throws InterruptedException {
        List<RestartableProcess> leaders = leaders();
        pause(leaders);
        pause(masters);
        letPass(LONG_PAUSE);
        resume(leaders);
        awaitWritableGroup();
        resume(masters);
    }

    private void restart(Restart restart) throws InterruptedException {
        List<RestartableProcess> all = onAllSides(side -> Stream.of(Part.values())
                .filter(restart.order()::contains)
                .flatMap(part -> side.processesOf(part).stream())
                .toList());
        // Without the pause, a slave could be elected between the master's death and its own.
        pause(all);
        if (!restart.order().contains(Part.SERVERS)) {
            letPass(Duration.ofSeconds(4));
        }
        kill(all);
        if (restart.addressesMove()) {
            sides.forEach(Side::exchangeAddresses);
        }
        for (Part part : restart.order()) {
            if (part == Part.MASTER
                    && restart.order().indexOf(part) == restart.order().size() - 1) {
                awaitWritableGroup();
            }
            onAllSides(side -> side.processesOf(part)).forEach(RestartableProcess::restart);
            if (part == Part.SERVERS) {
                awaitServers();
            }
            for (StockBroker broker : onAllSides(side -> side.brokersOf(part))) {
                broker.awaitReady();
            }
        }
    }

    private void awaitWritableGroup() {
        observer.awaitMasters(List.of(Side.GROUP));
    }

    private void awaitServers() {
        sides.forEach(side -> side.servers().awaitLeader());
    }

    private List<RestartableProcess> leaders() {
        return onAllSides(side -> List.of(side.servers().awaitLeader()));
    }

    private List<RestartableProcess> firstSlaves() {
        return onAllSides(side -> side.processesOf(Part.SLAVES).subList(0, 1));
    }

    private <T> List<T> onAllSides(Function<Side, List<T>> choice) {
        return sides.stream().flatMap(side -> choice.apply(side).stream()).toList();
    }

    private static void kill(List<RestartableProcess> processes) throws InterruptedException {
        for (RestartableProcess process : processes) {
            process.kill();
        }
    }

    private static void pause(List<RestartableProcess> processes) {
        processes.forEach(RestartableProcess::pause);
    }

    private static void resume(List<RestartableProcess> processes) throws InterruptedException {
        for (RestartableProcess process : processes) {
            process.resume();
        }
    }

    /** Only for the length of a pause that is itself the fault. */
    private static void letPass(Duration length) {
        await().forever().pollInSameThread().pollDelay(length).until(() -> true);
    }
}
