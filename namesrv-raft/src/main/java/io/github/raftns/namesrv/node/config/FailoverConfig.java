package io.github.raftns.namesrv.node.config;

import io.github.raftns.namesrv.state.cluster.Member;
import java.util.List;
import java.util.Optional;

/**
 * Says whether this node serves RocketMQ's controller protocol. {@code enableControllerInNamesrv} alone does not turn
 * that on, because a standalone controller may be running for the same brokers.
 *
 * @param port the controller port, or 0 if there is none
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
            "jraftConfig",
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
        StockControllers stock = StockControllers.read(values);
        Optional<MissingPeers> missingPeers = MissingPeers.find(values, stock);
        missingPeers.ifPresent(values::report);
        if (port == 0) {
            return new FailoverConfig(
                    0,
                    Optional.of(
                            "enableControllerInNamesrv=true, but this node runs no controller, so brokers that rely on it"
                                    + " get no new master when theirs fails; add "
                                    + whatToAdd(values, stock, missingPeers.isPresent())
                                    + " as described in docs/operations/failover.md, or run RocketMQ's mqcontroller and remove"
                                    + " the key"));
        }
        if (List.of(self.remoting().port(), self.raft().port(), httpPort).contains(port)) {
            throw values.fault(
                    "raft.controllerPort is " + port + ", which is another port of this node already",
                    Settings.CONTROLLER_PORT);
        }
        if (missingPeers.isEmpty()
                && values.explicit(Settings.PEERS).isEmpty()
                && !values.value(Settings.BIND_ADDRESS).equals(self.remoting().host())) {
            values.warn(values.located(
                    "brokers are told that their controller is at "
                            + self.remoting().host()
                            + "; if they run on other hosts, put this node's address into raft.peers",
                    Settings.CONTROLLER_PORT));
        }
        return new FailoverConfig(port, Optional.empty());
    }

    /** Names the keys to add. With only the port, each of several NameServers would be an independent controller. */
    private static String whatToAdd(ConfigValues values, StockControllers stock, boolean lacksPeers)
            throws ConfigFault {
        String port =
                "raft.controllerPort=" + stock.ownPort().map(Object::toString).orElse("PORT");
        if (lacksPeers) {
            return "raft.clusterId, raft.nodeId, raft.peers and " + port;
        }
        return values.explicit(Settings.PEERS).isPresent()
                ? port
                : port + " and, unless this is the only NameServer, raft.peers";
    }
}
