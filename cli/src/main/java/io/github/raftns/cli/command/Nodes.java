package io.github.raftns.cli.command;

import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.cli.node.NodeConnector;
import io.github.raftns.cli.node.NodeHttp;
import io.github.raftns.cli.topics.NameServers;
import io.github.raftns.cli.topics.Progress;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.wire.KvNamespaces;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Sends a request to one or several nodes at once, and waits for each with a deadline. Main thread only. */
public final class Nodes implements AutoCloseable {
    private final NodeConnector client;

    Nodes(NodeConnector client) {
        this.client = client;
    }

    public <T> Answer<T> ask(HostPort address, Function<NodeConnection, CompletableFuture<T>> request) {
        return askAll(List.of(address), request).get(0);
    }

    /** Returns one answer for each address, in the same order. */
    public <T> List<Answer<T>> askAll(
            Collection<HostPort> addresses, Function<NodeConnection, CompletableFuture<T>> request) {
        Map<HostPort, CompletableFuture<T>> asked = new HashMap<>();
        for (HostPort address : addresses) {
            asked.computeIfAbsent(address, to -> client.call(to, request));
        }
        return addresses.stream()
                .map(address -> await(address, asked.get(address)))
                .toList();
    }

    /** Asks one node, for a caller that needs to know the kind of a failure. */
    public <T> T call(HostPort address, Function<NodeConnection, CompletableFuture<T>> request) throws CallFailed {
        try {
            return client.call(address, request).join();
        } catch (CompletionException fault) {
            if (fault.getCause() instanceof CallFailed failed) {
                throw failed;
            }
            throw fault;
        }
    }

    public List<KvNamespace> kvNamespaces(HostPort address) throws CliFailure {
        Answer<KvNamespaces> answer = ask(address, NodeConnection::kvNamespaces);
        if (!answer.given()) {
            throw new CliFailure("the key-value namespaces of " + address + " cannot be listed: " + answer.problem());
        }
        return answer.value().getNamesList().stream().map(KvNamespace::new).toList();
    }

    /** Returns a reader of routes that uses the first of these servers that answers. */
    public NameServers nameServers(List<HostPort> addresses) {
        return new NameServers(
                client,
                addresses,
                failures -> NodeFailure.describe(failures.entrySet().stream()
                        .map(failure -> NodeFailure.of(new Answer<>(failure.getKey(), null, failure.getValue())))
                        .toList()));
    }

    public Progress progress(NsContext ns) {
        return new Progress(this::nanoTime, this::pause, ns::note);
    }

    /** Signs all further requests with the token. */
    void signWith(AdminToken token) {
        client.signWith(token);
    }

    public NodeHttp http() {
        return client.http();
    }

    /** Returns a monotonic time in nanoseconds, for deadlines. */
    public long nanoTime() {
        return client.nanoTime();
    }

    /** Opens a connection, for a caller that sends many requests to one node. */
    public Answer<NodeConnection> open(HostPort address) {
        return ask(address, CompletableFuture::completedFuture);
    }

    /** Returns the milliseconds since 1970. */
    public long wallMillis() {
        return client.wallMillis();
    }

    /** Waits before the same request is sent again. */
    public void pause(Duration duration) {
        CompletableFuture.runAsync(
                        () -> {}, CompletableFuture.delayedExecutor(duration.toMillis(), TimeUnit.MILLISECONDS))
                .join();
    }

    @Override
    public void close() {
        client.close();
    }

    private static <T> Answer<T> await(HostPort address, CompletableFuture<T> future) {
        return settled(address, future).join();
    }

    /** Wraps a future's outcome in an {@link Answer}. A {@link CallFailed} becomes the answer's failure. */
    public static <T> CompletableFuture<Answer<T>> settled(HostPort address, CompletableFuture<T> future) {
        return future.handle((value, fault) -> {
            if (fault == null) {
                return new Answer<>(address, value, null);
            }
            Throwable cause = Futures.cause(fault);
            if (cause instanceof CallFailed reason) {
                return new Answer<>(address, null, reason);
            }
            throw new CompletionException(cause);
        });
    }
}
