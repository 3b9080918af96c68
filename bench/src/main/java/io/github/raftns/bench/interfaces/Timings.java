package io.github.raftns.bench.interfaces;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.scenario.CpuMeter;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Setup;
import io.github.raftns.bench.scenario.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Times calls on the servers of one side, and collects the rounds of each. */
final class Timings {
    /** Stock closes a connection that is silent for two minutes, and then removes its broker. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(30);

    private static final int FOR_A_WHILE = 0;

    interface Call {
        void run() throws IOException, InterruptedException;
    }

    private final Map<String, List<Figures>> rounds = new LinkedHashMap<>();
    private final CpuMeter meter;
    private final Setup setup;
    private final Runnable keepAlive;
    private long keptAliveNanos = System.nanoTime();

    Timings(Server server, Setup setup, Runnable keepAlive) {
        this.meter = CpuMeter.withoutCompilers(server);
        this.setup = setup;
        this.keepAlive = keepAlive;
    }

    Map<String, List<Figures>> rounds() {
        return rounds;
    }

    /** Measures a call's median time, and the servers' CPU time for it. */
    void repeat(String what, Call call) throws InterruptedException {
        repeat(what, FOR_A_WHILE, call);
    }

    /** @param count of each round. A call that adds topics needs one, so that both sides keep the same topics */
    void repeat(String what, int count, Call call) throws InterruptedException {
        for (int round = 0; round <= setup.pace().rounds(); round++) {
            keepAliveIfDue();
            CpuMeter.Measurement cpu = meter.start();
            List<Value> millis = times(count, () -> {}, call);
            double cpuMillis = cpu.finish().time().toNanos() / 1e6 / millis.size();
            if (round > 0) { // the first one warms up
                add(
                        what,
                        Figures.NONE
                                .with(Figure.CALL_TIME, Value.median(millis))
                                .with(Figure.CALL_CPU, cpuMillis));
            }
        }
    }

    /** Measures only the time of a call, since the servers' CPU time would include what precedes it. */
    void repeatAfter(String what, Call before, Call call) throws InterruptedException {
        repeatAfter(what, FOR_A_WHILE, before, call);
    }

    void repeatAfter(String what, int count, Call before, Call call) throws InterruptedException {
        for (int round = 0; round < setup.pace().rounds(); round++) {
            keepAliveIfDue();
            add(what, Figures.NONE.with(Figure.CALL_TIME, Value.median(times(count, before, call))));
        }
    }

    void once(String what, Call call) throws InterruptedException {
        add(what, Figures.NONE.with(Figure.CALL_TIME, time(call)));
    }

    private List<Value> times(int count, Call before, Call call) throws InterruptedException {
        long end = System.nanoTime() + setup.pace().each().dividedBy(16).toNanos();
        List<Value> millis = new ArrayList<>();
        do {
            time(before);
            millis.add(time(call));
        } while (count == FOR_A_WHILE ? System.nanoTime() - end < 0 : millis.size() < count);
        return millis;
    }

    private static Value time(Call call) throws InterruptedException {
        long begun = System.nanoTime();
        try {
            call.run();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return Value.of((System.nanoTime() - begun) / 1e6);
    }

    private void add(String what, Figures figures) {
        rounds.computeIfAbsent(what, _ -> new ArrayList<>()).add(figures);
        setup.progress().println("  " + what + ": " + figures);
    }

    private void keepAliveIfDue() {
        if (System.nanoTime() - keptAliveNanos > KEEP_ALIVE.toNanos()) {
            keepAlive.run();
            keptAliveNanos = System.nanoTime();
        }
    }
}
