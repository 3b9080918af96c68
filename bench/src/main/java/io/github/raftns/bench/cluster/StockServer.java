package io.github.raftns.bench.cluster;

import io.github.raftns.bench.lab.process.Lab;
import io.github.raftns.bench.lab.rocketmq.RocketmqVersion;
import io.github.raftns.bench.lab.rocketmq.StockNameServer;
import io.github.raftns.bench.lab.traffic.FirstAnswer;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.List;

/** The unmodified NameServer of a release. */
public final class StockServer implements Server {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private final RocketmqVersion version;
    private final StockNameServer process;
    private final ProcessMeters meters;

    private StockServer(RocketmqVersion version, StockNameServer process) {
        this.version = version;
        this.process = process;
        this.meters = new ProcessMeters(process::pid);
    }

    /** Started, and ready. */
    public static StockServer start(Lab lab, RocketmqVersion version, List<String> flags) throws InterruptedException {
        StockNameServer process = StockNameServer.start(lab, version, flags);
        process.awaitReady();
        return new StockServer(version, process);
    }

    @Override
    public String name() {
        return "stock " + version.number();
    }

    @Override
    public HostPort address() {
        return process.address();
    }

    @Override
    public Spent spent() {
        return meters.current().spent();
    }

    @Override
    public List<Duration> cpuByEach() {
        return List.of(meters.cpu());
    }

    @Override
    public long residentBytes() {
        return meters.residentBytes();
    }

    @Override
    public long liveHeapBytes() {
        return meters.current().liveHeapBytes();
    }

    @Override
    public Duration restart(String topic) throws InterruptedException {
        meters.close();
        process.process().kill();
        process.process().restart();
        return FirstAnswer.of(process.address(), topic, false, READY_TIMEOUT); // it forgot its brokers
    }

    @Override
    public void close() {
        meters.close();
    }
}
