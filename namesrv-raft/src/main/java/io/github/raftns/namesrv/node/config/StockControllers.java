package io.github.raftns.namesrv.node.config;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.ListText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Reads the controllers that a stock file lists for DLedger or jRaft, and derives the settings under which their
 * NameServers form one cluster. Every controller's file yields the same cluster id, node ids and Raft addresses.
 */
final class StockControllers {
    private static final String DLEDGER_PEERS = "controllerDLegerPeers";
    private static final String JRAFT_PEERS = "jRaftInitConf";

    /** DLedger has one port for brokers and peers, so the Raft port is chosen at this distance from it. */
    private static final int RAFT_PORT_DISTANCE = 10_000;

    /** @param address where brokers reach it */
    private record Controller(NodeId id, HostPort address, HostPort raft, boolean isSelf) {}

    private final String key;
    private final int count;

    /** Sorted by id. Empty if the keys are malformed or incomplete. */
    private final List<Controller> controllers;

    private StockControllers(String key, int count, List<Controller> controllers) {
        this.key = key;
        this.count = count;
        this.controllers = controllers.stream()
                .sorted(Comparator.comparing(Controller::id))
                .toList();
    }

    static StockControllers read(ConfigValues values) throws ConfigFault {
        boolean isJraft = text(values, "controllerType").equalsIgnoreCase("jRaft")
                ? !addresses(values, JRAFT_PEERS).isEmpty()
                : addresses(values, DLEDGER_PEERS).isEmpty();
        String key = isJraft ? JRAFT_PEERS : DLEDGER_PEERS;
        List<String> peers = addresses(values, key);
        try {
            return new StockControllers(key, peers.size(), isJraft ? ofJraft(values, peers) : ofDledger(values, peers));
        } catch (IllegalArgumentException malformed) {
            return new StockControllers(key, peers.size(), List.of());
        }
    }

    private static List<Controller> ofDledger(ConfigValues values, List<String> peers) throws ConfigFault {
        String self = text(values, "controllerDLegerSelfId");
        List<Controller> controllers = new ArrayList<>();
        for (String peer : peers) {
            int dash = peer.indexOf('-');
            NodeId id = new NodeId(peer.substring(0, Math.max(0, dash)));
            HostPort address = HostPort.parse(peer.substring(dash + 1));
            int above = address.port() + RAFT_PORT_DISTANCE;
            HostPort raft = new HostPort(address.host(), above <= 65_535 ? above : address.port() - RAFT_PORT_DISTANCE);
            controllers.add(new Controller(id, address, raft, id.value().equals(self)));
        }
        return controllers;
    }

    /** jRaft's members have no names, so they are numbered in the order of their addresses. */
    private static List<Controller> ofJraft(ConfigValues values, List<String> peers) throws ConfigFault {
        List<String> forBrokers = addresses(values, "jRaftControllerRPCAddr");
        if (forBrokers.size() != peers.size()) {
            return List.of();
        }
        List<String> self = addresses(values, "jRaftServerId");
        List<Controller> controllers = new ArrayList<>();
        for (String peer : peers.stream().sorted().toList()) {
            controllers.add(new Controller(
                    new NodeId("n" + controllers.size()),
                    HostPort.parse(forBrokers.get(peers.indexOf(peer))),
                    HostPort.parse(peer),
                    self.contains(peer)));
        }
        return controllers;
    }

    /** Returns the key that lists the controllers. */
    Setting<?> setting() {
        return Settings.all().get(key);
    }

    int count() {
        return count;
    }

    /** Returns the port at which this node's controller listened. */
    Optional<Integer> ownPort() {
        return self().map(self -> self.address().port());
    }

    /** Returns the lines that this node's file lacks, or none if the stock keys do not say enough. */
    List<String> missingLines(ConfigValues values) throws ConfigFault {
        Optional<Controller> self = self();
        if (self.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        if (values.explicit(Settings.CLUSTER_ID).isEmpty()) {
            lines.add("raft.clusterId=" + clusterId());
        }
        lines.add("raft.nodeId=" + self.get().id());
        try {
            String peers = peers(self.get(), values.value(Settings.LISTEN_PORT));
            Values.members(peers);
            lines.add("raft.peers=" + peers);
        } catch (IllegalArgumentException unusable) {
            return List.of();
        }
        if (values.value(Settings.CONTROLLER_PORT) == 0) {
            lines.add("raft.controllerPort=" + self.get().address().port());
        }
        return lines;
    }

    private UUID clusterId() {
        String addresses = controllers.stream()
                .map(controller -> controller.raft().toString())
                .collect(Collectors.joining(","));
        return UUID.nameUUIDFromBytes(addresses.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Builds {@code raft.peers}. A stock file lacks the other NameServers' ports, so they are assumed to equal this
     * one's, or on a shared host to differ as the controllers' ports do. A wrong guess is harmless: members announce
     * their ports.
     */
    private String peers(Controller self, int listenPort) {
        long hosts = controllers.stream()
                .map(controller -> controller.raft().host())
                .distinct()
                .count();
        List<String> members = new ArrayList<>();
        for (Controller controller : controllers) {
            int distance = hosts == count
                    ? 0
                    : controller.address().port() - self.address().port();
            HostPort remoting = new HostPort(controller.raft().host(), listenPort + distance);
            members.add(new Member(controller.id(), remoting, controller.raft()).toString());
        }
        return String.join(",", members);
    }

    private Optional<Controller> self() {
        return controllers.stream().filter(Controller::isSelf).findFirst();
    }

    private static List<String> addresses(ConfigValues values, String key) throws ConfigFault {
        try {
            return ListText.items(text(values, key)).stream()
                    .filter(item -> item.contains(":"))
                    .distinct()
                    .toList();
        } catch (IllegalArgumentException mistyped) {
            throw values.fault(
                    key + ": " + mistyped.getMessage(), Settings.all().get(key));
        }
    }

    private static String text(ConfigValues values, String key) throws ConfigFault {
        return values.optional(Settings.all().get(key)).map(Object::toString).orElse("");
    }
}
