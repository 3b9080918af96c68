package io.github.raftns.cli.command;

import io.github.raftns.cli.node.Answer;
import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.InFlight;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.cli.node.NodeConnector;
import io.github.raftns.cli.node.NodeHttp;
import io.github.raftns.cli.topics.NameServers;
import io.github.raftns.cli.topics.Progress;
import io.github.raftns.cli.topics.TopicsFailure;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.wire.KvNamespaces;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Sends a request to one or several nodes at once, and waits for each with a deadline. Thread-safe. */
public final class Nodes implements AutoCloseable {
    private final NodeConnector client;
    private final Consumer<Answer<?>> observer;

    /** @param observer gets the outcome of each request, on any thread */
    Nodes(NodeConnector client, Consumer<Answer<?>> observer) {
        this.client = client;
        this.observer = observer;
    }

    public <T> Answer<T> ask(HostPort address, NodeConnection.Call<T> request) {
        Answer<T> answer = client.ask(address, request);
        observer.accept(answer);
        return answer;
    }

    /** Returns one answer for each address, in the same order. */
    public <T> List<Answer<T>> askAll(Collection<HostPort> addresses, NodeConnection.Call<T> request) {
        return InFlight.all(addresses, address -> ask(address, request));
    }

    /** Asks one node, for a caller that needs to know the kind of a failure. */
    public <T> T call(HostPort address, NodeConnection.Call<T> request) throws CallFailed {
        Answer<T> answer = ask(address, request);
        if (!answer.given()) {
            throw answer.failure();
        }
        return answer.value();
    }

    public List<KvNamespace> kvNamespaces(HostPort address) throws CliFailure {
        Answer<KvNamespaces> answer = ask(address, NodeConnection::kvNamespaces);
        if (!answer.given()) {
            throw new CliFailure(
                    NodeFailure.kindOf(List.of(NodeFailure.of(answer))),
                    "the key-value namespaces of " + address + " cannot be listed: " + answer.problem());
        }
        return answer.value().getNamesList().stream().map(KvNamespace::new).toList();
    }

    /** Returns a reader of routes that uses the first of these servers that answers. */
    public NameServers nameServers(List<HostPort> addresses) {
        return new NameServers(client, addresses, failures -> {
            CliFailure failure = NodeFailure.ofRead(failures.entrySet().stream()
                    .map(each -> NodeFailure.of(new Answer<>(each.getKey(), null, each.getValue())))
                    .toList());
            return new TopicsFailure(failure.kind(), failure.getMessage());
        });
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
        return ask(address, node -> node);
    }

    /** Returns the milliseconds since 1970. */
    public long wallMillis() {
        return client.wallMillis();
    }

    /** Waits before the same request is sent again. */
    public void pause(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the command was interrupted", interrupted);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
