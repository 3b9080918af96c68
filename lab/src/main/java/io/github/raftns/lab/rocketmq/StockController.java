package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.PropertiesFile;
import io.github.raftns.rpc.model.HostPort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Runs the unmodified standalone controller of RocketMQ 5.5.0, which elects the masters of brokers in controller mode.
 * Owned by the test thread.
 */
public final class StockController {
    private static final RocketmqVersion VERSION = RocketmqVersion.V5_5_0;
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);

    private final HostPort address;
    private final ChildProcess process;

    private StockController(HostPort address, ChildProcess process) {
        this.address = address;
        this.process = process;
    }

    /** Starts it on loopback, as the only member of its group; does not wait. */
    public static StockController start(Lab lab, boolean electsUnclean) throws InterruptedException {
        HostPort address = new HostPort("127.0.0.1", lab.freePort());
        Path home = lab.directory("controller-" + address.port());
        Path config = PropertiesFile.write(
                home.resolve("controller.properties"),
                Map.of(
                        "controllerDLegerGroup", "controllers",
                        "controllerDLegerPeers", "n0-" + address,
                        "controllerDLegerSelfId", "n0",
                        "controllerStorePath", home.resolve("store").toString(),
                        "mappedFileSize", "16777216",
                        "scanNotActiveBrokerInterval", "1000",
                        "enableElectUncleanMaster", Boolean.toString(electsUnclean)));
        JavaProgram program = new JavaProgram(
                VERSION.classPath(),
                StockHome.serverFlags(VERSION, home, "192m"),
                "org.apache.rocketmq.controller.ControllerStartup",
                List.of("-c", config.toString()));
        return new StockController(address, lab.start("controller", home, program, StockHome.environment(home)));
    }

    public void awaitReady() throws InterruptedException {
        process.awaitLine(
                "a started controller", line -> line.contains("The Controller Server boot success"), READY_TIMEOUT);
    }

    /** What brokers take as {@code controllerAddr}. */
    public HostPort address() {
        return address;
    }

    public void kill() throws InterruptedException {
        process.kill();
    }
}
