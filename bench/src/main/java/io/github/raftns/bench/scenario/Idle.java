package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.cluster.ThreadTimes;
import io.github.raftns.lab.process.DueTime;

/** Measures the CPU time, the wake-ups and the resident memory of one server that has no broker and no client. */
public final class Idle extends RequestScenario {
    /** At the full pace, the warm-ups of both sides then take two minutes, and a round spans many clock ticks. */
    private static final int TIMES_LONGER = 3;

    private static final double MEBIBYTE = 1 << 20;

    @Override
    public String name() {
        return "idle";
    }

    @Override
    public String title() {
        return "idle server";
    }

    @Override
    Trial prepare(Server server, CpuMeter meter, Resources resources) {
        int servers = server.addresses().size();
        return time -> {
            CpuMeter.Measurement cpu = meter.start();
            ThreadTimes before = server.threadTimes();
            long begun = System.nanoTime();
            DueTime.after(time.multipliedBy(TIMES_LONGER));
            CpuMeter.Usage usage = cpu.finish();
            long wakeUps = server.threadTimes().wakeUpsSince(before);
            long nanos = System.nanoTime() - begun;
            return usage.shares()
                    .with(Figure.IDLE_CPU, 100.0 * usage.time().toNanos() / nanos / servers)
                    .with(Figure.WAKE_UPS, 1e9 * wakeUps / nanos)
                    .with(Figure.RESIDENT_MEMORY, server.residentBytes() / MEBIBYTE / servers);
        };
    }
}
