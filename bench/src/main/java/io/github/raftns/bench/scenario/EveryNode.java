package io.github.raftns.bench.scenario;

import io.github.raftns.bench.load.Load;
import io.github.raftns.rpc.model.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Brokers with a connection each to every node of a server, as stock ones have. Main thread. */
final class EveryNode implements AutoCloseable {
    /** What all brokers send to one node; runs on a thread of its own. */
    @FunctionalInterface
    interface NodeAction {
        void to(Load node) throws InterruptedException;
    }

    private final List<Load> nodes = new ArrayList<>();
    private final ExecutorService threads;

    EveryNode(List<HostPort> addresses, int brokers) throws InterruptedException {
        this.threads = Executors.newFixedThreadPool(addresses.size());
        boolean connected = false;
        try {
            for (HostPort address : addresses) {
                nodes.add(Load.connect(address, brokers));
            }
            connected = true;
        } finally {
            if (!connected) {
                close();
            }
        }
    }

    int nodes() {
        return nodes.size();
    }

    /** To all nodes at the same time. */
    CompletableFuture<Void> say(NodeAction action) {
        return CompletableFuture.allOf(nodes.stream()
                .map(node -> Blocking.on(threads, () -> {
                    action.to(node);
                    return node;
                }))
                .toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public void close() {
        threads.shutdownNow();
        nodes.forEach(Load::close);
    }
}
