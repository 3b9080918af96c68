package io.github.raftns.namesrv.simulation.pairs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Inflicts the events that concern servers, links or many brokers on one side. The random numbers choose the details.
 */
final class PairFaults {
    final Side side;
    final Random random;

    PairFaults(Side side, Random random) {
        this.side = side;
        this.random = random;
    }

    void pauseOneServer() {
        int server = oneServer();
        side.tell(() -> "n" + server + " pauses");
        long millis = lasting(1_500, 3_500, 7_000, 14_000);
        disturbServersFor(millis);
        side.serverPausedUntilMillis = side.millis() + millis;
        side.servers.pause(server, millis);
    }

    void killLeader() {
        kill(List.of(side.servers.leader()), lasting(3_000, 14_000, 30_000));
    }

    void restartAllServers() {
        kill(allServers(), lasting(2_000, 7_000));
    }

    void killMajority() {
        List<Integer> shuffled = new ArrayList<>(allServers());
        Collections.shuffle(shuffled, random);
        kill(shuffled.subList(0, shuffled.size() / 2 + 1), lasting(7_000, 14_000, 30_000));
    }

    void slowDownDisks() {
        side.servers.slowDownDisks(random.nextBoolean());
        long millis = lasting(3_500, 14_000, 30_000);
        disturbServersFor(millis);
        side.disksSlowUntilMillis = Math.max(side.disksSlowUntilMillis, side.millis() + millis);
        side.after(millis, () -> {
            if (side.millis() >= side.disksSlowUntilMillis) {
                side.servers.restoreDisks();
            }
        });
    }

    void cutAllLinks(BrokerLinks.Fault fault) {
        side.links.cut(fault, any -> true, any -> true, lasting(500, 3_500, 7_000, 14_000, 30_000), random);
    }

    void cutOffMaster(BrokerLinks.Fault fault) {
        side.links.cut(fault, side.firstMaster()::equals, any -> true, lasting(3_500, 7_000, 14_000, 30_000), random);
    }

    void cutOneLinkOfMaster(BrokerLinks.Fault fault) {
        int chosen = oneServer();
        side.tell(() -> "the link to n" + chosen + " is cut");
        side.links.cut(
                fault, side.firstMaster()::equals, server -> server == chosen, lasting(3_500, 14_000, 30_000), random);
    }

    /** Only the last broker name survives. */
    void killMostBrokersWithAddresses() {
        side.hosts.subList(0, side.hosts.size() - 1).forEach(BrokerHost::killWithAddress);
    }

    /**
     * All processes get a signal at once. The servers return first, then the master, and up to 10 s later its slaves.
     */
    void rebootEverything() {
        int serversEndMillis = random.nextInt(2_000);
        int slavesLateMillis = random.nextInt(10_000);
        side.hosts.forEach(host -> host.stop(random));
        side.after(serversEndMillis, () -> kill(allServers(), 12_000 - serversEndMillis));
        startBrokers(15_000, slavesLateMillis);
    }

    /** The master loses the end of its log, and returns up to 5 s before its slaves. */
    void cutPower() {
        kill(allServers(), 5_000);
        side.hosts.forEach(BrokerHost::kill);
        side.firstMaster().loseEndOfLog(random);
        startBrokers(8_000, random.nextInt(5_000));
    }

    void cutPowerOfMaster() {
        side.firstMaster().loseEndOfLog(random);
        side.firstMaster().startAfter(random.nextInt(3_000, 20_000));
    }

    private void startBrokers(long millis, long slavesLateMillis) {
        for (BrokerHost host : side.hosts) {
            boolean isSlave = host != side.firstMaster() && host.broker.group == side.group;
            host.startAfter(millis + (isSlave ? slavesLateMillis : 0));
        }
    }

    /** Returns the leader at least every other time. */
    private int oneServer() {
        int any = random.nextInt(side.setup.nodes());
        return random.nextBoolean() ? side.servers.leader() : any;
    }

    private List<Integer> allServers() {
        return IntStream.range(0, side.setup.nodes()).boxed().toList();
    }

    private long lasting(int... choicesMillis) {
        long millis = choicesMillis[random.nextInt(choicesMillis.length)];
        side.tell(() -> "it lasts " + millis + " ms");
        side.lastsUntil(side.millis() + millis);
        return millis;
    }

    private void disturbServersFor(long millis) {
        side.serversDisturbedUntilMillis = Math.max(side.serversDisturbedUntilMillis, side.millis() + millis);
    }

    private void kill(List<Integer> servers, long millis) {
        disturbServersFor(millis);
        side.hosts.forEach(host -> host.witnesses.removeAll(servers));
        for (int server : servers) {
            long downMillis = millis - random.nextInt(500);
            if (side.servers.kill(server)) {
                side.tell(() -> "n" + server + " is killed");
                side.after(downMillis, () -> side.servers.start(server));
            }
        }
    }
}
