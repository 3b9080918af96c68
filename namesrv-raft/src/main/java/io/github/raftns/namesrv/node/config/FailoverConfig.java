package io.github.raftns.namesrv.node.config;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.rpc.model.ListText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says whether this node serves RocketMQ's controller protocol. Stock's flag alone does not turn that on, because a
 * standalone controller may be running for the same brokers.
 *
 * @param port 0 if it does not
 * @param whyMissing what to tell the operator if the flag is set and the port is not
 */
public record FailoverConfig(int port, Optional<String> whyMissing) {
    /** The keys of stock's controller that have no effect here. */
    static final List<String> STOCK_KEYS = List.of(
            "controllerType",
            "controllerDLegerGroup",
            "controllerDLegerPeers",
            "controllerDLegerSelfId",
            "controllerStorePath",
            "controllerThreadPoolNums",
            "controllerRequestThreadPoolQueueCapacity",
            "electMasterMaxRetryCount",
            "isProcessReadEvent",
            "mappedFileSize",
            "scanInactiveMasterInterval",
            "jRaftGroupId",
            "jRaftServerId",
            "jRaftInitConf",
            "jRaftControllerRPCAddr",
            "jRaftElectionTimeoutMs",
            "jRaftScanWaitTimeoutMs",
            "jRaftSnapshotIntervalSecs");

    public boolean isOn() {
        return port != 0;
    }

    static FailoverConfig read(ConfigValues values, Member self, int httpPort) throws ConfigFault {
        int port = values.value(Settings.CONTROLLER_PORT);
        if (!values.value(Settings.ENABLE_CONTROLLER)) {
            if (port != 0) {
                values.warn(values.located(
                        "raft.controllerPort has no effect without enableControllerInNamesrv=true",
                        Settings.CONTROLLER_PORT));
            }
            return new FailoverConfig(0, Optional.empty());
        }
        if (port == 0) {
            return new FailoverConfig(
                    0,
                    Optional.of(
                            "enableControllerInNamesrv=true, but this node runs no controller, so brokers that rely on it get"
                                    + " no new master when theirs fails; add raft.controllerPort="
                                    + stockPort(values).orElse("PORT")
                                    + " as described in docs/operations/failover.md, or run RocketMQ's mqcontroller and remove"
                                    + " the key"));
        }
        if (List.of(self.remoting().port(), self.raft().port(), httpPort).contains(port)) {
            throw values.fault(
                    "raft.controllerPort is " + port + ", which is another port of this node already",
                    Settings.CONTROLLER_PORT);
        }
        if (values.explicit(Settings.PEERS).isEmpty()
                && !values.value(Settings.BIND_ADDRESS).equals(self.remoting().host())) {
            values.warn(values.located(
                    "brokers are told that their controller is at "
                            + self.remoting().host()
                            + "; if they run on other hosts, put this node's address into raft.peers",
                    Settings.CONTROLLER_PORT));
        }
        return new FailoverConfig(port, Optional.empty());
    }

    /** Returns the port at which stock's controller would listen with this configuration. */
    private static Optional<String> stockPort(ConfigValues values) throws ConfigFault {
        Stream<String> own;
        if (text(values, "controllerType").equals("jRaft")) {
            int position = ListText.items(text(values, "jRaftInitConf")).indexOf(text(values, "jRaftServerId"));
            own = position < 0
                    ? Stream.empty()
                    : ListText.items(text(values, "jRaftControllerRPCAddr")).stream()
                            .skip(position);
        } else {
            String prefix = text(values, "controllerDLegerSelfId") + "-";
            own = ListText.items(text(values, "controllerDLegerPeers")).stream()
                    .filter(peer -> peer.startsWith(prefix));
        }
        return own.findFirst()
                .map(address -> address.substring(address.lastIndexOf(':') + 1))
                .filter(port -> port.matches("\\d{1,5}"));
    }

    private static String text(ConfigValues values, String key) throws ConfigFault {
        return values.optional(Settings.all().get(key)).map(Object::toString).orElse("");
    }
}
