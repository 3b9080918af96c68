package io.github.raftns.rpc.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ConnectionCacheIT {
    private static final Duration LONG = Duration.ofSeconds(30);

    private final EventLoops loops = EventLoops.start("cache-test", 1);
    private final SystemTime time = new SystemTime("cache-test-timers");
    private final RpcClient client = new RpcClient(loops, time, ClientLimits.defaults());
    private final ConnectionCache cache = new ConnectionCache(client, time);
    private ServerSocket listener;
    private HostPort address;

    @BeforeEach
    void listen() throws IOException {
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        address = new HostPort("127.0.0.1", listener.getLocalPort());
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        listener.close();
        loops.close();
        time.close();
    }

    @Test
    void callersShareAConnectionUntilTheServerClosesIt() throws IOException {
        CompletableFuture<RpcConnection> first = connect();
        assertThat(connect().join()).isSameAs(first.join());

        listener.accept().close();

        await().until(() -> cache.size() == 0);
        assertThat(connect().join()).isNotSameAs(first.join());
    }

    @Test
    void aFailedAttemptLeavesNoEntry() {
        address = new HostPort("127.0.0.1", FreePorts.one());

        assertThat(connect()).failsWithin(LONG).withThrowableThat().withCauseInstanceOf(RpcException.class);
        assertThat(cache.size()).isZero();
    }

    @Test
    void aFailedCallEvictsTheConnectionButLetsOtherCallsFinish() {
        RpcConnection shared = connect().join();
        CompletableFuture<String> reply = new CompletableFuture<>();
        CompletableFuture<String> slow = cache.call(address, LONG, connection -> reply);

        assertThat(cache.call(address, LONG, connection -> CompletableFuture.failedFuture(new IOException())))
                .isCompletedExceptionally();
        assertThat(connect().join()).isNotSameAs(shared);
        assertThat(shared.isOpen()).isTrue();

        reply.complete("done");
        assertThat(slow).isCompletedWithValue("done");
        assertThat(shared.onClose()).succeedsWithin(LONG);
    }

    @Test
    void evictingAnEntryAgainKeepsItsSuccessor() {
        ConnectionCache.Entry first = cache.get(address, LONG);
        assertThat(first.evict()).isTrue();
        RpcConnection successor = connect().join();

        assertThat(first.evict()).isFalse();
        assertThat(connect().join()).isSameAs(successor);
    }

    private CompletableFuture<RpcConnection> connect() {
        return cache.call(address, LONG, CompletableFuture::completedFuture);
    }
}
