package io.github.raftns.e2e.failover;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.failover.Step.Fault;
import io.github.raftns.e2e.failover.Step.LaggingReplicaStarts;
import io.github.raftns.e2e.failover.Step.Part;
import io.github.raftns.e2e.failover.Step.Restart;
import io.github.raftns.e2e.failover.Step.WithSlowSyncs;
import io.github.raftns.lab.network.PacketFilter;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.rocketmq.StockBroker;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Causes the fault of a step on all sides together, and ends it again. Owned by the thread that plays the schedule.
 */
final class FaultInjector {
    /** Together they are more than the sockets to a paused slave hold. */
    private static final int LARGE_MESSAGES = 40;

    private static final int LARGE_MESSAGE_BYTES = 200_000;

    /** Longer than a broker's timeout of 10 s. */
    private static final Duration PAST_TIMEOUT = Duration.ofSeconds(12);

    /** Longer than twice a broker's timeout, which raftns gives a master that answers its probes. */
    private static final Duration PARTITION = Duration.ofSeconds(25);

    /** After this time the last heartbeat of a paused slave is too old for raftns to elect it. */
    private static final Duration HEARTBEATS_AGE = Duration.ofSeconds(4);

    private static final Duration MASTER_LATE_BY = Duration.ofSeconds(20);

    /** With such syncs a commit outlasts the request of a starting master. */
    private static final Duration SLOW_SYNC = Duration.ofMillis(2400);

    /** A starting broker logs its settings before it loads its store and calls any server. */
    private static final Pattern FIRST_LOG_LINES = Pattern.compile("brokerElectionPriority=");

    private final Schedule schedule;
    private final List<FailoverSide> sides;
    private final SideObserver observer;

    FaultInjector(Schedule schedule, List<FailoverSide> sides, SideObserver observer) {
        this.schedule = schedule;
        this.sides = sides;
        this.observer = observer;
    }

    void inject(Step step) throws IOException, InterruptedException {
        if (step instanceof Restart restart) {
            restart(restart);
        } else if (step instanceof LaggingReplicaStarts start) {
            startLaggingReplica(start);
        } else if (step instanceof WithSlowSyncs slow) {
            delaySyncs(SLOW_SYNC);
            inject(slow.step());
            awaitWritableGroup();
            delaySyncs(Duration.ZERO);
        } else if (step instanceof Step.MasterCutOff) {
            cutOffMaster();
        } else if (step instanceof Step.MasterKilledAheadOfItsSlaves) {
            killMasterAheadOfItsSlaves();
        } else {
            injectFault((Fault) step);
        }
    }

