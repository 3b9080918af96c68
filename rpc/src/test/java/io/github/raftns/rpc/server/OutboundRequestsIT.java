package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Peers are asked over their own connections; the other side is a plain socket. */
class OutboundRequestsIT {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofMillis(50);
    private static final OutgoingRequest QUESTION = OutgoingRequest.of(20_001, Collections.emptySortedMap());

    private static EventLoops loops;

    private final RecordingHandler handler = new RecordingHandler();
    private RpcServer server;

    @BeforeAll
    static void startLoops() {
        loops = EventLoops.start("questions-test", 2);
    }

    @AfterAll
    static void closeLoops() {
        loops.close();
    }

    @AfterEach
    void closeServer() {
        server.close();
    }

    private RawPeer connected(ServerLimits limits) throws IOException {
        server = RpcServer.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), handler, limits, loops);
        return RawPeer.connect(server.port());
    }

    /** A connection over which the peer has asked something, which is not answered yet. */
    private RawPeer heard(ServerLimits limits) throws IOException {
        RawPeer peer = connected(limits);
        peer.send(lookup(1));
        handler.calls(1);
        return peer;
    }

    private static RawFrame lookup(int opaque) {
        return RawFrame.request(105, opaque, 0, "{\"topic\":\"T\"}", "");
    }

    private static RawFrame answer(String question) {
        return answer(opaque(question));
    }

    private static RawFrame answer(int opaque) {
        return RawFrame.json("{\"code\":3,\"flag\":1,\"language\":\"JAVA\",\"opaque\":" + opaque
                + ",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":479}");
    }

    private static int opaque(String question) {
        return Integer.parseInt(question.replaceFirst(".*\"opaque\":(-?\\d+).*", "$1"));
    }

    private CompletableFuture<PeerAnswer> ask(Duration timeout) {
        return handler.opened.get(0).ask(QUESTION, timeout).toCompletableFuture();
    }

    private static PeerAnswer result(CompletableFuture<PeerAnswer> asked) {
        return asked.orTimeout(10, TimeUnit.SECONDS).join();
    }

    @Test
    void anAnswerOfAnyCodeIsAnAnswerToItsOwnQuestion() throws IOException {
        try (RawPeer peer = heard(ServerLimits.defaults())) {
            CompletableFuture<PeerAnswer> first = ask(LONG);
            CompletableFuture<PeerAnswer> second = ask(LONG);
            String one = peer.read().headerText();
            String two = peer.read().headerText();
            assertThat(one).contains("\"code\":20001", "\"flag\":0");

            peer.send(answer(987_654), answer(two), lookup(2));
            assertThat(result(second)).isEqualTo(PeerAnswer.ANSWERED);
            handler.calls(2);
            assertThat(first).isNotDone();
            peer.send(answer(one), answer(one));
            assertThat(result(first)).isEqualTo(PeerAnswer.ANSWERED);

            handler.calls.get(1).reply(Response.ok());
            assertThat(peer.read().headerText()).contains("\"opaque\":2", "\"flag\":1");
        }
    }

    @Test
    void aPeerThatSaysNothingIsSilentAndWhatItSaysLaterAnswersNoOtherQuestion() throws IOException {
        try (RawPeer peer = heard(ServerLimits.defaults())) {
            assertThat(result(ask(SHORT))).isEqualTo(PeerAnswer.SILENT);
            String late = peer.read().headerText();
            CompletableFuture<PeerAnswer> next = ask(LONG);
            peer.send(answer(late), lookup(2));
            handler.calls(2);
            assertThat(next).isNotDone();
            peer.send(answer(peer.read().headerText()));
            assertThat(result(next)).isEqualTo(PeerAnswer.ANSWERED);
        }
    }

    @Test
    void aPeerGetsNoRequestBeforeItHasSentOne() throws IOException {
        try (RawPeer peer = connected(ServerLimits.defaults())) {
            handler.inlineReply = Response.ok();
            await().until(() -> !handler.opened.isEmpty());
            assertThat(result(ask(LONG))).isEqualTo(PeerAnswer.UNKNOWN);
            peer.send(answer(1), lookup(7));
            assertThat(peer.read().headerText()).as("the first that is said").contains("\"opaque\":7", "\"flag\":1");
        }
    }

    @Test
    void theResultIsUnknownWhileReadingFromThePeerIsPaused() throws IOException {
        try (RawPeer peer = heard(ServerLimits.defaults().withInFlight(1, 0))) {
            CompletableFuture<PeerAnswer> asked = ask(Duration.ofMillis(300));
            peer.send(answer(peer.read().headerText()));
            assertThat(result(asked)).isEqualTo(PeerAnswer.UNKNOWN);

            handler.calls.get(0).reply(Response.ok());
            peer.read();
            CompletableFuture<PeerAnswer> again = ask(LONG);
            peer.send(answer(peer.read().headerText()));
            assertThat(result(again)).as("once it is read again").isEqualTo(PeerAnswer.ANSWERED);
        }
    }

    @Test
    void theResultIsUnknownOnceTheConnectionHasEnded() throws IOException {
        CompletableFuture<PeerAnswer> asked;
        try (RawPeer peer = heard(ServerLimits.defaults())) {
            asked = ask(LONG);
            peer.read();
        }
        assertThat(result(asked)).isEqualTo(PeerAnswer.UNKNOWN);
        assertThat(result(ask(LONG))).isEqualTo(PeerAnswer.UNKNOWN);
    }

    @Test
    void aConnectionThatIsToCloseAsksNothing() throws IOException {
        try (RawPeer peer = heard(ServerLimits.defaults())) {
            handler.opened.get(0).closeAfterReplies();
            assertThat(result(ask(LONG))).isEqualTo(PeerAnswer.UNKNOWN);
            handler.calls.get(0).reply(Response.ok());
            assertThat(peer.read().headerText()).contains("\"opaque\":1", "\"flag\":1");
            assertThat(peer.readsEnd()).isTrue();
        }
    }

    @Test
    void unansweredQuestionsAreBounded() throws IOException {
        try (RawPeer peer = heard(ServerLimits.defaults())) {
            List<CompletableFuture<PeerAnswer>> asked = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                asked.add(ask(LONG));
            }
            for (CompletableFuture<PeerAnswer> over : asked.subList(OutboundRequests.UNANSWERED_MAX, 20)) {
                assertThat(result(over)).isEqualTo(PeerAnswer.UNKNOWN);
            }
            handler.calls.get(0).reply(Response.ok());
            for (int i = 0; i < OutboundRequests.UNANSWERED_MAX; i++) {
                assertThat(asked.get(i)).isNotDone();
                String question = peer.read().headerText();
                assertThat(question).contains("\"code\":20001");
                peer.send(answer(question));
                assertThat(result(asked.get(i))).isEqualTo(PeerAnswer.ANSWERED);
            }
            assertThat(peer.read().headerText()).as("after eight questions").contains("\"flag\":1");
        }
    }

    @Test
    void onewayAndOtherRequestsArriveInOrder() throws IOException {
        try (RawPeer peer = heard(ServerLimits.defaults())) {
            Peer told = handler.opened.get(0);
            for (int i = 0; i < OutboundRequests.UNANSWERED_MAX + 1; i++) {
                told.sendOneway(QUESTION.asOneway());
            }
            CompletableFuture<PeerAnswer> asked = ask(LONG);
            for (int i = 0; i < OutboundRequests.UNANSWERED_MAX + 1; i++) {
                assertThat(peer.read().headerText()).contains("\"code\":20001", "\"flag\":2");
            }
            String question = peer.read().headerText();
            assertThat(question).contains("\"flag\":0");
            peer.send(answer(question));
            assertThat(result(asked)).isEqualTo(PeerAnswer.ANSWERED);
        }
    }

    @Test
    void askRefusesAOnewayRequestAndSendOnewayAnyOther() throws IOException {
        try (RawPeer peer = heard(ServerLimits.defaults())) {
            assertThatThrownBy(() -> handler.opened.get(0).ask(QUESTION.asOneway(), LONG))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> handler.opened.get(0).sendOneway(QUESTION))
                    .isInstanceOf(IllegalArgumentException.class);
            handler.calls.get(0).reply(Response.ok());
            assertThat(peer.read().headerText()).contains("\"opaque\":1");
        }
    }
}
