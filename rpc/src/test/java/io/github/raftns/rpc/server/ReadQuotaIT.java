package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.testing.TlsPeer;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.tls.TlsSettings;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shares one event loop between a connection with many slow requests and another with a single one. */
class ReadQuotaIT {
    private static final int SLOW_REQUESTS = 150;
    private static final int OF_THE_OTHER = -1;
    private static final long WORK_NANOS = Duration.ofMillis(1).toNanos();

    private final List<Integer> handled = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> bothHaveSent = new CompletableFuture<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRequestDoesNotWaitForAllThatAnotherConnectionHasSent(boolean tls) throws Exception {
        try (EventLoops loops = EventLoops.start("turns-test", 1);
                RpcServer server = RpcServer.bind(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        this::answerSlowly,
                        ServerLimits.defaults(),
                        loops,
                        ServerTls.load(TlsSettings.selfSigned(TlsMode.PERMISSIVE)));
                RawPeer busy = tls ? new RawPeer(TlsPeer.connect(server.port())) : RawPeer.connect(server.port());
                RawPeer other = RawPeer.connect(server.port())) {
            await().until(() -> server.connectionCount() == 2);
            try {
                busy.send(IntStream.range(0, SLOW_REQUESTS)
                        .mapToObj(ReadQuotaIT::lookup)
                        .toArray(RawFrame[]::new));
                await().until(() -> !handled.isEmpty());
                other.send(lookup(OF_THE_OTHER));
            } finally {
                bothHaveSent.complete(null);
            }

            assertThat(other.read().opaque()).isEqualTo(OF_THE_OTHER);
            for (int opaque = 0; opaque < SLOW_REQUESTS; opaque++) {
                assertThat(busy.read().opaque()).isEqualTo(opaque);
            }
            assertThat(handled.indexOf(OF_THE_OTHER)).isLessThan(SLOW_REQUESTS / 2);
            assertThat(loops.quotaOf(loops.threads().get(1)).ended()).isGreaterThan(SLOW_REQUESTS / 8);
        }
    }

    private void answerSlowly(Call call) {
        handled.add(call.header().opaque());
        bothHaveSent.join();
        long begun = System.nanoTime();
        while (System.nanoTime() - begun < WORK_NANOS) {
            Thread.onSpinWait();
        }
        call.reply(Response.ok());
    }

    private static RawFrame lookup(int opaque) {
        return RawFrame.request(105, opaque, 0, "{\"topic\":\"T\"}", "");
    }
}
