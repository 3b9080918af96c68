package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.testing.TlsPeer;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.tls.TlsSettings;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Sends frames that need several socket reads among small ones, whole and in pieces. */
class LargeFramesIT {
    private static final List<Integer> BODY_BYTES =
            List.of(10, 64 << 10, 300_000, 0, 1, 1_700_000, 1_700_000, 100, 65_000, 66_000, 3);

    private static EventLoops loops;

    @BeforeAll
    static void startLoops() {
        loops = EventLoops.start("large-frames", 2);
    }

    @AfterAll
    static void closeLoops() {
        loops.close();
    }

    @ParameterizedTest
    @CsvSource({"DISABLED,1", "DISABLED,2", "PERMISSIVE,3", "ENFORCING,4"})
    void largeFramesArriveAsTheyWereSent(TlsMode mode, long seed) throws Exception {
        Random random = new Random(seed);
        List<String> sums = new ArrayList<>();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int length : BODY_BYTES) {
            String body = random.ints(length, ' ', '~')
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                    .toString();
            sums.add(sum(body));
            all.write(RawFrame.request(217, sums.size(), 0, "{}", body).bytes());
        }
        byte[] bytes = all.toByteArray();
        try (RpcServer server = server(mode);
                RawPeer peer = peer(server, mode)) {
            for (int at = 0; at < bytes.length; ) {
                int end = Math.min(bytes.length, at + 1 + random.nextInt(random.nextBoolean() ? 2_000 : 500_000));
                peer.send(Arrays.copyOfRange(bytes, at, end));
                at = end;
            }

            for (String sum : sums) {
                assertThat(peer.read().bodyText()).isEqualTo(sum);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(TlsMode.class)
    void aPeerThatStopsWithinALargeFrameBlocksNoOther(TlsMode mode) throws Exception {
        String body = "b".repeat(400_000);
        byte[] frame = RawFrame.request(217, 1, 0, "{}", body).bytes();
        int half = frame.length / 2;
        List<RawPeer> peers = new ArrayList<>();
        try (RpcServer server = server(mode)) {
            for (int i = 0; i < 24; i++) {
                peers.add(peer(server, mode));
                peers.get(i).send(Arrays.copyOf(frame, half));
            }
            for (int i = 4; i < peers.size(); i++) {
                peers.get(i).send(Arrays.copyOfRange(frame, half, frame.length));
            }
            for (int i = 4; i < peers.size(); i++) {
                assertThat(peers.get(i).read().bodyText()).isEqualTo(sum(body));
            }

            peers.get(0).send(Arrays.copyOfRange(frame, half, frame.length));
            assertThat(peers.get(0).read().bodyText()).isEqualTo(sum(body));
        } finally {
            for (RawPeer peer : peers) {
                peer.close();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DISABLED", "ENFORCING"})
    void largeFramesThatExceedTheBudgetTogetherWaitAndAreAllAnswered(TlsMode mode) throws Exception {
        String body = "b".repeat(1_000_000);
        byte[] frame = RawFrame.request(217, 1, 0, "{}", body).bytes();
        int first = 20_000;
        ServerLimits oneAtATime = ServerLimits.defaults().withFrame(new FrameLimits(1 << 20, 1 << 10, 16, 1 << 20));
        List<RawPeer> peers = new ArrayList<>();
        ExecutorService senders = Executors.newCachedThreadPool();
        try (RpcServer server = server(mode, oneAtATime);
                RawPeer lookups = peer(server, mode)) {
            for (int i = 0; i < 8; i++) {
                peers.add(peer(server, mode));
                peers.get(i).send(Arrays.copyOf(frame, first));
            }
            lookups.send(RawFrame.request(217, 1, 0, "{}", "small").bytes());
            assertThat(lookups.read().bodyText()).isEqualTo(sum("small"));

            List<Callable<String>> rests = new ArrayList<>();
            for (RawPeer peer : peers) {
                rests.add(() -> {
                    peer.send(Arrays.copyOfRange(frame, first, frame.length));
                    return peer.read().bodyText();
                });
            }
            for (Future<String> reply : senders.invokeAll(rests)) {
                assertThat(reply.get()).isEqualTo(sum(body));
            }
        } finally {
            senders.shutdown();
            for (RawPeer peer : peers) {
                peer.close();
            }
        }
    }

    private static RpcServer server(TlsMode mode) throws Exception {
        return server(mode, ServerLimits.defaults());
    }

    private static RpcServer server(TlsMode mode, ServerLimits limits) throws Exception {
        return RpcServer.bind(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                call -> call.reply(Response.ok(EncodedBody.utf8(sum(text(call))))),
                limits,
                loops,
                mode == TlsMode.DISABLED ? ServerTls.disabled() : ServerTls.load(TlsSettings.selfSigned(mode)));
    }

    private static RawPeer peer(RpcServer server, TlsMode mode) throws Exception {
        return mode == TlsMode.DISABLED ? RawPeer.connect(server.port()) : new RawPeer(TlsPeer.connect(server.port()));
    }

    private static String text(Call call) {
        return new String(call.asSent().body().toByteArray(), StandardCharsets.UTF_8);
    }

    private static String sum(String body) {
        return body.length() + " " + body.hashCode();
    }
}
