package io.github.raftns.client.cli;

import io.github.raftns.rpc.model.HostPort;
import java.util.List;
import picocli.CommandLine.Option;

/** Holds the option that says where to reach nodes that are not serving and have their remoting ports closed. */
final class HttpFallback {
    private static final int HTTP_PORT_OFFSET = 20_000;
    private static final int PORT_MAX = 65_535;

    @Option(
            names = "--http",
            paramLabel = "host:port",
            converter = ListConverter.Addresses.class,
            description = "The HTTP ports to ask when no remoting port accepts a connection."
                    + " Default: each port of --address plus 20000")
    private List<HostPort> given;

    HttpFallback() {}

    List<HostPort> addresses(List<HostPort> remotingAddresses) {
        if (given != null) {
            return given.stream().distinct().toList();
        }
        return remotingAddresses.stream()
                .filter(address -> address.port() + HTTP_PORT_OFFSET <= PORT_MAX)
                .map(address -> new HostPort(address.host(), address.port() + HTTP_PORT_OFFSET))
                .toList();
    }
}
