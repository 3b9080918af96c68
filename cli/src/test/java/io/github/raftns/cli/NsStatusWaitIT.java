package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(120)
class NsStatusWaitIT {
    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @Test
    void theStatusIsPrintedOnceEveryMemberIsHealthyAndHasCaughtUp() {
        FakeNode restarted = cluster.node(3);
        restarted.firstStatuses.addAll(List.of(
                restarted.status.toBuilder().addTroubles("the disk is full").build(),
                restarted.status.toBuilder().clearLeaderId().build(),
                restarted.status.toBuilder().setAppliedIndex(9).build(),
                restarted.status));

        Ns ns = Ns.ask(List.of(cluster.node(1)), "status", "--wait");

        assertThat(ns.err()).isEmpty();
        assertThat(ns.code()).isZero();
        assertThat(ns.lines()).hasSize(5);
        assertThat(restarted.firstStatuses).isEmpty();
    }

    @Test
    void aGroupWithoutAMasterFailsTheWaitUnlessOnlyNodesCount() {
        FakeNode leader = cluster.node(1);
        leader.status = leader.status.toBuilder()
                .addGroupProblems("broker-a has no master")
                .build();

        Ns ns = Ns.ask(cluster.all(), "status", "--wait", "1ms");

        assertThat(ns.code()).isOne();
        assertThat(ns.err().lines()).endsWith("ns: the cluster is not healthy after 1 ms: broker-a has no master");
        assertThat(Ns.ask(cluster.all(), "status", "--wait", "--nodes-only").code())
                .isZero();
    }

    @Test
    void aConditionThatIsCheckedOnceNamesNoTime() {
        cluster.node(3).close();

        assertThat(Ns.ask(cluster.all(), "status", "--until", "healthy").err().lines())
                .endsWith("ns: the cluster is not healthy: 1 of 3 nodes cannot be reached");
    }

    @Test
    void aCallerThatEveryNodeRefusesDoesNotWait() {
        cluster.all().forEach(node -> node.refusing = true);

        Ns ns = Ns.ask(cluster.all(), "status", "--wait", "3600s");

        assertThat(ns.code()).isOne();
        assertThat(ns.err()).contains("--credentials", "waiting does not help");
    }

    @Test
    void aNodeThatIsNotReadyInTimeGivesItsReason() throws IOException {
        Ns ns = awaitNodeTwo("ready", "0", 1);

        assertThat(ns.code()).isOne();
        assertThat(ns.err()).endsWith(" is not ready: loading the state\n");
    }

    @Test
    void aNodeCanBeReadyWithoutALeader() throws IOException {
        cluster.node(1).close();

        assertThat(awaitNodeTwo("ready", "60s", 1).code()).isZero();
        assertThat(awaitNodeTwo("leader", "0", 0).code()).isOne();
    }

    @Test
    void waitingForALeaderToleratesOtherMembersThatAreDownButNoConfigurationError() throws IOException {
        cluster.node(3).close();
        assertThat(awaitNodeTwo("leader", "60s", 0).code()).isZero();

        FakeNode node = cluster.node(2);
        node.status = node.status.toBuilder()
                .addTroubles("configuration error: a key is mistyped")
                .build();
        assertThat(awaitNodeTwo("leader", "60s", 0).code()).isEqualTo(3);
    }

    @Test
    void theWaitKeepsTheLastAddressesWhenTheirPageFails() throws IOException {
        FakeNode late = cluster.node(3);
        late.firstStatuses.add(late.status.toBuilder().setAppliedIndex(9).build());
        HttpServer page = serve(
                "/nodes",
                exchange -> reply(
                        exchange,
                        late.firstStatuses.isEmpty() ? 503 : 200,
                        cluster.node(1).address()));
        try {
            String url = "http://127.0.0.1:" + page.getAddress().getPort() + "/nodes";

            Ns ns = Ns.run("status", "--wait", "--timeout", "3s", "--address", url);

            assertThat(ns.err()).isEmpty();
            assertThat(ns.code()).isZero();
        } finally {
            page.stop(0);
        }
    }

    @Test
    void anUnknownConditionIsWrongUsage() {
        Ns ns = Ns.run("status", "--until", "up");

        assertThat(ns.code()).isEqualTo(2);
        assertThat(ns.err()).contains("'up' is not healthy, ready or leader").hasLineCount(1);
    }

    private Ns awaitNodeTwo(String condition, String time, int unreadyReplies) throws IOException {
        AtomicInteger replies = new AtomicInteger();
        HttpServer http = serve(
                "/readyz",
                exchange -> reply(
                        exchange,
                        replies.incrementAndGet() > unreadyReplies ? 200 : 503,
                        "{\"why\":\"loading the state\"}"));
        try {
            String address = "127.0.0.1:" + http.getAddress().getPort();
            return Ns.ask(List.of(cluster.node(2)), "status", "--wait", time, "--until", condition, "--http", address);
        } finally {
            http.stop(0);
        }
    }

    private static HttpServer serve(String path, HttpHandler handler) throws IOException {
        HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext(path, handler);
        http.start();
        return http;
    }

    private static void reply(HttpExchange exchange, int status, String body) throws IOException {
        exchange.sendResponseHeaders(status, 0);
        exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }
}
