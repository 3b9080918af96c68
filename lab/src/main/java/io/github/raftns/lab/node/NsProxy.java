package io.github.raftns.lab.node;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.rpc.model.HostPort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs {@code ns proxy} in a process of its own, as the only NameServer address of stock clients. Owned by the test
 * thread.
 */
public final class NsProxy {
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);

    private final HostPort address;
    private final RestartableProcess process;

    private NsProxy(HostPort address, RestartableProcess process) {
        this.address = address;
        this.process = process;
    }

    /**
     * Starts it on loopback; does not wait.
     *
     * @param nameServers nodes of the cluster, joined by semicolons
     * @param options further words of its command line
     */
    public static NsProxy start(Lab lab, String nameServers, String... options) {
        HostPort address = new HostPort("127.0.0.1", lab.freePort());
        Path home = lab.directory("ns-proxy-" + address.port());
        List<String> words =
                new ArrayList<>(List.of("proxy", "--listen", address.toString(), "--address", nameServers));
        words.addAll(List.of(options));
        return new NsProxy(address, new RestartableProcess(lab, "ns-proxy", home, Ns.program(home, words), Map.of()));
    }

    /** Waits until it has reached a node, or has given up waiting for one. */
    public void awaitReady() throws InterruptedException {
        process.current().awaitLine("a proxy that listens", line -> line.startsWith("proxy on "), READY_TIMEOUT);
    }

    public HostPort address() {
        return address;
    }

    public RestartableProcess process() {
        return process;
    }
}
