package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.RecoverCluster;
import io.github.raftns.rpc.wire.RecoveryPlan;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NsRecoverIT {
    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    private final List<AdminRequest> httpRequests = new CopyOnWriteArrayList<>();

    @Test
    void thePlanEndsWithTheCommandThatCarriesItOut() {
        cluster.node(1).replies(plan());
        String addresses = cluster.node(1).address() + ";" + cluster.node(2).address();
        String http = "[::1]:" + FreePorts.one();

        Ns ns = Ns.exactly("--address", addresses, "recover", "--http", http, "--timeout", "60s");

        assertThat(ns.code()).isZero();
        assertThat(cluster.node(1).adminRequests)
                .singleElement()
                .extracting(AdminRequest::getRecover)
                .isEqualTo(RecoverCluster.getDefaultInstance());
        assertThat(ns.out()).contains("NODE", "continues from node 1", "index 40 in term 3", "- writes after index 40");
        assertThat(ns.lines())
                .last()
                .isEqualTo("ns recover --confirm h1 --lost 2 --lost 3 --address '" + addresses + "' --http '" + http
                        + "' --timeout 60s");
    }

    @Test
    void aNodeThatIsNotServingIsAskedOnItsDefaultHttpPort() throws IOException {
        int port = FreePorts.clusterBase(1);
        HttpServer http = serve(port + 20_000, plan());
        try {
            Ns ns = Ns.exactly("recover", "--json", "--address", "127.0.0.1:" + port, "--timeout", "60s");

            assertThat(ns.code()).isZero();
            assertThat(ns.out())
                    .hasLineCount(1)
                    .contains("\"silentVoters\":[\"2\",\"3\"]", "\"command\":\"ns recover --confirm h1");
            assertThat(Ns.exactly("member", "--address", "127.0.0.1:" + port, "list", "--timeout", "60s")
                            .lines())
                    .contains("cluster: orders");
        } finally {
            http.stop(0);
        }
    }

    @Test
    void aConfirmedRecoveryGoesOnOverHttpWhenTheRemotingPortCloses() throws IOException {
        FakeNode survivor = cluster.node(1);
        HttpServer http = serve(0, reply(AdminResult.DONE, "recovered"));
        survivor.admin = request -> survivor.exit();
        try {
            Ns ns = Ns.ask(
                    List.of(survivor),
                    "recover",
                    "--confirm",
                    "h1",
                    "--lost",
                    "2",
                    "--lost",
                    "3",
                    "--http",
                    "127.0.0.1:" + http.getAddress().getPort());

            assertThat(ns).isEqualTo(new Ns(0, "recovered\n", ""));
            assertThat(httpRequests)
                    .singleElement()
                    .extracting(AdminRequest::getRecover)
                    .isEqualTo(RecoverCluster.newBuilder()
                            .setConfirm("h1")
                            .addLost("2")
                            .addLost("3")
                            .build());
        } finally {
            http.stop(0);
        }
    }

    private HttpServer serve(int port, AdminReply reply) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/admin", exchange -> {
            try (exchange) {
                if (exchange.getRequestURI().getPath().equals("/admin/token-file")) {
                    exchange.sendResponseHeaders(404, -1);
                    return;
                }
                httpRequests.add(AdminRequest.parseFrom(exchange.getRequestBody()));
                boolean expected = exchange.getRequestMethod().equals("POST")
                        && "application/x-protobuf"
                                .equals(exchange.getRequestHeaders().getFirst("Content-Type"));
                exchange.sendResponseHeaders(expected ? 200 : 400, reply.getSerializedSize());
                reply.writeTo(exchange.getResponseBody());
            }
        });
        server.start();
        return server;
    }

    private AdminReply plan() {
        return reply(AdminResult.DONE, "").toBuilder()
                .setPlan(RecoveryPlan.newBuilder()
                        .setHistoryId("h1")
                        .setSourceId("1")
                        .setLastLogTerm(3)
                        .setLastLogIndex(40)
                        .addSilentVoters("2")
                        .addSilentVoters("3")
                        .addMayBeLost("writes after index 40"))
                .build();
    }

    private AdminReply reply(AdminResult result, String message) {
        return AdminReplies.reply(cluster, result, message);
    }
}
