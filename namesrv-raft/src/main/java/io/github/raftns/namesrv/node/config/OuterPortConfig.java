package io.github.raftns.namesrv.node.config;

import java.util.List;

/**
 * Says whether this node serves clients outside the brokers' network.
 *
 * @param bindAddress where the outer port listens
 * @param port the outer port, or 0 if there is none
 * @param connectionsMax 0 if there is no outer port
 */
public record OuterPortConfig(String bindAddress, int port, int connectionsMax) {
    public boolean isOn() {
        return port != 0;
    }

    static OuterPortConfig read(ConfigValues values, String mainBindAddress, List<Integer> otherPorts)
            throws ConfigFault {
        String bindAddress = values.optional(Settings.OUTER_BIND_ADDRESS)
                .orElseGet(() -> values.derived(Settings.OUTER_BIND_ADDRESS, mainBindAddress, "bindAddress"));
        int port = values.value(Settings.OUTER_PORT);
        if (port == 0) {
            return new OuterPortConfig(bindAddress, 0, 0);
        }
        if (otherPorts.contains(port)) {
            throw values.fault(
                    "raft.outerPort is " + port + ", which is another port of this node already", Settings.OUTER_PORT);
        }
        return new OuterPortConfig(bindAddress, port, values.value(Settings.OUTER_CONNECTIONS_MAX));
    }
}
