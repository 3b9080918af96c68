package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.failover.ModelBroker;
import io.github.raftns.namesrv.simulation.failover.ModelBroker.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Starts, pauses and ends the processes of one broker, and remembers for the judges what was done to it. */
final class BrokerHost {
    final ModelBroker broker;
    final int place;
    final StockClient client;
    boolean hasLostAddress;
    boolean endedHung;
    boolean endedWithoutConnection;

    /** When it last stopped working, or -1 if it has run throughout. */
    long failedMillis = -1;

    /** When it last started, hung, resumed, began to shut down or ended. */
    long changedMillis;

    private final PairSimulation run;
    private final List<Runnable> atEnd = new ArrayList<>();

    BrokerHost(PairSimulation run, ModelBroker broker, int place) {
        this.run = run;
        this.broker = broker;
        this.place = place;
        this.client = new StockClient(run, place);
    }

    boolean works() {
        return broker.state == State.RUNNING && !broker.shutsDown();
    }

    boolean isDead() {
        return broker.state == State.KILLED;
    }

    void kill() {
        if (!isDead()) {
            changes("ends");
            endedHung = broker.state == State.PAUSED;
            endedWithoutConnection = !client.isConnected();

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
    void hang() {
        if (broker.state == State.RUNNING) {
            changes("hangs");
            broker.state = State.PAUSED;
            client.time().pause();
            if (run.random.nextBoolean()) {
                run.after(run.random.nextInt(2_000, 16_000), this::resume);
            }
        }
    }

    void stop() {
        stop(() -> {});
    }

    void restart() {
        restart(() -> {});
    }

    /** It loses either its commit log or its whole store. */
    void restartWithEmptyStore() {
        restart(() -> {
            boolean keepsId = run.random.nextBoolean();
            changes(keepsId ? "loses its commit log" : "loses its store");
            broker.emptyStore(keepsId);

            run.storeEmptied();
        });
    }

    void repair() {
        resume();
        start();
    }

    /** The former process is either killed or stopped. The new one needs up to 5 s more until its first request. */
    private void restart(Runnable whileDown) {
        if (run.random.nextBoolean()) {
            kill();
        }
        stop(() -> {
            whileDown.run();
            run.after(2_000, this::start);
        });
    }

    /** A process ends some seconds after it has closed its port. One that does not work is killed. */
    private void stop(Runnable next) {
        if (!works() || !broker.listens()) {
            kill();
            next.run();
            return;
        }
        changes("shuts down");
        broker.beginShutdown()
                .thenRun(() -> client.time().after(Duration.ofMillis(run.random.nextInt(3_000, 6_000)), () -> {
                    kill();
                    next.run();
                }));
    }

    private void start() {
        if (isDead()) {
            changes("starts");
            hasLostAddress = false;
            broker.state = State.RUNNING;
            client.startProcess();
        }
    }

    private void resume() {
        if (broker.state == State.PAUSED) {
            changes("resumes");
            broker.state = State.RUNNING;
            client.time().goOn();
        }
    }

    private void changes(String what) {
        run.scheduler.tell(broker.address + " " + what);
        changedMillis = run.millis();
        if (works()) {
            failedMillis = changedMillis;
        }
    }
}