    private void injectFault(Fault fault) throws IOException, InterruptedException {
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
            case MASTER_SHUT_DOWN -> shutDown(masters);
            case MASTER_WIPED -> restartWithOneWiped(Part.MASTER);
            case SLAVE_WIPED -> restartWithOneWiped(Part.SLAVES);
            case PROXY_OF_MASTER_RELOADED -> reloadProxies();
            case PACKETS_FROM_MASTER_TO_LEADER_DROPPED ->
                holdPartition(
                        filter(side -> PacketFilter.dropAll(side.hostsOf(Part.MASTER), List.of(side.leaderHost()))));
            case PACKETS_FROM_SERVERS_TO_MASTER_DROPPED ->
                holdPartition(
                        filter(side -> PacketFilter.dropAll(side.hostsOf(Part.SERVERS), side.hostsOf(Part.MASTER))));
            case MASTER_FINDS_RESTARTED_SERVERS_LATE -> restartServersAndDelayMaster();
        }
    }

    /** The replica's start is paused early, so that the machine's load hardly changes when it calls the servers. */
    private void startLaggingReplica(LaggingReplicaStarts step) throws IOException, InterruptedException {
        List<StockBroker> lagging =
                onAllSides(side -> side.brokersOf(Part.SLAVES).subList(1, 2));
        List<RestartableProcess> processes =
                lagging.stream().map(StockBroker::process).toList();
        kill(processes);
        for (StockBroker broker : lagging) {
            long starts = broker.linesLogged(FIRST_LOG_LINES);
            broker.process().restart();
            broker.awaitLogged(FIRST_LOG_LINES, starts + 1, WAIT_LIMIT);
            broker.process().pause();
        }
        awaitWritableGroup();
        observer.awaitNewMessages();
        FutureTask<Void> resumed = new FutureTask<>(() -> {
            resume(processes);
            return null;
        });
        CompletableFuture.delayedExecutor(step.delayMillis(), TimeUnit.MILLISECONDS)
                .execute(resumed);
        injectFault(step.during());
        assertThat(resumed).succeedsWithin(WAIT_LIMIT);
    }

    private void cutOffMaster() throws InterruptedException {
        List<PacketFilter> filters =
                filter(side -> PacketFilter.dropBetween(side.hostsOf(Part.MASTER), side.hostsOf(Part.SERVERS)));
        await().during(PARTITION).forever().pollInSameThread().until(() -> {
            sides.forEach(side -> side.sendToMaster(1, 0));
            return true;
        });
        awaitWritableGroup();
        remove(filters);
    }

    private void killMasterAheadOfItsSlaves() throws InterruptedException {
        List<PacketFilter> filters =
                filter(side -> PacketFilter.dropAll(side.hostsOf(Part.MASTER), side.hostsOf(Part.SLAVES)));
        letPass(HEARTBEATS_AGE);
        List<RestartableProcess> masters = onAllSides(side -> side.processesOf(Part.MASTER));
        kill(masters);
        letPass(PAST_TIMEOUT);
        masters.forEach(RestartableProcess::restart);
        remove(filters);
    }

    private void shutDown(List<RestartableProcess> masters) throws InterruptedException {
        masters.forEach(RestartableProcess::askToEnd);
        observer.awaitSuccessors();
        for (RestartableProcess master : masters) {
            master.awaitEnd(WAIT_LIMIT);
            master.restart();
        }
    }

    /** The wiped replica runs alone for long enough to be elected. */
    private void restartWithOneWiped(Part part) throws IOException, InterruptedException {
        List<RestartableProcess> replicas = processesOf(List.of(Part.MASTER, Part.SLAVES));
        pause(replicas);
        letPass(HEARTBEATS_AGE);
        kill(replicas);
        List<StockBroker> wiped = onAllSides(side -> side.brokersOf(part).subList(0, 1));
        for (StockBroker broker : wiped) {
            broker.wipeMessages();
            broker.process().restart();
        }
        for (StockBroker broker : wiped) {
            broker.awaitReady();
        }
        letPass(PAST_TIMEOUT);
        replicas.stream().filter(replica -> !replica.isRunning()).forEach(RestartableProcess::restart);
    }

    private void reloadProxies() throws InterruptedException {
        for (FailoverSide side : sides) {
            side.network().proxyOf(side.brokersOf(Part.MASTER).get(0)).reload();
        }
        awaitWritableGroup();
        letPass(PAST_TIMEOUT);
    }

    private void restartServersAndDelayMaster() throws InterruptedException {
        List<PacketFilter> filters =
                filter(side -> PacketFilter.dropDials(side.hostsOf(Part.MASTER), side.hostsOf(Part.SERVERS)));
        restart(new Restart(List.of(Part.SERVERS), false));
        letPass(MASTER_LATE_BY);
        remove(filters);
    }

    /** The group must take messages before the partition ends. */
    private void holdPartition(List<PacketFilter> filters) throws InterruptedException {
        letPass(PARTITION);
        awaitWritableGroup();
        remove(filters);
    }

    private interface FilterOfSide {
        PacketFilter install(FailoverSide side) throws InterruptedException;
    }

    private List<PacketFilter> filter(FilterOfSide filter) throws InterruptedException {
        List<PacketFilter> filters = new ArrayList<>();
        for (FailoverSide side : sides) {
            filters.add(filter.install(side));
        }
        return filters;
    }

    private static void remove(List<PacketFilter> filters) throws InterruptedException {
        for (PacketFilter filter : filters) {
            filter.remove();
        }
    }

    private void delaySyncs(Duration each) throws IOException {
        for (FailoverSide side : sides) {
            side.delaySyncs(each);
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
            sides.forEach(side -> side.sendToMaster(LARGE_MESSAGES, LARGE_MESSAGE_BYTES));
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
        letPass(PAST_TIMEOUT);
        resume(leaders);
        awaitWritableGroup();
        resume(masters);
    }

    private void restart(Restart restart) throws InterruptedException {
        List<RestartableProcess> all = processesOf(restart.order());
        // Without the pause, a slave could be elected between the master's death and its own.
        pause(all);
        if (!restart.order().contains(Part.SERVERS)) {
            letPass(HEARTBEATS_AGE);
        }
        kill(all);
        if (restart.addressesMove()) {
            sides.forEach(FailoverSide::exchangeAddresses);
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
        observer.awaitMasters(List.of(FailoverSide.GROUP));
    }

    private void awaitServers() {
        sides.forEach(side -> side.servers().awaitLeadingController());
    }

    private List<RestartableProcess> processesOf(List<Part> parts) {
        return onAllSides(side -> parts.stream()
                .sorted()
                .flatMap(part -> side.processesOf(part).stream())
                .toList());
    }

    private List<RestartableProcess> leaders() {
        return onAllSides(
                side -> List.of(side.servers().processes().get(side.servers().awaitLeadingController())));
    }

    private List<RestartableProcess> firstSlaves() {
        return onAllSides(side -> side.processesOf(Part.SLAVES).subList(0, 1));
    }

    private <T> List<T> onAllSides(Function<FailoverSide, List<T>> choice) {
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

    /** Only for the length of a fault. */
    private static void letPass(Duration length) {
        await().forever().pollInSameThread().pollDelay(length).until(() -> true);
    }
}
