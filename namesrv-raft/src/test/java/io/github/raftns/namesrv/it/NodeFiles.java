package io.github.raftns.namesrv.it;

import io.github.raftns.namesrv.node.config.ConfigFault;
import io.github.raftns.namesrv.node.config.ConfigFile;
import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.testing.ClusterKeys;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** Chooses the addresses of a cluster's nodes and writes their configuration files. Thread-safe. */
final class NodeFiles {
    private final UUID clusterId = UUID.randomUUID();
    private final Path root;
    private final Map<String, String> common;
    private final Map<Integer, Node> nodes = new TreeMap<>();

    /** @param common the settings of every node, which a node's own settings override */
    NodeFiles(Path root, Map<String, String> common) {
        this.root = root;
        this.common = Map.copyOf(common);
        ClusterKeys.writeInto(root);
    }

    /** Gives the next node its ports on 127.0.0.1, and returns its number. It lists only itself. */
    synchronized int add() {
        int number = nodes.size() + 1;
        Node node = new Node();
        node.listed = List.of(number);
        nodes.put(number, node);
        move(number, "127.0.0.1");
        return number;
    }

    /** Gives the node new ports, and the host under which it is listed. An IPv6 node also listens on that host. */
    synchronized void move(int number, String host) {
        List<Integer> ports = FreePorts.take(3);
        Node node = nodes.get(number);
        node.member = new Member(
                new NodeId(Integer.toString(number)),
                new HostPort(host, ports.get(0)),
                new HostPort(host, ports.get(1)));
        node.http = new HostPort(host.contains(":") ? host : "127.0.0.1", ports.get(2));
    }

    /** Sets the nodes that {@code raft.peers} lists. The file has the addresses that they have when it is written. */
    synchronized void list(int number, List<Integer> listed) {
        nodes.get(number).listed = List.copyOf(listed);
    }

    synchronized void set(int number, String key, String value) {
        nodes.get(number).settings.put(key, value);
    }

    /** Leaves the key out of the node's file. */
    void unset(int number, String key) {
        set(number, key, "");
    }

    synchronized Member member(int number) {
        return nodes.get(number).member;
    }

    synchronized HostPort http(int number) {
        return nodes.get(number).http;
    }

    Path dataDirectory(int number) {
        return root.resolve("node-" + number);
    }

    synchronized Path write(int number) {
        Node node = nodes.get(number);
        Map<String, String> all = new TreeMap<>();
        all.put("bindAddress", node.http.host());
        all.put("listenPort", Integer.toString(node.member.remoting().port()));
        all.put("raft.clusterId", clusterId.toString());
        all.put("raft.nodeId", Integer.toString(number));
        all.put(
                "raft.peers",
                node.listed.stream().map(peer -> member(peer).toString()).collect(Collectors.joining(",")));
        all.put("raft.httpPort", Integer.toString(node.http.port()));
        all.put("raft.electionTimeout", Cluster.ELECTION_TIMEOUT.toMillis() + "ms");
        all.put("raft.dataDir", dataDirectory(number).toString());
        all.putAll(common);
        all.putAll(node.settings);
        List<String> lines = all.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty() && !entry.getKey().startsWith("tls."))
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toList();
        try {
            return Files.write(root.resolve("node-" + number + ".properties"), lines);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Writes the node's file and reads it as the node does. */
    NodeConfig configuration(int number) {
        Properties system = new Properties(); // TLS properties do not count in a node's file
        common.forEach((key, value) -> {
            if (key.startsWith("tls.")) {
                system.setProperty(key, value);
            }
        });
        try {
            return ConfigFile.read(write(number), root, system);
        } catch (ConfigFault wrong) {
            throw new AssertionError(wrong.getMessage(), wrong);
        }
    }

    private static final class Node {
        private final Map<String, String> settings = new TreeMap<>();
        private Member member;
        private HostPort http;
        private List<Integer> listed;
    }
}
