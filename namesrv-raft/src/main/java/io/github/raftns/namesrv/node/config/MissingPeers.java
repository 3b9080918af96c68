package io.github.raftns.namesrv.node.config;

import java.util.List;
import java.util.Optional;

/**
 * Describes a file whose stock keys list several embedded controllers, and that has no {@code raft.peers}. Each of
 * those NameServers would found a cluster of its own, and they would disagree on the brokers' masters.
 *
 * @param problem names the key and where it is set
 * @param lines what this node's file lacks; empty if the stock keys do not say enough
 */
public record MissingPeers(String problem, String key, List<String> lines) {
    public MissingPeers {
        lines = List.copyOf(lines);
    }

    /** Call this only if the file enables the embedded controller, since stock ignores these keys otherwise. */
    static Optional<MissingPeers> find(ConfigValues values, StockControllers stock) throws ConfigFault {
        if (stock.count() < 2 || values.explicit(Settings.PEERS).isPresent()) {
            return Optional.empty();
        }
        String key = stock.setting().key();
        String problem = values.located(
                key + " lists " + stock.count() + " controllers, but without raft.peers each node is a cluster of its"
                        + " own, and such clusters cannot agree on a broker's master",
                stock.setting());
        return Optional.of(new MissingPeers(problem, key, stock.missingLines(values)));
    }

    /** Returns the message of a refused first start, with each setting on a line of its own. */
    String asRefusal() {
        return advice("", "\n");
    }

    /** Returns one line for a node that may have founded its own cluster already. */
    String asError() {
        return advice(
                "run \"ns backup\" at each node, since its key-value items, drains and failover groups will be lost, then give it an empty data directory and ",
                " ");
    }

    private String advice(String firstStep, String separator) {
        String start = problem + ". To run this node alone, remove " + key
                + ". To form one cluster, put the same key from \"ns keygen\" beside each node's file, and "
                + firstStep;
        if (lines.isEmpty()) {
            return start + "set raft.clusterId, raft.nodeId, raft.peers and raft.controllerPort in every node's file,"
                    + " as described in docs/operations/clustering.md and failover.md";
        }
        return start + "add to each node's file the lines that it names, and correct the other nodes' listenPort in"
                + " raft.peers if it differs. This node's lines are:" + separator + String.join(separator, lines);
    }
}
