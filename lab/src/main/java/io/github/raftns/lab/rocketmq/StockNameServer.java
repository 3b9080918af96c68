package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.PropertiesFile;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.rpc.model.HostPort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs an unmodified RocketMQ NameServer in a process of its own. Owned by the test thread. */
public final class StockNameServer {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);

    private final HostPort address;
    private final Path home;
    private final RestartableProcess process;

    private StockNameServer(HostPort address, Path home, RestartableProcess process) {
        this.address = address;
        this.home = home;
        this.process = process;
    }

    /** Starts it on loopback; does not wait. */
    public static StockNameServer start(Lab lab, RocketmqVersion version) throws InterruptedException {
        return start(lab, version, List.of());
    }

    /** @param moreFlags JVM flags, which override the lab's */
    public static StockNameServer start(Lab lab, RocketmqVersion version, List<String> moreFlags)
            throws InterruptedException {
        return start(lab, version, moreFlags, version.classPath(), List.of(), Map.of());
    }

    /**
     * @param classPath the jars of that release
     * @param wrapper the command that runs its JVM
     * @param more further keys of its file
     */
    public static StockNameServer start(
            Lab lab,
            StockRelease version,
            List<String> moreFlags,
            String classPath,
            List<String> wrapper,
            Map<String, String> more) {
        HostPort address = new HostPort(more.getOrDefault("bindAddress", "127.0.0.1"), lab.freePort());
        String name = "namesrv-" + version.number() + "-" + address.port();
        Path home = lab.directory(name);
        StockHome.addLogbackFiles(home);
        // With scanAvailableNameSrv, a 5.x NameServer keeps dialling itself at the address of a network interface.
        Map<String, String> properties = new TreeMap<>(Map.of(
                "listenPort",
                Integer.toString(address.port()),
                "bindAddress",
                address.host(),
                "scanAvailableNameSrv",
                "false"));
        properties.putAll(more);
        Path config = PropertiesFile.write(home.resolve("namesrv.properties"), properties);
        List<String> flags = new ArrayList<>(StockHome.serverFlags(version, home, "128m"));
        flags.addAll(moreFlags);
        JavaProgram program = new JavaProgram(
                wrapper,
                classPath,
                flags,
                "org.apache.rocketmq.namesrv.NamesrvStartup",
                List.of("-c", config.toString()));
        return new StockNameServer(
                address, home, new RestartableProcess(lab, name, home, program, StockHome.environment(home)));
    }

    public void awaitReady() throws InterruptedException {
        process.current()
                .awaitLine(
                        "a started NameServer", line -> line.contains("The Name Server boot success"), READY_TIMEOUT);
    }

    /** Where it keeps its key-value configuration. */
    public Path kvConfig() {
        return home.resolve("namesrv/kvConfig.json");
    }

    public Path home() {
        return home;
    }

    public HostPort address() {
        return address;
    }

    public long pid() {
        return process.current().pid();
    }

    public RestartableProcess process() {
        return process;
    }
}
