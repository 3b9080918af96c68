package io.github.raftns.namesrv.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.request.access.AccessControl;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks over raw sockets what slow, broken and numerous clients can do to the HTTP port. */
@Timeout(60)
class HttpLimitsIT {
    private static final HttpSecurity NO_SECURITY =
            new HttpSecurity(ServerTls.disabled(), TlsMode.DISABLED, AccessControl.off(), List::of);
    private static final HttpLimits SMALL = new HttpLimits(8, 1, 48 << 20, Duration.ofMinutes(5));
    /** More than the kernel buffers for one connection. */
    private static final int LARGE_BYTES = 32 << 20;

    private final Semaphore slowEntered = new Semaphore(0);
    private final CompletableFuture<Response> slowAnswer = new CompletableFuture<>();
    private final List<Socket> sockets = new ArrayList<>();
    private final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.one());
    private HttpEndpoint endpoint;

    private void start(HttpLimits limits) throws IOException {
        List<Route> routes = List.of(
                Route.probe("/livez", request -> Response.ok("text/plain", "live")),
                Route.probe("/large", request -> Response.ok("text/plain", new byte[LARGE_BYTES])),
                Route.get("/slow", "slow", request -> {
                    slowEntered.release();
                    return CompletableFuture.completedFuture(slowAnswer.join());
                }),
                Route.get("/broken", "other", request -> {
                    throw new IllegalStateException("planted by the test");
                }),
                Route.post(
                        "/count",
                        "other",
                        request -> CompletableFuture.completedFuture(
                                Response.ok("text/plain", request.body().remaining() + " bytes"))));
        endpoint = HttpEndpoint.start(address, routes, limits, NO_SECURITY);
    }

    @AfterEach
    void stop() throws IOException {
        slowAnswer.complete(Response.ok("text/plain", "ended"));
        for (Socket socket : sockets) {
            socket.close();
        }
        endpoint.close();
    }

    @Test
    void halfSentRequestsBeyondTheLimitLoseTheirConnectionsAndAProbeIsAnswered() throws IOException {
        start(SMALL);
        Socket oldest = send("");
        for (int i = 0; i < 5 * SMALL.connections(); i++) {
            send(i % 2 == 0 ? "GET /livez HTTP/1.1\r\nHo" : "POST /count HTTP/1.1\r\nContent-Length: 9\r\n\r\nhalf");
        }

        assertThat(get("/livez")).startsWith("HTTP/1.1 200").endsWith("live");
        assertThat(rest(oldest)).isEmpty();
    }

    @Test
    void aBlockedHandlerDelaysOnlyItsOwnWorkerAndKeepsItsConnection() throws Exception {
        start(SMALL);
        Socket waiting = send("GET /slow HTTP/1.0\r\n\r\n");
        slowEntered.acquire();
        for (int i = 0; i < 2 * SMALL.connections(); i++) {
            send("");
        }

        assertThat(get("/livez")).endsWith("live");
        assertThat(rest(send("POST /count HTTP/1.0\r\n\r\n"))).endsWith("0 bytes");
        assertThat(get("/slow")).startsWith("HTTP/1.1 503").contains("too many slow requests");

        slowAnswer.complete(Response.ok("text/plain", "at last"));
        assertThat(rest(waiting)).endsWith("at last");
        assertThat(get("/slow")).endsWith("at last");
    }

    @Test
    void unreadResponsesDelayNoProbeAndTheOldestIsDropped() throws IOException {
        start(SMALL);
        Socket oldest = send("GET /large HTTP/1.0\r\n\r\n");
        assertThat(oldest.getInputStream().read()).isEqualTo('H');
        Socket newest = send("GET /large HTTP/1.0\r\n\r\n");
        assertThat(newest.getInputStream().read()).isEqualTo('H');

        assertThat(get("/livez")).endsWith("live");
        assertThat(rest(oldest).length()).isLessThan(LARGE_BYTES);
        assertThat(rest(newest).length()).isGreaterThan(LARGE_BYTES);
    }

    @Test
    void aSilentClientIsDisconnected() throws IOException {
        start(new HttpLimits(8, 1, 1 << 20, Duration.ofMillis(50)));
        assertThat(rest(send(""))).isEmpty();
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrderAlsoAfterTheClientHasFinishedSending() throws Exception {
        start(SMALL);
        Socket socket = send("GET /slow HTTP/1.1\r\n\r\nHEAD /livez HTTP/1.1\r\n\r\n"
                + "GET http://node/livez HTTP/1.1\r\n\r\n".repeat(200));
        socket.shutdownOutput();
        slowEntered.acquire();
        slowAnswer.complete(Response.ok("text/plain", "first"));

        String[] responses = rest(socket).split("HTTP/1.1 200 OK", -1);
        assertThat(responses).hasSize(203);
        assertThat(responses[1]).endsWith("first");
        assertThat(responses[2]).contains("Content-Length: 4").endsWith("\r\n\r\n");
        assertThat(responses[202]).endsWith("live");
    }

    @Test
    void aChunkedBodyIsAskedForAndRead() throws IOException {
        start(SMALL);
        Socket socket = send("""
                POST /count HTTP/1.1\r
                Expect: 100-continue\r
                Transfer-Encoding: chunked\r
                Connection: close\r
                \r
                """);
        assertThat(socket.getInputStream().readNBytes(12))
                .asString(StandardCharsets.US_ASCII)
                .isEqualTo("HTTP/1.1 100");
        socket.getOutputStream().write("2\r\nab\r\n1\r\nc\r\n0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        assertThat(rest(socket)).endsWith("3 bytes");
    }

    @Test
    void malformedAndOversizedRequestsAreToldWhatIsWrong() throws IOException {
        start(SMALL);
        assertThat(rest(send("hello\r\n\r\n"))).startsWith("HTTP/1.1 400").contains("not a valid HTTP/1.1 request");
        assertThat(get("/100%")).startsWith("HTTP/1.1 400").contains("%25");
        assertThat(get("/" + "x".repeat(HttpLimits.REQUEST_LINE_BYTES))).startsWith("HTTP/1.1 414");
        assertThat(rest(send("GET /livez HTTP/1.1\r\nCookie: " + "x".repeat(HttpLimits.HEADER_BYTES) + "\r\n\r\n")))
                .startsWith("HTTP/1.1 431");
    }

    /** A field of three bytes takes over a hundred in the heap. */
    @Test
    void theNumberOfFieldsIsLimitedForEachRequest() throws IOException {
        start(SMALL);
        String fields = "a:b\r\n".repeat(128);
        String allowed = "GET /livez HTTP/1.1\r\n" + fields + "\r\n";
        String chunked = "POST /count HTTP/1.1\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n";

        assertThat(rest(send(allowed + allowed + "GET /livez HTTP/1.1\r\nConnection: close\r\n" + fields + "\r\n")))
                .containsSubsequence("HTTP/1.1 200", "HTTP/1.1 200", "HTTP/1.1 431", "128 fields");
        assertThat(rest(send(chunked + fields + "\r\n"))).startsWith("HTTP/1.1 431");
    }

    @Test
    void aHandlerThatThrowsGets500AndItsWorkerGoesOn() throws IOException {
        start(SMALL);
        for (int i = 0; i <= SMALL.inFlight(); i++) {
            assertThat(get("/broken")).startsWith("HTTP/1.1 500").doesNotContain("planted");
        }
    }

    @Test
    void aPortThatIsTakenIsReported() throws IOException {
        start(SMALL);
        assertThatThrownBy(() -> HttpEndpoint.start(address, List.of(), SMALL, NO_SECURITY))
                .isInstanceOf(IOException.class);
    }

    private String get(String path) throws IOException {
        try (Socket socket = send("GET " + path + " HTTP/1.1\r\nConnection: close\r\n\r\n")) {
            return rest(socket);
        }
    }

    private Socket send(String text) throws IOException {
        Socket socket = new Socket(address.getAddress(), address.getPort());
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    /** Reads until the server ends the connection. */
    private static String rest(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }
}
