package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.failover.ModelBroker;
import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Starts, pauses and ends the processes of one broker. */
final class BrokerHost {
    final ModelBroker broker;
    final int place;
    final BrokerClient client;
    boolean hasLostAddress;

    /** When it last started, hung, resumed, began to shut down or ended. */
    long changedMillis;

    /** The servers that have accepted a registration of its last process, and have been up since. */
    final Set<Integer> witnesses = new HashSet<>();

    /** Whether it was a master when it last stopped working. */
    boolean wasMaster;

    /** When it last started or resumed, apart from its first start. */
    long returnedMillis = Long.MIN_VALUE;

    long hungMillis;
    long resumedMillis = Long.MIN_VALUE;
    boolean endedHungOrNew;
    boolean endedWithoutConnection;
    boolean hasLostMessages;

    private final Side side;
    private final List<Runnable> atEnd = new ArrayList<>();

    BrokerHost(Side side, ModelBroker broker, int place) {
        this.side = side;
        this.broker = broker;
        this.place = place;
        this.client = new BrokerClient(side, this);
    }

    boolean works() {
        return broker.state == State.RUNNING && !broker.shutsDown();
    }

    boolean hangs() {
        return broker.state == State.PAUSED;
    }

    boolean isDead() {
        return broker.state == State.KILLED;
    }

    /** A master that was deposed has no current role, whether it knows that or not. */
    boolean hasCurrentRole() {
        return broker.isMaster() && !broker.group.hasFixedRoles
                ? broker.epoch() == side.servers.election(broker.group.name).epoch()
                : broker.hasRole();
    }

    /** The new process sends its first request within a second. */
    void start() {
        if (isDead()) {
            returnedMillis = changedMillis > 0 ? side.millis() : returnedMillis;
            changes("starts");
            hasLostAddress = false;
            witnesses.clear();
            broker.start();
            client.startProcess();
        }
    }

    void startAfter(long millis) {
        side.lastsUntil(side.millis() + millis);
        side.after(millis, this::start);
    }

    void kill() {
        if (!isDead()) {
            endedHungOrNew = hangs() || side.millis() - broker.roleTakenMillis() < 3_000;
            endedWithoutConnection = client.registeredAt().isEmpty();
            changes("ends");
            broker.kill();
            client.time().end();
            atEnd.forEach(Runnable::run);
            atEnd.clear();
        }
    }

    /** Runs the task when the present process ends. */
    void atEnd(Runnable task) {
        atEnd.add(task);
    }

    /** Its connections close, and then its address vanishes, as a container's does. */
    void killWithAddress() {
        hasLostAddress = true;
        kill();
    }

    /** Every other hang lasts until the brokers are repaired. */
    void hang(Random random) {
        hang();
        if (random.nextBoolean()) {
            side.after(random.nextInt(2_000, 16_000), this::resume);
        }
    }

    void hang() {
        if (broker.state == State.RUNNING) {
            changes("hangs");
            hungMillis = changedMillis;
            broker.state = State.PAUSED;
            client.time().pause();
        }
    }

    /** It copies no messages for a while, but stays connected and sends heartbeats. */
    void lag(Random random) {
        side.tell(() -> broker.address + " lags");
        broker.copiesNothing = true;
        side.after(random.nextInt(3_000, 14_000), () -> broker.copiesNothing = false);
    }

    void stop(Random random) {
        stop(shutdownMillis(random), () -> {});
    }

    /** Real brokers take 7 to 11 s from the signal to their end. */
    private static int shutdownMillis(Random random) {
        return random.nextInt(7_000, 11_000);
    }

    /** A broker that does not work is killed instead. */
    void stop(long millis, Runnable next) {
        if (!works() || !broker.listens()) {
            kill();
            next.run();
            return;
        }
        changes("shuts down");
        broker.beginShutdown();
        client.time().after(Duration.ofMillis(millis), () -> {
            kill();
            next.run();
        });
    }

    void restart(Random random) {
        restart(random, () -> {});
    }

    /** It loses either its commit log or its whole store. */
    void restartWithEmptyStore(Random random) {
        boolean keepsId = random.nextBoolean();
        restart(random, () -> {
            changes(keepsId ? "loses its commit log" : "loses its store");
            broker.emptyStore(keepsId);
            broker.group.forgetWhatNoBrokerHas();
        });
    }

    /** Kills it, and cuts off the last messages of its log, as a power cut does. */
    void loseEndOfLog(Random random) {
        kill();
        changes("loses the end of its log");
        hasLostMessages = true;
        broker.loseLastMessages(random.nextInt(1, 4));
        broker.group.forgetWhatNoBrokerHas();
    }

    /** The former process is either killed or stopped. */
    private void restart(Random random, Runnable whileDown) {
        long downMillis = random.nextInt(2_000, 7_000);
        if (random.nextBoolean()) {
            kill();
        }
        stop(shutdownMillis(random), () -> {
            whileDown.run();
            startAfter(downMillis);
        });
    }

    void resume() {
        if (hangs()) {
            long pausedMillis = side.millis() - hungMillis;
            changes("resumes");
            resumedMillis = changedMillis;
            returnedMillis = changedMillis;
            broker.state = State.RUNNING;
            client.time().goOn();
            broker.catchUpAfterPause(pausedMillis);
        }
    }

    private void changes(String what) {
        side.tell(() -> broker.address + " " + what);
        wasMaster = works() ? broker.isMaster() : wasMaster;
        changedMillis = side.millis();
        side.lastsUntil(changedMillis);
    }
}
