package io.github.raftns.namesrv.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.Health;
import io.github.raftns.namesrv.request.access.AccessControl;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpEndpointIT {
    private static final HttpSecurity NO_SECURITY =
            new HttpSecurity(ServerTls.disabled(), TlsMode.DISABLED, AccessControl.off(), List::of);
    private final HttpClient client = HttpClient.newHttpClient();
    private volatile Readiness readiness = new Readiness(true, "", "LEADER", 3, "1", 42);
    private volatile Health health = Health.LIVE;
    private volatile String addresses = "a:9876;b:9876";
    private InetSocketAddress address;
    private HttpEndpoint endpoint;

    @BeforeEach
    void start() throws IOException {
        address = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.one());
        endpoint = HttpEndpoint.start(
                address,
                NodeRoutes.of(
                        () -> health,
                        () -> readiness,
                        () -> readiness,
                        () -> "raftns_ready 1\n",
                        () -> addresses,
                        (request, sender) -> CompletableFuture.completedFuture(
                                (request.remaining() + " " + sender.host()).getBytes(StandardCharsets.UTF_8))),
                HttpLimits.DEFAULT,
                NO_SECURITY);
    }

    @AfterEach
    void stop() {
        endpoint.close();
    }

    @Test
    void aLivingProcessSaysSo() throws Exception {
        HttpResponse<String> response = send("GET", "/livez");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("{\"live\":true}");
    }

    @Test
    void aStuckPartIsNamedWithSinceWhen() throws Exception {
        health = new Health(List.of(new Health.Stuck("log write", 5_012), new Health.Stuck("apply", 7_000)));
        HttpResponse<String> response = send("GET", "/livez");
        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body())
                .isEqualTo("{\"live\":false,\"stuck\":[{\"part\":\"log write\",\"millis\":5012},"
                        + "{\"part\":\"apply\",\"millis\":7000}]}");
    }

    @Test
    void readinessIsAskedEachTime() throws Exception {
        assertThat(send("GET", "/readyz").body())
                .isEqualTo(
                        "{\"ready\":true,\"why\":\"\",\"role\":\"LEADER\",\"term\":3,\"leader\":\"1\",\"appliedIndex\":42}");
        readiness = new Readiness(false, "a \"quoted\"\nreason", "FOLLOWER", 4, "", 43);
        HttpResponse<String> unready = send("GET", "/readyz");
        assertThat(unready.statusCode()).isEqualTo(503);
        assertThat(unready.body()).contains("\"ready\":false,\"why\":\"a \\\"quoted\\\"\\nreason\"");
    }

    @Test
    void metricsAreText() throws Exception {
        HttpResponse<String> response = send("GET", "/metrics");
        assertThat(response.headers().firstValue("Content-Type")).hasValue("text/plain; version=0.0.4");
        assertThat(response.body()).isEqualTo("raftns_ready 1\n");
    }

    /** Paths and queries are those that the clients of 4.9 and 5.x build. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/rocketmq/nsaddr",
                "/rocketmq/nsaddr-unit1?nofix=1",
                "/rocketmq/group",
                "/rocketmq/group-unit1?nofix=1&key=value",
                "/rocketmq/nsaddr?key=value"
            })
    void clientsGetTheAddressListWhateverGroupAndUnitTheyNameAndNoLineEnd(String path) throws Exception {
        HttpResponse<String> response = send("GET", path);
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("a:9876;b:9876");
        addresses = "b:9876";
        assertThat(send("GET", path).body()).isEqualTo("b:9876");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/readyz/x", "/health", "/rocketmq", "/rocketmq/", "/rocketmq/nsaddr/x", "/admin/x"})
    void anUnknownPathGetsTheListOfPaths(String path) throws Exception {
        HttpResponse<String> response = send("GET", path);
        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.body()).contains("GET /livez", "GET /rocketmq/*", "POST /admin");
    }

    @Test
    void aWrongMethodGetsTheAllowedOnes() throws Exception {
        HttpResponse<String> response = send("POST", "/readyz");
        assertThat(response.statusCode()).isEqualTo(405);
        assertThat(response.headers().firstValue("Allow")).hasValue("GET, HEAD");
        assertThat(send("HEAD", "/admin").headers().firstValue("Allow")).hasValue("POST");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/livez", "/readyz", "/metrics", "/rocketmq/nsaddr", "/unknown"})
    void headGetsTheStatusAndHeadersOfGet(String path) throws Exception {
        HttpResponse<String> head = send("HEAD", path);
        HttpResponse<String> get = send("GET", path);
        assertThat(head.statusCode()).isEqualTo(get.statusCode());
        assertThat(head.headers()).isEqualTo(get.headers());
    }

    @Test
    void aCommandOfAnotherMethodTypeOrSizeIsRefused() throws Exception {
        assertThat(send("GET", "/admin").statusCode()).isEqualTo(405);
        assertThat(command("text/plain", 3).statusCode()).isEqualTo(415);
        assertThat(command("application/x-protobuf", 64 << 10).body()).isEqualTo("65536 127.0.0.1");
        assertThat(command("application/x-protobuf", 1 << 20).statusCode()).isEqualTo(413);
        assertThat(command("application/x-protobuf", (64 << 10) + 1).statusCode())
                .isEqualTo(413);
    }

    private HttpResponse<String> command(String type, int bytes) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + address.getPort() + "/admin"))
                .header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[bytes]))
                .timeout(Duration.ofSeconds(10))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> send(String method, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + address.getPort() + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .timeout(Duration.ofSeconds(10))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
