package io.github.raftns.rpc.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.tls.TlsOptions;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the HTTP client against a plain socket that the test controls. */
class WebClientIT {
    private static final Duration LONG = Duration.ofSeconds(30);

    private final EventLoops loops = EventLoops.start("web-test", 1);
    private final SystemTime time = new SystemTime("web-test-timers");
    private final HostResolver resolver = new HostResolver(time, 4, this::lookUp);
    private final WebClient web = new WebClient(loops, time, resolver);
    private ServerSocket listener;
    private volatile boolean dnsFails;

    private InetAddress[] lookUp(String name) throws UnknownHostException {
        if (dnsFails || !name.equals("lists.example")) {
            throw new UnknownHostException(name);
        }
        return new InetAddress[] {InetAddress.getByName("127.0.0.2"), InetAddress.getLoopbackAddress()};
    }

    @BeforeEach
    void listen() throws IOException {
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        listener.setSoTimeout(10_000);
    }

    @AfterEach
    void close() throws IOException {
        resolver.close();
        listener.close();
        loops.close();
        time.close();
    }

    @Test
    void aPageIsFetchedFromAnyAddressOfItsHost() throws Exception {
        CompletableFuture<String> text = web.fetch(page("/rocketmq/nsaddr-u?nofix=1"), LONG);
        try (Socket server = listener.accept()) {
            assertThat(request(server))
                    .startsWith("GET /rocketmq/nsaddr-u?nofix=1 HTTP/1.1\r\n")
                    .containsIgnoringCase("\r\nhost: lists.example:" + listener.getLocalPort() + "\r\n");
            answer(server, "HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\na:1;b:2\n");
            assertThat(text.get(10, TimeUnit.SECONDS)).isEqualTo("a:1;b:2\n");
            assertThat(server.getInputStream().read())
                    .as("end of the connection")
                    .isEqualTo(-1);
        }
    }

    @Test
    void everythingButAWholeTextIsAFailure() throws Exception {
        assertFails("HTTP/1.1 503 no\r\nContent-Length: 0\r\n\r\n");
        assertFails("HTTP/1.1 302 there\r\nLocation: /\r\nContent-Length: 0\r\n\r\n");
        assertFails("HTTP/1.1 200 OK\r\nContent-Length: 65537\r\n\r\n");
        assertFails("HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\na:1");
        assertFails("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\na:1\r\nno size\r\n");
        assertFails("");
    }

    @Test
    void aServerThatSaysNothingIsGivenUpInTime() {
        assertThatThrownBy(() -> web.fetch(page("/"), Duration.ofMillis(100)).get(10, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(RpcException.class)
                .hasMessageContaining("100 ms");
    }

    @Test
    void cancellingARequestClosesItsConnection() throws Exception {
        CompletableFuture<String> text = web.fetch(page("/"), LONG);
        try (Socket server = listener.accept()) {
            request(server);
            text.cancel(false);
            assertThat(server.getInputStream().read())
                    .as("end of the connection")
                    .isEqualTo(-1);
        }
    }

    @Test
    void hostsThatAreUnknownOrDoNotListenAreFailures() throws Exception {
        assertThatThrownBy(
                        () -> web.fetch(URI.create("http://no.example/"), LONG).get(10, TimeUnit.SECONDS))
                .hasRootCauseInstanceOf(UnknownHostException.class);
        URI gone = page("/");
        listener.close();
        assertThatThrownBy(() -> web.fetch(gone, LONG).get(10, TimeUnit.SECONDS))
                .hasCauseInstanceOf(IOException.class);
    }

    @Test
    void whileDnsFailsTheLastKnownAddressesAreUsed() throws Exception {
        resolver.resolve("lists.example", LONG).join();
        dnsFails = true;

        CompletableFuture<String> text = web.fetch(page("/"), LONG);

        answerNext("HTTP/1.0 200 OK\r\n\r\na:1");
        assertThat(text).succeedsWithin(LONG).isEqualTo("a:1");
    }

    @Test
    void aRequestWithoutAReplyMayHaveBeenExecuted() throws Exception {
        CompletableFuture<WebClient.Reply> reply = post(Optional.empty());

        answerNext("");

        assertThat(failure(reply).mayHaveBeenExecuted()).isTrue();
    }

    @Test
    void aRequestIsNotSentAfterAFailedHandshake() throws Exception {
        CompletableFuture<WebClient.Reply> reply = post(Optional.of(new ClientTls(TlsOptions.unverified())));

        try (Socket server = listener.accept()) {
            answer(server, "HTTP/1.1 400 Bad Request\r\n\r\n");

            assertThat(failure(reply)).hasMessageEndingWith("the peer does not speak TLS");
            assertThat(failure(reply).mayHaveBeenExecuted()).isFalse();
        }
    }

    private CompletableFuture<WebClient.Reply> post(Optional<ClientTls> tls) {
        HostPort server = new HostPort("127.0.0.1", listener.getLocalPort());
        return web.send(new WebClient.WebRequest(server, tls, "POST", "/", Map.of(), EncodedBody.EMPTY, 100), LONG);
    }

    private static RpcException failure(CompletableFuture<?> reply) {
        return (RpcException) reply.handle((done, fault) -> fault).join();
    }

    private void answerNext(String answer) throws IOException {
        try (Socket server = listener.accept()) {
            request(server);
            answer(server, answer);
        }
    }

    private void assertFails(String answer) throws Exception {
        CompletableFuture<String> text = web.fetch(page("/"), LONG);
        answerNext(answer);
        assertThatThrownBy(() -> text.get(10, TimeUnit.SECONDS)).isInstanceOf(ExecutionException.class);
    }

    private URI page(String path) {
        return URI.create("http://lists.example:" + listener.getLocalPort() + path);
    }

    private static void answer(Socket server, String text) throws IOException {
        server.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        server.getOutputStream().flush();
    }

    private static String request(Socket server) throws IOException {
        StringBuilder read = new StringBuilder();
        while (read.indexOf("\r\n\r\n") < 0) {
            int next = server.getInputStream().read();
            assertThat(next).as("a byte after: " + read).isNotNegative();
            read.append((char) next);
        }
        return read.toString();
    }
}
