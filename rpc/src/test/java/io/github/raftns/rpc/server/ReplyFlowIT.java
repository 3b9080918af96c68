package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.testing.TlsPeer;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.tls.TlsSettings;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps one connection over its limits of unanswered requests and unsent bytes. */
class ReplyFlowIT {
    private static final int REQUESTS = 6_000;

    private final ExecutorService worker = Executors.newSingleThreadExecutor();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyRequestIsAnsweredOnceAndInOrder(boolean tls) throws Exception {
        ServerLimits limits = ServerLimits.defaults().withInFlight(8, 3).withWriteBuffer(8 << 10, 32 << 10);
        try (EventLoops loops = EventLoops.start("flow-test", 1);
                RpcServer server = RpcServer.bind(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        this::answer,
                        limits,
                        loops,
                        ServerTls.load(TlsSettings.selfSigned(TlsMode.PERMISSIVE)));
                RawPeer peer = tls ? new RawPeer(TlsPeer.connect(server.port())) : RawPeer.connect(server.port())) {
            CompletableFuture<Void> sent = CompletableFuture.runAsync(() -> sendAll(peer));
            List<Integer> atOnce = new ArrayList<>();
            List<Integer> later = new ArrayList<>();
            for (int i = 0; i < REQUESTS; i++) {
                int opaque = peer.read().opaque();
                (isAnsweredLater(opaque) ? later : atOnce).add(opaque);
            }
            sent.get(10, TimeUnit.SECONDS);

            assertThat(atOnce).isEqualTo(opaques(false));
            assertThat(later).isEqualTo(opaques(true));
            peer.send(RawFrame.request(105, REQUESTS, 0, "{\"topic\":\"T\"}", ""));
            assertThat(peer.read().headerText()).contains("\"opaque\":" + REQUESTS + ","); // and no second answer
        } finally {
            worker.shutdown();
        }
    }

    private void answer(Call call) {
        int opaque = call.header().opaque();
        Response response = opaque % 11 == 0
                ? Response.error(17, "no route")
                : Response.ok(EncodedBody.owning(new byte[opaque % 13 == 0 ? 20_000 : opaque % 700]));
        if (isAnsweredLater(opaque)) {
            worker.execute(() -> call.reply(response));
        } else {
            call.reply(response);
        }
    }

    /** Runs of either kind, so that the connection is stopped by the one limit and by the other. */
    private static boolean isAnsweredLater(int opaque) {
        return opaque / 50 % 2 == 1 || opaque % 7 == 0;
    }

    private static List<Integer> opaques(boolean later) {
        return IntStream.range(0, REQUESTS)
                .filter(opaque -> isAnsweredLater(opaque) == later)
                .boxed()
                .toList();
    }

    private static void sendAll(RawPeer peer) {
        try {
            for (int from = 0; from < REQUESTS; from += 100) {
                peer.send(IntStream.range(from, from + 100)
                        .mapToObj(opaque ->
                                RawFrame.request(105, opaque, 0, "{\"topic\":\"T\"}", "b".repeat(opaque * 31 % 900)))
                        .toArray(RawFrame[]::new));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
