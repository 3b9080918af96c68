package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.server.handler.RequestRelay;
import io.github.raftns.namesrv.server.takeover.Takeover;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.server.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a starting node runs a {@link Takeover}, and builds it. It does if it has {@code raft.takeOverFrom},
 * is its cluster's only member, and has never finished one. A node that joins has the routes from the others. So the
 * key may stay in the files of all nodes, even when the cluster shrinks to one node again.
 *
 * <p>Thread-safe.
 */
final class TakeoverStart implements RequestRelay {
    private static final Logger LOG = LoggerFactory.getLogger(TakeoverStart.class);

    private volatile Optional<Takeover> running = Optional.empty(); // written under this object's lock
    private boolean closed; // guarded by this object's lock

    /** Returns whether the node takes over unless its cluster has other members. It uses the disk. */
    static boolean isUnfinished(NodeConfig config) {
        return !config.takeOverFrom().isEmpty() && !Files.exists(NodeConfig.takeoverRecord(config.dataDirectory()));
    }

    /**
     * Call it once the node has caught up, on a thread that may use the disk.
     *
     * @param namespaces those of the stock server's key-value items
     * @param isRestart whether the node has run on this data directory before
     * @return completes when the port may open
     */
    CompletionStage<Void> start(NodeAssembly parts, Set<String> namespaces, boolean isRestart) {
        Path record = NodeConfig.takeoverRecord(parts.config.dataDirectory());
        if (!isUnfinished(parts.config)) {
            return CompletableFuture.completedStage(null);
        }
        if (parts.members.membership().members().size() > 1) {
            recordEnd(record);
            return CompletableFuture.completedStage(null);
        }
        synchronized (this) {
            if (closed) {
                return CompletableFuture.completedStage(null);
            }
            running = Optional.of(build(parts, record));
            return running.get().start(namespaces, isRestart);
        }
    }

    private static Takeover build(NodeAssembly parts, Path record) {
        ClientLimits limits = ClientLimits.defaults()
                .withFrame(FrameLimits.defaults().withFrameBytesMax(parts.config.frameBytesMax()));
        return new Takeover(
                parts.config.takeOverFrom(),
                new Takeover.Ports(
                        parts.security.towardsStock().stream()
                                .map(security -> new RpcClient(parts.loops, parts.time, limits, security))
                                .toList(),
                        parts.security.remoting::prepared,
                        parts.views::view,
                        command -> parts.replication
                                .proposer()
                                .propose(command, parts.originAtThisNode("it was so at the stock NameServers")),
                        () -> recordEnd(record),
                        parts.time,
                        parts.time,
                        parts.time));
    }

    private static void recordEnd(Path record) {
        try {
            new UnsyncedFile(record).write("");
        } catch (IOException failed) {
            LOG.warn("{} cannot be written, so remove raft.takeOverFrom: {}", record, failed.getMessage());
        }
    }

    @Override
    public boolean answer(RequestContext context, Call call) {
        Optional<Takeover> takeover = running;
        return takeover.isPresent() && takeover.get().answer(context, call);
    }

    Optional<String> trouble() {
        return running.flatMap(Takeover::trouble);
    }

    synchronized void close() {
        closed = true;
        running.ifPresent(Takeover::close);
    }
}
