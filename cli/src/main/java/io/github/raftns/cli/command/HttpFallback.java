package io.github.raftns.cli.command;

import io.github.raftns.rpc.model.HostPort;
import java.util.List;
import picocli.CommandLine.Option;

/** Holds the option that names the nodes' HTTP ports, which answer even while their remoting ports are closed. */
public final class HttpFallback {
    private static final int HTTP_PORT_OFFSET = 20_000;
    private static final int PORT_MAX = 65_535;

    @Option(
            names = "--http",
            paramLabel = "host:port",
            converter = ListConverter.Addresses.class,
            description = "The HTTP ports of the nodes, which also answer while a node is not serving."
                    + " Default: each port of --address plus 20000")
    private List<HostPort> given;

    HttpFallback() {}

    /** Returns the same as {@link #addresses}, but fails where that would leave a node out. */
    public List<HostPort> ofEveryNode(List<HostPort> remotingAddresses) throws CliFailure {
        List<HostPort> found = addresses(remotingAddresses);
        if (found.size() < remotingAddresses.size()) {
            throw new CliFailure("the HTTP ports of only " + found.size() + " of the " + remotingAddresses.size()
                    + " given nodes are known; name them all with --http");
        }
        return found;
    }

    public List<HostPort> addresses(List<HostPort> remotingAddresses) {
        if (given != null) {
            return given.stream().distinct().toList();
        }
        return remotingAddresses.stream()
                .filter(address -> address.port() + HTTP_PORT_OFFSET <= PORT_MAX)
                .map(address -> new HostPort(address.host(), address.port() + HTTP_PORT_OFFSET))
                .toList();
    }
}
