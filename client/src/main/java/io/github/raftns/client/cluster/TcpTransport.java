package io.github.raftns.client.cluster;

import io.github.raftns.rpc.client.RequestAnswerer;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Implements {@link Transport} over a TCP connection. */
record TcpTransport(RpcConnection connection) implements Transport {
    @Override
    public boolean isOpen() {
        return connection.isOpen();
    }

    @Override
    public CompletableFuture<IncomingResponse> send(OutgoingRequest request, Duration timeout) {
        return connection.send(request, timeout);
    }

    @Override
    public void answerBy(int code, RequestAnswerer answerer) {
        connection.answerBy(code, answerer);
    }

    @Override
    public CompletableFuture<Void> onClose() {
        return connection.onClose();
    }

    @Override
    public void close() {
        connection.close();
    }
}
