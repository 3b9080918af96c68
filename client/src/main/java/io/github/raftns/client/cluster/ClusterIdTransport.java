package io.github.raftns.client.cluster;

import io.github.raftns.rpc.client.RequestAnswerer;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Adds the history id to each request. A node's address may have passed to another cluster, which must neither answer
 * this client's reads nor apply its writes. Any thread.
 */
final class ClusterIdTransport implements Transport {
    private final Transport transport;
    private final Supplier<String> historyId;

    private ClusterIdTransport(Transport transport, Supplier<String> historyId) {
        this.transport = transport;
        this.historyId = historyId;
    }

    /** @param historyId empty while none is known */
    @SuppressWarnings("FutureReturnValueIgnored") // the outcome goes to the returned future
    static Dialer dialer(Dialer dialer, Supplier<String> historyId) {
        return (address, timeout) -> {
            CompletableFuture<Transport> dialled = new CompletableFuture<>();
            dialer.dial(address, timeout).whenComplete((transport, problem) -> {
                if (problem == null) {
                    dialled.complete(new ClusterIdTransport(transport, historyId));
                } else {
                    dialled.completeExceptionally(problem);
                }
            });
            return dialled;
        };
    }

    @Override
    public boolean isOpen() {
        return transport.isOpen();
    }

    @Override
    public CompletableFuture<IncomingResponse> send(OutgoingRequest request, Duration timeout) {
        String id = historyId.get();
        // NODE_STATUS carries no id, because its reply must show which cluster the node belongs to now
        return transport.send(
                id.isEmpty() || request.code() == RequestCode.NODE_STATUS ? request : addressed(request, id), timeout);
    }

    private static OutgoingRequest addressed(OutgoingRequest request, String id) {
        SortedMap<String, String> fields = new TreeMap<>(request.extFields());
        fields.put(ExtensionFields.CLUSTER, id);
        return new OutgoingRequest(request.code(), fields, request.body(), request.oneway());
    }

    @Override
    public void answerBy(int code, RequestAnswerer answerer) {
        transport.answerBy(code, answerer);
    }

    @Override
    public CompletableFuture<Void> onClose() {
        return transport.onClose();
    }

    @Override
    public void close() {
        transport.close();
    }
}
