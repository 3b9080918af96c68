package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.testing.PemFiles;
import io.github.raftns.rpc.testing.TlsPeer;
import io.github.raftns.rpc.tls.ClientCertificates;
import io.github.raftns.rpc.tls.NamedFile;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsFiles;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.tls.TlsSettings;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.testkit.CapturedLog;
import io.github.raftns.testkit.Group;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RpcServerTlsIT {
    private static EventLoops loops;

    @TempDir
    private Path directory;

    private final RecordingHandler handler = new RecordingHandler();
    private final CapturedLog log = new CapturedLog(ServerConnection.class);
    private RpcServer server;

    @BeforeAll
    static void startLoops() {
        loops = EventLoops.start("tls-test", 2);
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

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void requestsAreServedOverTls(String protocol) throws Exception {
        start(selfSigned(TlsMode.PERMISSIVE));
        handler.inlineReply = Response.ok(EncodedBody.owning(new byte[300_000]));
        try (RawPeer peer = new RawPeer(TlsPeer.connect(server.port(), protocol))) {
            peer.send(lookup(1), lookup(2));

            assertThat(peer.read().headerText()).contains("\"opaque\":1,");
            assertThat(peer.read().bodyText()).hasSize(300_000);
        }
        await().until(() -> handler.closed.size() == 1);
        assertThat(handler.closed).containsExactly(true);
        assertThat(log.messages()).isEmpty();
    }

    @Test
    void permissiveServesPlainConnectionsToo() throws Exception {
        start(selfSigned(TlsMode.PERMISSIVE));
        assertPlainIsServed();
    }

    @Test
    void disabledRefusesTheHandshakeAndServesPlain() throws Exception {
        start(ServerTls.disabled());

        assertThatThrownBy(() -> TlsPeer.connect(server.port()).close()).isInstanceOf(IOException.class);
        await().until(() -> handler.closed.size() == 1);
        assertThat(handler.closed).containsExactly(false);
        assertOneLine("begins with a TLS handshake");
        assertPlainIsServed();
    }

    @Test
    void enforcingRefusesWhatIsPlainAndServesTls() throws Exception {
        start(selfSigned(TlsMode.ENFORCING));
        handler.inlineReply = Response.ok();
        try (RawPeer plain = RawPeer.connect(server.port())) {
            plain.send(lookup(1));
            assertThat(plain.readsEnd()).isTrue();
        }
        await().until(() -> handler.closed.size() == 1);
        assertThat(handler.closed).containsExactly(false);
        assertThat(handler.calls).isEmpty();
        assertOneLine("begins with no TLS handshake");
        try (RawPeer peer = new RawPeer(TlsPeer.connect(server.port()))) {
            peer.send(lookup(2));
            assertThat(peer.read().headerText()).contains("\"opaque\":2,");
        }
    }

    @Test
    void aMalformedHandshakeClosesTheConnectionWithOneLogLine() throws Exception {
        start(selfSigned(TlsMode.PERMISSIVE));
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(new byte[] {22, 3, 1, 0, 5, 9, 9, 9, 9, 9});
            readToEnd(peer);
        }
        await().until(() -> handler.closed.size() == 1);
        assertThat(handler.closed).containsExactly(false);
        assertOneLine("TLS failed");
    }

    @Test
    void newConnectionsGetTheNewCertificateAndOldOnesLiveOn() throws Exception {
        PemFiles first = PemFiles.make(directory, "first");
        PemFiles second = PemFiles.make(directory, "second");
        ServerTls tls = ServerTls.load(TlsSettings.of(TlsMode.ENFORCING, files(first)));
        start(tls);
        handler.inlineReply = Response.ok();
        SSLSocket old = TlsPeer.connect(server.port());
        try (RawPeer oldPeer = new RawPeer(old)) {
            replace(first, second);
            assertThat(tls.lookAgain()).isEqualTo(ServerTls.Look.RENEWED);

            try (SSLSocket fresh = TlsPeer.connect(server.port())) {
                assertThat(TlsPeer.subject(fresh)).isEqualTo("CN=second");
            }
            oldPeer.send(lookup(1));
            assertThat(oldPeer.read().headerText()).contains("\"opaque\":1,");
            assertThat(TlsPeer.subject(old)).isEqualTo("CN=first");
        }
    }

    @Test
    void badFilesKeepTheOldCertificate() throws Exception {
        PemFiles first = PemFiles.make(directory, "first");
        ServerTls tls = ServerTls.load(TlsSettings.of(TlsMode.ENFORCING, files(first)));
        start(tls);
        Files.copy(
                PemFiles.make(directory, "second").certificate(),
                first.certificate(),
                StandardCopyOption.REPLACE_EXISTING);
        assertThat(tls.lookAgain()).isEqualTo(ServerTls.Look.REFUSED);

        try (SSLSocket fresh = TlsPeer.connect(server.port())) {
            assertThat(TlsPeer.subject(fresh)).isEqualTo("CN=first");
        }
    }

    @Test
    void aClientWithoutTheCertificateThatIsRequiredIsNotServed() throws Exception {
        TlsFiles files = files(PemFiles.make(directory, "server"));
        start(ServerTls.load(new TlsSettings(
                TlsMode.ENFORCING, Optional.of(files), ClientCertificates.REQUIRE, false, List.of(), List.of())));

        assertThatThrownBy(() -> {
                    try (RawPeer peer = new RawPeer(TlsPeer.connect(server.port()))) {
                        peer.send(lookup(1));
                        peer.read();
                    }
                })
                .isInstanceOf(IOException.class);
        await().until(() -> handler.closed.size() == 1);
        assertThat(handler.calls).isEmpty();
        assertOneLine("TLS failed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void gracefulCloseAnswersWhatIsPendingAndEndsTlsInOrder(String protocol) throws Exception {
        start(selfSigned(TlsMode.PERMISSIVE));
        try (RawPeer peer = new RawPeer(TlsPeer.connect(server.port(), protocol))) {
            peer.send(lookup(1));
            handler.calls(1);
            CompletableFuture<Void> closed = server.closeGracefully(Duration.ofHours(1));
            handler.calls.get(0).reply(Response.ok(EncodedBody.owning(new byte[3 << 20])));

            assertThat(peer.read().bodyText()).hasSize(3 << 20);
            // the JDK would complain of a stream that ends without TLS's own goodbye
            assertThat(peer.readsEnd()).isTrue();
            closed.get(30, TimeUnit.SECONDS);
        }
        assertThat(handler.closed).containsExactly(false);
    }

    @Test
    @Tag(Group.SLOW)
    void aTlsConnectionThatDoesNotReadIsNotReadEither() throws Exception {
        start(selfSigned(TlsMode.PERMISSIVE));
        handler.inlineReply = Response.ok(EncodedBody.owning(new byte[1 << 20]));
        try (RawPeer peer = new RawPeer(TlsPeer.connect(server.port()))) {
            peer.send(IntStream.rangeClosed(1, 200)
                    .mapToObj(RpcServerTlsIT::lookup)
                    .toArray(RawFrame[]::new));
            handler.calls(1);
            for (int answered = 1; answered <= 200; answered++) {
                assertThat(handler.callsBetweenReads()).isLessThan(answered + 99);
                assertThat(peer.read().headerText()).contains("\"opaque\":" + answered + ",");
            }
        }
    }

    @Test
    void theSlicesOfALargeBodyArriveWholeUnderTls() throws Exception {
        start(selfSigned(TlsMode.ENFORCING));
        int replyBytes = 6 << 20; // more than a socket holds
        handler.inlineReply = Response.ok(EncodedBody.owning(new byte[replyBytes]));
        try (RawPeer peer = new RawPeer(TlsPeer.connect(server.port()))) {
            peer.send(lookup(1));
            handler.calls(1);
            handler.callsBetweenReads();

            assertThat(peer.read().bodyText()).hasSize(replyBytes);
        }
    }

    @Test
    void tlsMayFollowAProxyHeader() throws Exception {
        start(selfSigned(TlsMode.ENFORCING));
        handler.inlineReply = Response.ok();
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        socket.getOutputStream()
                .write("PROXY TCP4 203.0.113.7 198.51.100.2 5555 9876\r\n".getBytes(StandardCharsets.US_ASCII));
        try (RawPeer peer = new RawPeer(TlsPeer.over(socket))) {
            peer.send(lookup(1));
            assertThat(peer.read().headerText()).contains("\"opaque\":1,");
            assertThat(handler.calls(1).get(0).peer().remoteAddress()).startsWith("203.0.113.7:5555 via 127.0.0.1:");
        }
    }

    private void assertPlainIsServed() throws IOException {
        handler.inlineReply = Response.ok();
        try (RawPeer peer = RawPeer.connect(server.port())) {
            peer.send(lookup(7));
            assertThat(peer.read().headerText()).contains("\"opaque\":7,");
        }
    }

    private void assertOneLine(String part) {
        await().until(() -> !log.messages().isEmpty());
        assertThat(log.messages()).hasSize(1);
        assertThat(log.messages().get(0)).contains(part);
    }

    private static void readToEnd(RawPeer peer) throws IOException {
        while (!peer.readsEnd()) {
            // an alert, of some bytes
        }
    }

    private void start(ServerTls tls) throws IOException {
        server = RpcServer.bind(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                handler,
                ServerLimits.defaults(),
                loops,
                tls);
    }

    private static ServerTls selfSigned(TlsMode mode) throws Exception {
        return ServerTls.load(TlsSettings.selfSigned(mode));
    }

    private static TlsFiles files(PemFiles pem) {
        return new TlsFiles(
                new NamedFile("the.chain", pem.certificate()),
                new NamedFile("the.key", pem.key()),
                Optional.empty(),
                Optional.empty());
    }

    private static void replace(PemFiles files, PemFiles by) throws IOException {
        Files.copy(by.certificate(), files.certificate(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(by.key(), files.key(), StandardCopyOption.REPLACE_EXISTING);
    }

    private static RawFrame lookup(int opaque) {
        return RawFrame.request(105, opaque, 0, "{\"topic\":\"T\"}", "");
    }
}
