package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.BodyLimits;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UnsupportedRequest;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicTable;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.testkit.CapturedLog;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import io.github.raftns.testkit.RawRegistration;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the server over loopback against plain sockets. */
class RpcServerIT {
    private static EventLoops loops;

    private final RecordingHandler handler = new RecordingHandler();
    private final CapturedLog log = new CapturedLog(ServerConnection.class);
    private RpcServer server;

    @BeforeAll
    static void startLoops() {
        loops = EventLoops.start("server-test", 2);
    }

    @AfterAll
    static void closeLoops() {
        loops.close();
    }

    @AfterEach
    void closeServer() {
        if (server != null) {
            server.close();
        }
        log.close();
    }

    @Test
    void requestsAreAnsweredInTheOrderTheRepliesComeAndInTheFormTheyCameIn() throws IOException {
        start(ServerLimits.defaults());
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(lookup(1), binaryLookup(2), lookup(3));
            List<Call> calls = handler.calls(3);
            calls.get(2).reply(Response.ok(EncodedBody.utf8("three")));
            calls.get(1).reply(Response.ok(EncodedBody.utf8("two")));
            calls.get(0).reply(Response.error(17, "one"));

            RawFrame third = peer.read();
            assertThat(third.headerText()).contains("\"opaque\":3", "\"code\":0");
            assertThat(third.bodyText()).isEqualTo("three");
            RawFrame second = peer.read();
            assertThat(second.type()).isEqualTo(1);
            assertThat(second.bodyText()).isEqualTo("two");
            assertThat(peer.read().headerText()).contains("\"opaque\":1", "\"code\":17", "\"remark\":\"one\"");
        }
    }

    @Test
    void bytesThatTrickleInMakeTheSameFrames() throws IOException {
        start(ServerLimits.defaults());
        handler.inlineReply = Response.ok();
        try (RawPeer peer = RawPeer.connect(server.port())) {
            for (byte one : lookup(9).bytes()) {
                peer.send(new byte[] {one});
            }

            assertThat(peer.read().headerText()).contains("\"opaque\":9");
        }
    }

    @Test
    void onewayRequestsAreHandledAndNeverAnswered() throws IOException {
        start(ServerLimits.defaults());
        handler.inlineReply = Response.ok();
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(RawFrame.request(904, 1, 2, "{}", ""), lookup(2));

            assertThat(peer.read().headerText()).contains("\"opaque\":2");
            assertThat(handler.calls(2).get(0).header().oneway()).isTrue();
        }
    }

    @Test
    void aRequestCanBePassedOnAsItCameUntilTheHandlerReturns() throws IOException {
        List<IncomingRequest> passedOn = new CopyOnWriteArrayList<>();
        server = RpcServer.bind(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                call -> {
                    passedOn.add(call.asSent());
                    call.peer().execute(() -> call.reply(replyOf(call)));
                },
                ServerLimits.defaults(),
                loops);
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(RawFrame.request(217, 1, 0, "{\"topic\":\"T\",\"of-tomorrow\":\"x\"}", "body"));

            assertThat(peer.read().bodyText()).isEqualTo("too late");
            assertThat(passedOn)
                    .containsExactly(new IncomingRequest(
                            217, new TreeMap<>(Map.of("topic", "T", "of-tomorrow", "x")), EncodedBody.utf8("body")));
        }
    }

    private static Response replyOf(Call call) {
        try {
            return Response.ok(call.asSent().body());
        } catch (IllegalStateException returned) {
            return Response.ok(EncodedBody.utf8("too late"));
        }
    }

    @Test
    void unknownCodesReachTheHandler() throws IOException {
        start(ServerLimits.defaults());
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(RawFrame.request(20001, 5, 0, "{}", ""));
            Call call = handler.calls(1).get(0);
            assertThat(call.request()).isEqualTo(new UnsupportedRequest(20001));
            call.reply(FrameworkReplies.notSupported(20001));

            assertThat(peer.read().headerText())
                    .contains("\"code\":3", "\"remark\":\" request type 20001 not supported\"");
        }
    }

    @Test
    void bigRegistrationIsDecodedFromTheReceiveBufferWithinHandle() throws IOException {
        List<RawRegistration.Topic> topics = IntStream.range(0, 20_000)
                .mapToObj(number -> RawRegistration.Topic.of("t" + number).queues(8))
                .toList();
        RegistrationBodyDecoder bodies = new RegistrationBodyDecoder(BodyLimits.defaults());
        AtomicReference<TopicTable> seen = new AtomicReference<>();
        server = RpcServer.bind(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                call -> {
                    try {
                        seen.set(bodies.decode(
                                (RegisterBrokerRequest) call.request(),
                                call.header().version()));
                    } catch (BodyException problem) {
                        throw new UncheckedIOException(problem);
                    }
                    call.reply(Response.ok());
                },
                ServerLimits.defaults(),
                loops);
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(RawFrame.request(
                    103,
                    1,
                    0,
                    "{\"brokerName\":\"b\",\"brokerAddr\":\"a:1\",\"clusterName\":\"c\",\"brokerId\":\"0\"}",
                    RawRegistration.of4(RawRegistration.dataVersion(1, 1), topics)
                            .json()));

            assertThat(peer.read().headerText()).contains("\"code\":0");
            assertThat(seen.get().topics()).hasSize(20_000);
        }
    }

    @Test
    void responsesThatNobodyWaitsForAreDroppedSilently() throws IOException {
        start(ServerLimits.defaults());
        handler.inlineReply = Response.ok();
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(RawFrame.request(0, 5, 1, "{}", ""), RawFrame.request(0, 6, 3, "{}", ""), lookup(7));

            assertThat(peer.read().headerText()).contains("\"opaque\":7");
            assertThat(handler.calls).hasSize(1);
            assertThat(log.messages()).isEmpty();
        }
    }

    @Test
    void secondAnswerIsAFaultOfTheCaller() throws IOException {
        start(ServerLimits.defaults());
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(lookup(1));
            Call call = handler.calls(1).get(0);
            call.reply(Response.ok());

            assertThatThrownBy(() -> call.reply(Response.ok())).isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(call::closeInstead).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void exceptionOfTheHandlerIsAnsweredAndLoggedAndTheConnectionLivesOn() throws IOException {
        start(ServerLimits.defaults());
        handler.failure = new IllegalArgumentException("boom");
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(lookup(1));
            assertThat(peer.read().headerText()).contains("\"code\":" + ResponseCode.SYSTEM_ERROR, "boom");

            handler.failure = null;
            handler.inlineReply = Response.ok();
            peer.send(lookup(2));
            assertThat(peer.read().headerText()).contains("\"opaque\":2", "\"code\":0");
            assertThat(log.messages()).hasSize(1);
        }
    }

    @Test
    void answerThatCannotBeEncodedCostsItsConnectionAndLeavesNothingCounted() throws IOException {
        start(ServerLimits.defaults());
        TreeMap<String, String> fields = new TreeMap<>();
        fields.put("value", null);
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(lookup(1));
            handler.calls(1).get(0).reply(Response.ok(fields, EncodedBody.EMPTY));

            assertThat(peer.readsEnd()).isTrue();
        }
        await().until(() -> handler.closed.size() == 1);
        assertThat(handler.closed).containsExactly(false);
        assertThat(log.messages()).hasSize(1);
        assertThat(log.messages().get(0)).contains("cannot be encoded");
        server.close(); // this would hang if the request still counted as pending
    }

    @ParameterizedTest
    @ValueSource(strings = {"ffffffff", "7fffffff", "0000000402000000", "0000000800ffffff", "000000050000000178"})
    void badFrameClosesTheConnectionWithOneLogLineAndNoReply(String bad) throws IOException {
        start(ServerLimits.defaults());
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(ByteBufUtil.decodeHexDump(bad + "ffffffffffffffff"));

            assertThat(peer.readsEnd()).isTrue();
        }
        await().until(() -> handler.closed.size() == 1);
        assertThat(handler.closed).containsExactly(false);
        assertThat(log.messages()).hasSize(1);
        assertThat(log.messages().get(0)).contains("frame refused");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "POST"})
    void anHttpRequestIsToldOfTheHttpPort(String method) throws IOException {
        start(ServerLimits.defaults());
        String request = method + " / HTTP/1.1\r\nCookie: " + "x".repeat(8_000) + "\r\n\r\n";
        try (RawPeer browser = RawPeer.connect(server.port())) {
            browser.send(request.getBytes(StandardCharsets.US_ASCII));

            assertThat(browser.readTextToEnd())
                    .startsWith("HTTP/1.1 400 ")
                    .contains("\r\n\r\nThis port", "raft.httpPort");
        }
        assertThat(log.messages()).singleElement().asString().contains("the peer speaks HTTP");
    }

    @Test
    void hostileConnectionsWithoutEndAreALineAKind() throws IOException {
        start(ServerLimits.defaults());
        String[] hostile = {"ffffffff", "50524f585920580d0a", "160301000400000000"}; // a frame, a PROXY header, TLS
        for (int round = 0; round < 5; round++) {
            for (String bytes : hostile) {
                try (RawPeer peer = RawPeer.connect(server.port())) {
                    peer.send(ByteBufUtil.decodeHexDump(bytes + "ffffffffffffffff"));

                    assertThat(peer.readsEnd()).isTrue();
                }
            }
        }
        await().until(() -> handler.closed.size() == 15);

        // This server has no TLS, so it logs the TLS handshake as a bad beginning too.
        assertThat(log.messages()).hasSize(2);
    }

    @Test
    void endBegunByThePeerIsToldFromOneBegunHere() throws IOException {
        start(ServerLimits.defaults());
        try (RawPeer peer = RawPeer.connect(server.port())) {
            await().until(() -> handler.opened.size() == 1);
            peer.hangUp();
            await().until(() -> handler.closed.size() == 1);
        }
        RawPeer resetting = RawPeer.connect(server.port());
        resetting.send(lookup(1));
        handler.calls(1);
        resetting.reset();
        await().until(() -> handler.closed.size() == 2);
        try (RawPeer peer = RawPeer.connect(server.port())) {
            await().until(() -> handler.opened.size() == 3);
            handler.opened.get(2).closeAfterReplies();
            assertThat(peer.readsEnd()).isTrue();
        }
        await().until(() -> handler.closed.size() == 3);

        assertThat(handler.closed).containsExactly(true, true, false);
    }

    @Test
    void idleConnectionIsClosedByUs() throws IOException {
        start(ServerLimits.defaults().withIdleMax(Duration.ofMillis(50)));
        try (RawPeer peer = RawPeer.connect(server.port())) {
            assertThat(peer.readsEnd()).isTrue();
            await().until(() -> handler.closed.size() == 1);
            assertThat(handler.closed).containsExactly(false);
        }
    }

    @Test
    void channelOverItsInFlightLimitIsNotReadUntilEnoughIsAnswered() throws IOException {
        start(ServerLimits.defaults().withInFlight(4, 2));
        try (RawPeer peer = RawPeer.connect(server.port())) {
            for (int opaque = 1; opaque <= 1_000; opaque++) {
                peer.send(lookup(opaque));
            }
            handler.calls(4);
            onLoopOf(handler.calls.get(0).peer());
            assertThat(handler.calls).hasSize(4);

            handler.calls.get(0).reply(Response.ok());
            onLoopOf(handler.calls.get(0).peer());
            assertThat(handler.calls).hasSize(4);

            handler.calls.get(1).reply(Response.ok());
            handler.calls(6);
            onLoopOf(handler.calls.get(0).peer());
            assertThat(handler.calls).hasSize(6);

            handler.inlineReply = Response.ok();
            for (int i = 2; i < 6; i++) {
                handler.calls.get(i).reply(Response.ok());
            }
            for (int answered = 0; answered < 1_000; answered++) {
                assertThat(peer.read().headerText()).contains("\"code\":0");
            }
        }
    }

    @Test
    void channelWhosePeerDoesNotReadIsNotReadEither() throws IOException {
        start(ServerLimits.defaults());
        handler.inlineReply = Response.ok(EncodedBody.owning(new byte[1 << 20]));
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(
                    IntStream.rangeClosed(1, 200).mapToObj(RpcServerIT::lookup).toArray(RawFrame[]::new));
            handler.calls(1);
            for (int answered = 1; answered <= 200; answered++) {
                assertThat(handler.callsBetweenReads()).isLessThan(answered + 99);
                assertThat(peer.read().headerText()).contains("\"opaque\":" + answered + ",");
            }
        }
    }

    @Test
    void closeInsteadLeavesOneRequestUnansweredAndClosesAfterTheOthers() throws IOException {
        start(ServerLimits.defaults());
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(lookup(1), lookup(2), lookup(3));
            List<Call> calls = handler.calls(3);
            calls.get(1).closeInstead();
            // not read any more: a request that comes now is not handled
            onLoopOf(calls.get(0).peer());
            peer.send(lookup(4));
            calls.get(2).reply(Response.ok());
            calls.get(0).reply(Response.ok());

            assertThat(peer.read().headerText()).contains("\"opaque\":3");
            assertThat(peer.read().headerText()).contains("\"opaque\":1");
            assertThat(peer.readsEnd()).isTrue();
            assertThat(handler.calls).hasSize(3);
        }
        await().until(() -> handler.closed.size() == 1);
        assertThat(handler.closed).containsExactly(false);
    }

    @Test
    void connectionThatIsToCloseAfterRepliesDoesNotWaitForeverForThem() throws IOException {
        start(ServerLimits.defaults().withDrainMax(Duration.ofMillis(50)));
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(lookup(1));
            Call call = handler.calls(1).get(0);
            call.peer().closeAfterReplies();

            assertThat(peer.readsEnd()).isTrue();
            await().until(() -> handler.closed.size() == 1);
            call.reply(Response.ok());
        }
    }

    @Test
    void gracefulCloseAnswersWhatIsPendingAndTakesNobodyNew() throws Exception {
        start(ServerLimits.defaults());
        try (RawPeer busy = RawPeer.connect(server.port());
                RawPeer quiet = RawPeer.connect(server.port())) {
            busy.send(lookup(1));
            Call call = handler.calls(1).get(0);
            await().until(() -> handler.opened.size() == 2);

            CompletableFuture<Void> closed = server.closeGracefully(Duration.ofSeconds(30));
            assertThat(quiet.readsEnd()).isTrue();
            await().untilAsserted(() ->
                    assertThatThrownBy(() -> RawPeer.connect(server.port())).isInstanceOf(ConnectException.class));
            assertThat(closed).isNotDone();
            call.reply(Response.ok(EncodedBody.utf8("late")));

            assertThat(busy.read().bodyText()).isEqualTo("late");
            assertThat(busy.readsEnd()).isTrue();
            busy.hangUp();
            quiet.hangUp();
            closed.get(10, TimeUnit.SECONDS);
            assertThat(server.connectionCount()).isZero();
            assertThat(handler.closed).containsExactly(false, false);
        }
    }

    @Test
    void gracefulCloseEndsAtItsDeadline() throws Exception {
        start(ServerLimits.defaults().withDrainMax(Duration.ofHours(1)));
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(lookup(1));
            handler.calls(1);

            server.closeGracefully(Duration.ofMillis(50)).get(30, TimeUnit.SECONDS);

            assertThat(peer.readsEnd()).isTrue();
        }
    }

    @Test
    void stopAcceptingKeepsWhatIsConnected() throws IOException {
        start(ServerLimits.defaults());
        handler.inlineReply = Response.ok();
        try (RawPeer peer = RawPeer.connect(server.port())) {
            await().until(() -> handler.opened.size() == 1);
            int port = server.port();
            server.stopAccepting();

            assertThatThrownBy(() -> RawPeer.connect(port)).isInstanceOf(ConnectException.class);
            peer.send(lookup(1));
            assertThat(peer.read().headerText()).contains("\"opaque\":1");
        }
    }

    @Test
    void connectionOverTheLimitIsClosedAndNeverSeenByTheHandler() throws IOException {
        start(ServerLimits.defaults().withConnectionsMax(1));
        handler.inlineReply = Response.ok();
        try (RawPeer first = RawPeer.connect(server.port())) {
            await().until(() -> handler.opened.size() == 1);
            try (RawPeer second = RawPeer.connect(server.port())) {
                assertThat(second.readsEnd()).isTrue();
            }
            first.send(lookup(1));
            assertThat(first.read().headerText()).contains("\"opaque\":1");
        }
        await().until(() -> server.connectionCount() == 0);
        assertThat(handler.opened).hasSize(1);
        assertThat(handler.closed).containsExactly(true);
    }

    @Test
    void atTheLimitANewConnectionReplacesARecentOneThatIsNoBrokers() throws IOException {
        start(ServerLimits.defaults().withConnectionsMax(8));
        handler.inlineReply = Response.ok();
        List<RawPeer> peers = new ArrayList<>();
        for (int number = 0; number < 9; number++) {
            peers.add(RawPeer.connect(server.port()));
            peers.get(number).send(lookup(1));
            peers.get(number).read();
            if (number == 7) {
                handler.opened.get(number).keepAtConnectionLimit();
            }
        }

        try (RawPeer replaced = peers.remove(6)) {
            assertThat(replaced.readsEnd()).isTrue();
        }
        for (RawPeer kept : peers) {
            kept.send(lookup(2));
            assertThat(kept.read().headerText()).contains("\"opaque\":2");
            kept.close();
        }
    }

    @Test
    void atTheLimitAConnectionKeepsItsPlaceUntilItsFirstReply() throws IOException {
        start(ServerLimits.defaults().withConnectionsMax(16));
        List<RawPeer> peers = new ArrayList<>();
        for (int number = 0; number < 17; number++) {
            peers.add(RawPeer.connect(server.port()));
            await().until(() -> handler.opened.size() == peers.size());
            if (number == 14) {
                peers.get(number).send(lookup(1));
                handler.calls(1);
            }
        }

        assertThat(peers.get(13).readsEnd()).isTrue();
        handler.calls(1).get(0).reply(Response.ok());

        assertThat(peers.get(14).read().headerText()).contains("\"opaque\":1");
        for (RawPeer peer : peers) {
            peer.close();
        }
    }

    @Test
    void atTheLimitANewcomerIsAdmittedAlthoughAllRecentConnectionsAwaitTheirFirstReply() throws IOException {
        start(ServerLimits.defaults().withConnectionsMax(8));
        List<RawPeer> peers = new ArrayList<>();
        for (int number = 0; number < 8; number++) {
            peers.add(RawPeer.connect(server.port()));
            await().until(() -> handler.opened.size() == peers.size());
        }
        peers.get(7).send(lookup(1));
        handler.calls(1);

        peers.add(RawPeer.connect(server.port()));
        peers.get(8).send(lookup(2));
        handler.calls(2).forEach(call -> call.reply(Response.ok()));

        assertThat(peers.get(6).readsEnd()).isTrue();
        assertThat(peers.get(7).read().headerText()).contains("\"opaque\":1");
        assertThat(peers.get(8).read().headerText()).contains("\"opaque\":2");
        for (RawPeer peer : peers) {
            peer.close();
        }
    }

    @Test
    void afterTheBoundHasFallenTheNextConnectionClosesAllThatExceedIt() throws IOException {
        AtomicInteger bound = new AtomicInteger(12);
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        server = RpcServer.bind(
                address,
                handler,
                ServerLimits.defaults(),
                loops,
                ServerTls.disabled(),
                ConnectionBound.byOpenFiles("the port", bound::get));
        handler.inlineReply = Response.ok();
        List<RawPeer> peers = new ArrayList<>();
        for (int number = 0; number < 11; number++) {
            bound.set(number < 10 ? 12 : 8);
            peers.add(RawPeer.connect(server.port()));
            peers.get(number).send(lookup(1));
            peers.get(number).read();
        }

        for (int number = 0; number < 11; number++) {
            try (RawPeer peer = peers.get(number)) {
                if (number >= 7 && number < 10) {
                    assertThat(peer.readsEnd()).isTrue();
                } else {
                    peer.send(lookup(2));
                    assertThat(peer.read().headerText()).contains("\"opaque\":2");
                }
            }
        }
    }

    @Test
    void peersThatDoNotReadAreClosedSoThatOthersAreServed() throws IOException {
        int replyBytes = 1 << 20;
        int requests = 100; // far more replies than sockets hold
        start(ServerLimits.defaults().withWriteBuffer(8 << 10, 32 << 10).withUnreadBytesMax(7L * replyBytes / 2));
        handler.newReply = () -> Response.ok(EncodedBody.owning(new byte[replyBytes]));
        RawFrame[] lookups =
                IntStream.range(0, requests).mapToObj(RpcServerIT::lookup).toArray(RawFrame[]::new);
        List<RawPeer> silent = new ArrayList<>();
        try (RawPeer reader = RawPeer.connect(server.port())) {
            for (int i = 0; i < 8; i++) {
                RawPeer peer = RawPeer.connect(server.port());
                silent.add(peer);
                peer.send(lookups);
            }
            await().until(() -> handler.closed.size() >= 5); // the others fit
            reader.send(lookups);
            for (int i = 0; i < requests; i++) {
                assertThat(reader.read().bodyText()).hasSize(replyBytes);
            }

            assertThat(handler.closed).containsOnly(false);
            assertThat(log.messages())
                    .anyMatch(line -> line.contains("its replies are not read, and all such hold over 3670016 bytes"));
        } finally {
            for (RawPeer peer : silent) {
                peer.close();
            }
        }
    }

    @Test
    void unreadRepliesCountAlsoBelowTheLimitOfTheirConnection() throws IOException {
        int replyBytes = 12 << 20; // more than a socket holds
        start(ServerLimits.defaults()
                .withWriteBuffer(replyBytes, 2 * replyBytes)
                .withUnreadBytesMax(replyBytes + (1 << 20)));
        handler.newReply = () -> Response.ok(EncodedBody.owning(new byte[replyBytes]));
        try (RawPeer reader = RawPeer.connect(server.port());
                RawPeer first = RawPeer.connect(server.port());
                RawPeer second = RawPeer.connect(server.port());
                RawPeer third = RawPeer.connect(server.port())) {
            reader.send(lookup(1));
            assertThat(reader.read().bodyText()).hasSize(replyBytes);
            first.send(lookup(1));
            second.send(lookup(1));
            third.send(lookup(1));

            await().until(() -> !handler.closed.isEmpty());

            handler.inlineReply = Response.ok();
            reader.send(lookup(2));
            assertThat(reader.read().headerText()).contains("\"opaque\":2");
        }
    }

    @Test
    void peersThatShareALargeBodyAllGetItThoughItsCopiesWouldExceedTheLimit() throws IOException {
        int replyBytes = 12 << 20; // more than a socket holds
        start(ServerLimits.defaults().withUnreadBytesMax(replyBytes + (2 << 20)));
        handler.inlineReply = Response.ok(EncodedBody.owning(new byte[replyBytes]));
        long before = directBytes();
        List<RawPeer> peers = new ArrayList<>();
        try {
            for (int i = 0; i < 12; i++) {
                peers.add(RawPeer.connect(server.port()));
                peers.getLast().send(lookup(1), lookup(2));
            }
            handler.calls(peers.size());
            handler.opened.forEach(RpcServerIT::onLoopOf);

            assertThat(directBytes() - before).isLessThan(replyBytes);
            for (RawPeer peer : peers) {
                assertThat(peer.read().bodyText()).hasSize(replyBytes);
                assertThat(peer.read().bodyText()).hasSize(replyBytes);
            }
        } finally {
            for (RawPeer peer : peers) {
                peer.close();
            }
        }
    }

    @Test
    void noFrameComesBetweenTheSlicesOfALargeBodyAndACloseWaitsForThem() throws IOException {
        start(ServerLimits.defaults().withWriteBuffer(16 << 20, 32 << 20).withDrainMax(Duration.ofMinutes(1)));
        List<String> parts = IntStream.range(0, 1_000)
                .mapToObj(number -> (number + ",").repeat(3 * number))
                .toList();
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(binaryLookup(1), lookup(2), lookup(3));
            List<Call> calls = handler.calls(3);
            calls.get(0)
                    .reply(Response.ok(EncodedBody.joined(
                            parts.stream().map(EncodedBody::utf8).toList())));
            calls.get(1).reply(Response.ok(EncodedBody.utf8("small")));
            calls.get(2).reply(Response.error(17, "error"));
            handler.opened.get(0).closeAfterReplies();
            onLoopOf(handler.opened.get(0));

            assertThat(peer.read().bodyText().equals(String.join("", parts)))
                    .as("the large body is whole")
                    .isTrue();
            assertThat(peer.read().bodyText()).isEqualTo("small");
            assertThat(peer.read().headerText()).contains("\"opaque\":3", "\"code\":17");
        }
    }

    @Test
    void answersThatComeAllAtOnceWaitForThePeerToRead() throws Exception {
        int replyBytes = 1 << 20;
        int requests = 100;
        start(ServerLimits.defaults());
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(IntStream.range(0, requests).mapToObj(RpcServerIT::lookup).toArray(RawFrame[]::new));
            List<Call> calls = handler.calls(requests);
            long before = directBytes();
            Response large = Response.ok(EncodedBody.owning(new byte[replyBytes]));
            calls.forEach(call -> call.reply(large));
            CompletableFuture<Long> after = new CompletableFuture<>();
            handler.opened.get(0).execute(() -> after.complete(directBytes()));

            assertThat(after.get(30, TimeUnit.SECONDS) - before).isLessThan(requests / 2L * replyBytes);
            for (int i = 0; i < requests; i++) {
                RawFrame answer = peer.read();
                assertThat(answer.headerText()).contains("\"opaque\":" + i + ",");
                assertThat(answer.bodyText()).hasSize(replyBytes);
            }
        }
    }

    private static long directBytes() {
        return PooledByteBufAllocator.DEFAULT.metric().usedDirectMemory();
    }

    @Test
    void attachmentStaysWithItsConnection() throws Exception {
        start(ServerLimits.defaults());
        try (RawPeer one = RawPeer.connect(server.port());
                RawPeer two = RawPeer.connect(server.port())) {
            await().until(() -> handler.opened.size() == 2);
            Peer first = handler.opened.get(0);
            Peer second = handler.opened.get(1);
            CompletableFuture<Object> seen = new CompletableFuture<>();
            first.execute(() -> first.attach("kept"));
            first.execute(() -> seen.complete(first.attachment()));
            CompletableFuture<Object> other = new CompletableFuture<>();
            second.execute(() -> other.complete(second.attachment()));

            assertThat(seen.get(30, TimeUnit.SECONDS)).isEqualTo("kept");
            assertThat(other.get(30, TimeUnit.SECONDS)).isNull();
            assertThat(first.connectionId()).isNotEqualTo(second.connectionId());
            assertThat(first.remoteAddress()).startsWith("127.0.0.1:");
            assertThat(first.isLocal()).isTrue();
            one.hangUp();
            two.hangUp();
        }
    }

    @Test
    void addressThatIsTakenIsAnErrorWithItsName() throws IOException {
        start(ServerLimits.defaults());
        InetSocketAddress taken = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());

        assertThatThrownBy(() -> RpcServer.bind(taken, handler, ServerLimits.defaults(), loops))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(String.valueOf(server.port()));
    }

    private void start(ServerLimits limits) throws IOException {
        server = RpcServer.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), handler, limits, loops);
    }

    /** Returns once the peer's event loop has done all that it had to do before. */
    private static void onLoopOf(Peer peer) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        peer.execute(() -> done.complete(null));
        done.join();
    }

    private static RawFrame lookup(int opaque) {
        return RawFrame.request(105, opaque, 0, "{\"topic\":\"T\"}", "");
    }

    private static RawFrame binaryLookup(int opaque) {
        return RawFrame.of(RawFrame.BINARY, 105, 479, opaque, 0, Map.of("topic", "T"), new byte[0]);
    }
}
