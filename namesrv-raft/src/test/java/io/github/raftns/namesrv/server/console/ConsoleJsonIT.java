package io.github.raftns.namesrv.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.github.raftns.namesrv.request.access.AccessControl;
import io.github.raftns.namesrv.server.http.HttpEndpoint;
import io.github.raftns.namesrv.server.http.HttpLimits;
import io.github.raftns.namesrv.server.http.HttpSecurity;
import io.github.raftns.namesrv.server.http.Readiness;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.command.CommandEntry;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.inspect.LostBrokers;
import io.github.raftns.namesrv.state.inspect.TopicRemovals;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.ConnectionCache;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.message.ChangePermissionRequest;
import io.github.raftns.rpc.message.PutKvRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.ClientList;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.NodeStatus;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.TopicExplanation;
import io.github.raftns.testkit.FreePorts;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares the answers of the console's routes with recorded ones, byte for byte, on a state in which every optional
 * field is present in one row and absent in another. The clock stands still, and the leader's replies are fixed.
 */
@Timeout(60)
class ConsoleJsonIT {
    private static final Brokers FIRST = Brokers.broker("broker-2").with("Orders", "BackOrders", "TBW102");

    private static final String BROKERS = """
            index: 9
            brokers { cluster: "c1" name: "broker-2" address: "broker-2-0:10911" topics: 3 }
            brokers { cluster: "c1" name: "broker-10" address: "h:10" fenced: true fenced_since_millis: 5 }
            brokers { cluster: "c2" name: "pair" address: "h:1" notes: "it is silent" }
            masks { broker_name: "broker-10" since_millis: 6 drained: true }
            masks { broker_name: "absent" since_millis: 7 }
            groups {
              name: "pair" cluster: "c2" master_id: 1 master_address: "h:1"
              replicas { id: 1 address: "h:1" in_sync: true alive: true }
              replicas { id: 2 address: "h:2" in_sync: true alive: true lag_bytes: 500 }
            }
            groups { name: "dead" cluster: "c2" lacks_master: true replicas { id: 1 address: "h:3" in_sync: true } }
            """;

    private final TestNode node = new TestNode();

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    @AutoClose
    private final SystemTime time = new SystemTime("console-test-timer");

    @AutoClose
    private final EventLoops loops = EventLoops.start("console-test", 1);

    private final RpcClient rpc = new RpcClient(loops, time, ClientLimits.defaults());
    private final int port = FreePorts.one();
    private volatile Optional<Console.Serving> serving = Optional.empty();

    @AutoClose
    private ServerSocket leader;

    @AutoClose
    private HttpEndpoint endpoint;

    @BeforeEach
    void start() throws IOException {
        leader = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        AdminReply members =
                TextFormat.parse("cluster { leader_id: 'n1' members { node_id: 'n1' } }", AdminReply.class);
        Console.Node parts = new Console.Node(
                Nodes.N1,
                "1.0",
                () -> new Readiness(serving.isPresent(), serving.isPresent() ? "" : "it waits", "LEADER", 3, "n1", 9),
                () -> CompletableFuture.completedStage(members),
                () -> serving,
                node.time,
                node.time);
        endpoint = HttpEndpoint.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                Console.routes(parts),
                HttpLimits.DEFAULT,
                new HttpSecurity(ServerTls.disabled(), TlsMode.DISABLED, AccessControl.off(), List::of));
    }

    @AfterEach
    void stop() {
        rpc.close();
    }

    @Test
    void aNodeThatWaitsAnswersAsRecorded() throws Exception {
        assertRecorded("waiting.txt");
    }

    @Test
    void aServingNodeAnswersAsRecorded() throws Exception {
        fillTheState();
        Map<Integer, Message> replies = Map.of(
                RequestCode.BROKER_TABLE,
                TextFormat.parse(BROKERS, RegisteredBrokers.class),
                RequestCode.NODE_STATUS,
                TextFormat.parse("node_id: 'n1' ready: true warnings: 'a warning'", NodeStatus.class),
                RequestCode.LIST_CLIENTS,
                TextFormat.parse(
                        "groups { host: 'h' } brokers { broker: 'broker-2' applications: 2 avoiding: 1 }",
                        ClientList.class),
                RequestCode.EXPLAIN_TOPIC,
                TextFormat.parse("topic: 'Orders' route { broker: 'broker-2' }", TopicExplanation.class),
                RequestCode.LIST_EVENTS,
                TextFormat.parse("events { sequence: 1 kind: 'kv-put' }", EventPage.class));
        Thread.startVirtualThread(() -> answerAsLeader(replies));
        Member self = new Member(Nodes.N1.id(), new HostPort("127.0.0.1", leader.getLocalPort()), Nodes.N1.raft());
        serving = Optional.of(new Console.Serving(
                node.log.views()::view,
                new LostBrokers(node.log::events, node.time::millis),
                new TopicRemovals(node.log::events, node.time::millis),
                () -> 13,
                () -> Map.of(FIRST.identity(), "5.3.3"),
                new MemberRequests(new ConnectionCache(rpc, time), self, () -> Optional.of(self), () -> List.of(self)),
                () -> 11,
                () -> 12));

        assertRecorded("serving.txt");
    }

    private void fillTheState() {
        node.time.advance(Duration.ofSeconds(1));
        Brokers lost = Brokers.broker("lost").with("Audit");
        List.of(
                        FIRST,
                        lost,
                        Brokers.broker("broker-10").with("Closed"),
                        Brokers.broker("empty").with("TBW102"),
                        Brokers.broker("slave", 1).in("c2").with("Orders"))
                .forEach(node::register);
        BrokerKey key = lost.identity().key();
        node.log.append(new CommandEntry(
                new ExpireBroker(key, node.log.views().view().replica(key).epoch(), node.log.term(), null),
                new Origin(node.time.millis(), "node n1", "it is silent")));
        node.ask(new ChangePermissionRequest(new BrokerName("broker-10"), false));
        node.ask(new PutKvRequest(new KvKey(new KvNamespace("plain"), "empty"), new KvValue("")));
        node.ask(new PutKvRequest(
                new KvKey(new KvNamespace("odd"), "a/b"), new KvValue("\"\\\n\u0001</\u4e2d\ud83d\ude80")));
    }

    private void answerAsLeader(Map<Integer, Message> replies) {
        try (RawPeer console = new RawPeer(leader.accept(), Duration.ZERO)) {
            while (true) {
                RawFrame request = console.read();
                console.send(RawFrame.json(
                        request.reply(0).headerText(),
                        replies.get(request.code()).toByteArray()));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    /** The file has a line with each path, and then the status, the type and the body of its answer. */
    private void assertRecorded(String name) throws Exception {
        String recorded = Files.readString(
                Path.of(getClass().getResource("/console-answers/" + name).toURI()));
        List<String> paths =
                recorded.lines().filter(line -> line.startsWith("/")).toList();

        // On a busy machine, the console may stop waiting for the leader's list of clients.
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(answers(paths)).isEqualTo(recorded));
    }

    private String answers(List<String> paths) throws IOException, InterruptedException {
        StringBuilder answers = new StringBuilder();
        for (String path : paths) {
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            String type = answer.headers().firstValue("Content-Type").orElseThrow();
            answers.append("%s\n%d %s\n%s\n".formatted(path, answer.statusCode(), type, answer.body()));
        }
        return answers.toString();
    }
}
