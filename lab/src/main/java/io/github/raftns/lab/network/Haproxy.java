package io.github.raftns.lab.network;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs HAProxy as a TCP proxy with its default retries. It ends with the thread that started it, which owns it. */
public final class Haproxy {
    private static final Duration RELOAD_TIMEOUT = Duration.ofMinutes(1);

    private final Lab lab;
    private final List<String> command;
    private ChildProcess process;

    private Haproxy(Lab lab, List<String> command) {
        this.lab = lab;
        this.command = command;
        this.process = lab.startCommand("haproxy", command);
    }

    /**
     * Does not wait.
     *
     * @param wrapper the command that runs it on its host
     * @param servers by the address at which the proxy accepts connections for each
     */
    public static Haproxy start(Lab lab, List<String> wrapper, Map<HostPort, HostPort> servers) throws IOException {
        StringBuilder config =
                new StringBuilder("defaults\n mode tcp\n timeout connect 1s\n timeout client 5m\n timeout server 5m\n");
        servers.forEach((front, server) -> config.append("listen %1$s:%2$d%n bind %1$s:%2$d%n server only %3$s%n"
                .formatted(front.host(), front.port(), server)));
        Path file = Files.writeString(Files.createTempFile(lab.directory("haproxy"), "haproxy", ".cfg"), config);
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(List.of("setpriv", "--pdeathsig", "KILL", "haproxy", "-db", "-n", "200", "-f", file.toString()));
        return new Haproxy(lab, command);
    }

    /** Starts a new process, which takes over the ports and then ends the former one with all its connections. */
    public void reload() throws InterruptedException {
        ChildProcess former = process;
        process = lab.startCommand(
                "haproxy",
                Stream.concat(command.stream(), Stream.of("-st", Long.toString(former.pid())))
                        .toList());
        former.awaitExit(RELOAD_TIMEOUT);
    }
}
