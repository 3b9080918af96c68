package io.github.raftns.cli;

import static io.github.raftns.client.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.testing.AddressPage;
import io.github.raftns.client.testing.ScriptedNode;
import io.github.raftns.client.testing.SocketNode;
import io.github.raftns.client.testing.Waits;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.testkit.FreePorts;
import io.github.raftns.testkit.Processes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** {@code ns proxy} as a process, between a stock client and scripted nodes. */
@Timeout(3 * Waits.LIMIT_SECONDS)
class NsProxyIT {
    private static final int ENDED_BY_SIGTERM = 128 + 15;

    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    @Test
    void aBusyAddressIsSaidInOneLine() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            Ns ns = Ns.run(
                    "proxy",
                    "--listen",
                    address,
                    "--address",
                    node("1").node.address.toString());

            assertThat(ns.code()).isEqualTo(1);
            assertThat(ns.err()).startsWith("ns: cannot listen on ").contains(address, "in use");
            assertThat(ns.err().lines()).hasSize(1);
            assertThat(ns.out()).isEmpty();
        }
    }

    @Test
    void anAddressOfAnotherMachineIsSaidInOneLine() {
        Ns ns = Ns.run(
                "proxy",
                "--listen",
                "192.0.2.1:9876",
                "--address",
                node("1").node.address.toString());

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).startsWith("ns: cannot listen on ").contains("192.0.2.1:9876");
        assertThat(ns.err().lines()).hasSize(1);
    }

    /** It must not serve on one address and be missing on the other. */
    @Test
    void oneBusyAddressOfTwoIsAFailure() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String free = "127.0.0.1:" + FreePorts.one();
            String busy = "127.0.0.1:" + taken.getLocalPort();
            Ns ns = Ns.run(
                    "proxy",
                    "--listen",
                    free + "," + busy,
                    "--address",
                    node("1").node.address.toString());

            assertThat(ns.code()).isEqualTo(1);
            assertThat(ns.err()).startsWith("ns: cannot listen on ").contains(busy);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void servesOnSeveralAddressesForNodesThatAPageNames() throws Exception {
        SocketNode node = node("1");
        ScriptedNode.cluster(node.node);
        AddressPage page = new AddressPage(node.node.address.toString());
        open.add(page);
        HostPort one = new HostPort("127.0.0.1", FreePorts.one());
        HostPort other = new HostPort("127.0.0.1", FreePorts.one());
        Process proxy = start(command(one + "," + other, page.url(), Waits.LIMIT));
        assertThat(proxy.inputReader().readLine())
                .startsWith("proxy on " + one + ", " + other + " for the cluster at " + page.url());

        assertThat(ask(connect(one)).get(Waits.LIMIT_SECONDS, TimeUnit.SECONDS).isSuccess())
                .isTrue();
        assertThat(ask(connect(other))
                        .get(Waits.LIMIT_SECONDS, TimeUnit.SECONDS)
                        .isSuccess())
                .isTrue();
    }

    @Test
    void aProxyIsNotItsOwnCluster() {
        String address = "127.0.0.1:" + FreePorts.one();
        Ns ns = Ns.run("proxy", "--listen", address, "--address", address);

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).contains("where the proxy itself is to listen; name the nodes with --address");
        assertThat(ns.err().lines()).hasSize(1);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void servesUntilItIsToldToEndAndThenAnswersWhatWasAsked() throws Exception {
        List<SocketNode> nodes = List.of(node("1"), node("2"));
        ScriptedNode.cluster(nodes.get(0).node, nodes.get(1).node);
        HostPort address = new HostPort("127.0.0.1", FreePorts.one());
        Process proxy = start(
                command(address.toString(), nodes.get(0).node.address + "," + nodes.get(1).node.address, Waits.LIMIT));
        // "yet" on a machine that has no time for a new process
        assertThat(proxy.inputReader().readLine())
                .startsWith("proxy on " + address + " for the cluster at " + nodes.get(0).node.address + ", "
                        + nodes.get(1).node.address);

        RpcConnection client = connect(address);
        assertThat(ask(client).get(Waits.LIMIT_SECONDS, TimeUnit.SECONDS).isSuccess())
                .isTrue();
        nodes.forEach(node -> {
            node.node.requests.clear();
            node.node.delay = Duration.ofMillis(500);
        });
        CompletableFuture<IncomingResponse> asked = client.send(lookup("U"), Waits.LIMIT);
        await().until(() -> nodes.stream().anyMatch(node -> !node.node.requests.isEmpty()));
        proxy.destroy();

        assertThat(asked.get(Waits.LIMIT_SECONDS, TimeUnit.SECONDS).isSuccess()).isTrue();
        client.onClose().get(Waits.LIMIT_SECONDS, TimeUnit.SECONDS);
        assertThat(proxy.waitFor(Waits.LIMIT_SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(proxy.exitValue()).isEqualTo(ENDED_BY_SIGTERM);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void servesKnownRoutesThroughAnOutageAlthoughItsLogIsBlocked() throws Exception {
        SocketNode node = node("1");
        ScriptedNode.cluster(node.node);
        HostPort address = new HostPort("127.0.0.1", FreePorts.one());
        Duration timeout = Duration.ofSeconds(1); // it must run out below
        Process proxy = start(withBlockedLog(command(address.toString(), node.node.address.toString(), timeout)));
        await().until(proxy.inputReader()::ready);
        assertThat(proxy.inputReader().readLine()).startsWith("proxy on ");
        IncomingResponse first =
                await().ignoreExceptions().until(() -> ask(connect(address)).get(), IncomingResponse::isSuccess);
        node.kill();

        RpcConnection client = connect(address);
        assertThat(ask(client).get(Waits.LIMIT_SECONDS, TimeUnit.SECONDS)).isEqualTo(first);
        CompletableFuture<IncomingResponse> unknown = client.send(lookup("another"), Waits.LIMIT);
        assertThat(unknown).failsWithin(Waits.LIMIT).withThrowableThat().withCauseInstanceOf(RpcException.class);
        client.onClose().get(Waits.LIMIT_SECONDS, TimeUnit.SECONDS);

        node.restart();
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(connect(address)
                                .send(lookup("another"), Waits.LIMIT)
                                .get(Waits.LIMIT_SECONDS, TimeUnit.SECONDS)
                                .isSuccess())
                        .isTrue());
    }

    private SocketNode node(String id) {
        SocketNode node = new SocketNode(id);
        open.add(node);
        return node;
    }

    /** Makes standard error a pipe that nobody reads, and fills it before the command starts. */
    private static ProcessBuilder withBlockedLog(ProcessBuilder builder) {
        String fill = "dd if=/dev/zero of=/dev/fd/3 oflag=nonblock 3>&2 2> /dev/null; exec \"$@\"";
        builder.command().addAll(0, List.of("bash", "-c", fill, "bash"));
        // The JVM would report these on standard error before it starts.
        builder.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        return builder.redirectError(ProcessBuilder.Redirect.PIPE);
    }

    private static ProcessBuilder command(String listen, String cluster, Duration timeout) {
        ProcessBuilder builder = Processes.builder(
                        Path.of(System.getProperty("raftns.basedir"), "bin", "ns")
                                .toString(),
                        "proxy",
                        "--timeout",
                        timeout.toMillis() + "ms",
                        "--listen",
                        listen,
                        "--address",
                        cluster)
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        Path.of("target", "ns-proxy.log").toFile()));
        builder.environment()
                .putAll(Map.of(
                        "RAFTNS_NS_CLASSPATH",
                        System.getProperty("java.class.path"),
                        "JAVA_HOME",
                        System.getProperty("java.home")));
        return builder;
    }

    private Process start(ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        open.add(process::destroyForcibly);
        return process;
    }

    private RpcConnection connect(HostPort address) throws Exception {
        EventLoops loops = EventLoops.start("stock-client", 1);
        SystemTime time = new SystemTime("stock-client-timer");
        RpcClient client = new RpcClient(loops, time, ClientLimits.defaults());
        open.add(() -> {
            client.close();
            loops.close();
            time.close();
        });
        return client.connect(address, Waits.LIMIT).get(Waits.LIMIT_SECONDS, TimeUnit.SECONDS);
    }

    private static CompletableFuture<IncomingResponse> ask(RpcConnection client) {
        return client.send(lookup("T"), Waits.LIMIT);
    }

    private static OutgoingRequest lookup(String topic) {
        return OutgoingRequest.of(RequestCode.LOOKUP_ROUTE, new TreeMap<>(Map.of("topic", topic)));
    }
}
