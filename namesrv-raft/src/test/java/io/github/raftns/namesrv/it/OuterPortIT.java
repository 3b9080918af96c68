package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.cli.node.NodeConnector;
import io.github.raftns.namesrv.node.TestNodes;
import io.github.raftns.namesrv.request.access.Role;
import io.github.raftns.namesrv.server.watch.WatchLimits;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.wire.WatchRequest;
import io.github.raftns.testkit.CapturedLog;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks whom the outer port of a real node serves. All callers come over loopback, as they do through a local forwarder. */
@Timeout(120)
class OuterPortIT {
    private static final int CONNECTIONS_MAX = 80;
    private static final List<String> FOR_ALL = List.of(
            "LOOKUP_ROUTE",
            "CLUSTER_INFO",
            "ALL_TOPICS",
            "CLUSTER_TOPICS",
            "SYSTEM_TOPICS",
            "UNIT_TOPICS",
            "UNIT_SUBSCRIBED_TOPICS",
            "UNIT_SUBSCRIBED_NOT_UNIT_TOPICS",
            "WATCH",
            "END_WATCH");
    private static final Map<String, String> FIELDS =
            Map.of("topic", "orders", "namespace", "n", "key", "k", "value", "v");

    private static SecurityFiles files;
    private static HostPort outer;

    private final List<RawConnection> held = new ArrayList<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    /** Of all tests, because the node does not repeat a warning at once. */
    @AutoClose
    private static CapturedLog log;

    @AutoClose
    private static Cluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) throws GeneralSecurityException, IOException {
        log = new CapturedLog("io.github.raftns.rpc.server");
        files = new SecurityFiles(directory.resolve("security"));
        outer = new HostPort("127.0.0.1", FreePorts.take(1).get(0));
        cluster = Cluster.start(
                directory,
                1,
                SecurityFiles.all(List.of(
                        files.policy("mode=off\nanonymous=admin"),
                        files.remotingTls("permissive"),
                        Map.of(
                                "raft.outerPort",
                                Integer.toString(outer.port()),
                                "raft.outerConnectionsMax",
                                Integer.toString(CONNECTIONS_MAX)))));
    }

    @ParameterizedTest
    @CsvSource({
        "off, ADMIN, ''",
        "audit, ADMIN, ''",
        "enforce, , ''",
        "enforce, READER, GET_KV LIST_KV",
        "enforce, ADMIN, GET_KV LIST_KV PUT_KV DELETE_KV REGISTER_TOPIC DELETE_TOPIC WIPE_WRITE_PERMISSION ADD_WRITE_PERMISSION READ_CONFIG UPDATE_CONFIG"
    })
    void onlyAnIdentityOfAnEnforcedPolicyGetsMoreThanApplicationsNeed(String mode, Role key, String more)
            throws Exception {
        usePolicy(mode, Role.ADMIN);

        assertThat(served(key == null ? RequestSigner.NONE : RequestSigner.stock(SecurityFiles.key(key))))
                .containsExactlyInAnyOrderElementsOf(Stream.concat(FOR_ALL.stream(), Stream.of(more.split(" ")))
                        .filter(name -> !name.isEmpty())
                        .toList());
    }

    @Test
    void thePolicyAndTheCertificatesAreThoseOfTheMainPort() throws Exception {
        usePolicy("enforce", Role.NONE);
        assertThat(served(RequestSigner.NONE)).isEmpty();

        ClientTls tls = new ClientTls(files.issue("root.example", Duration.ofDays(1)));
        try (NodeConnector admin = new NodeConnector(Cluster.WAIT_LIMIT, Optional.of(tls), Optional.empty())) {
            KvKey item = new KvKey(new KvNamespace("tls"), "k");
            admin.call(outer, node -> node.putKv(item, new KvValue("v")));
            Optional<String> stored = admin.call(outer, node -> node.kv(item));
            assertThat(stored).contains("v");
        }
    }

    @Test
    void aBrokerAndNsAreToldTheRightPort() throws IOException {
        usePolicy("off", Role.ADMIN);
        String advice = "must use the main port " + cluster.member(1).remoting().port();

        assertThat(ask(request(RequestCode.REGISTER_BROKER, FIELDS))
                        .orElseThrow()
                        .remark())
                .contains("outer port", advice);
        assertThat(CommandLine.nsInThisJvm("-n", outer.toString(), "address", "list")
                        .output())
                .contains(advice);
    }

    @Test
    void theAgentsCheckShowsThatThereIsALeaderButNotWhere() throws IOException {
        usePolicy("off", Role.ADMIN);

        IncomingResponse reply = ask(request(
                        RequestCode.GET_KV,
                        Map.of("namespace", "raftns-agent", "key", "check", ExtensionFields.REQUEST, "1")))
                .orElseThrow();

        assertThat(reply.code()).isEqualTo(ResponseCode.QUERY_NOT_FOUND);
        assertThat(reply.extFields()).containsKey(ExtensionFields.AGE).doesNotContainKey(ExtensionFields.LEADER);
    }

    @Test
    void outerClientsBeyondTheirBoundCloseNoConnectionOfTheMainPort() throws IOException {
        usePolicy("off", Role.ADMIN);
        List<RawConnection> inside = new ArrayList<>();
        List<RawConnection> outside = new ArrayList<>();
        for (int i = 0; i < 2 * CONNECTIONS_MAX; i++) {
            inside.add(hold(cluster.member(1).remoting()));
            outside.add(hold(outer));
            assertThat(countOpen(List.of(inside.get(i), outside.get(i)))).isEqualTo(2);
        }
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> countOpen(outside) <= CONNECTIONS_MAX);
        assertThat(countOpen(inside)).isEqualTo(2 * CONNECTIONS_MAX);
    }

    @Test
    void theWarningAtTheBoundAndTheMetricsNameThePort() throws IOException {
        usePolicy("off", Role.ADMIN);
        double requests = cluster.counter(1, "raftns_port_requests_total{port=\"outer\"}");
        for (int i = 0; i <= CONNECTIONS_MAX; i++) {
            assertThat(countOpen(List.of(hold(outer)))).isEqualTo(1);
        }

        assertThat(log.messages())
                .contains(
                        "80 connections are open at the outer port, the most accepted, so recent ones are closed; raise raft.outerConnectionsMax, or add servers");
        assertThat(cluster.counter(1, "raftns_port_requests_total{port=\"outer\"}"))
                .isEqualTo(requests + CONNECTIONS_MAX + 1);
        assertThat(cluster.counter(1, "raftns_port_connections{port=\"outer\"}"))
                .isPositive();
        assertThat(cluster.counter(1, "raftns_port_connections_limit{port=\"outer\"}"))
                .isEqualTo(CONNECTIONS_MAX);
        assertThat(cluster.counter(1, "raftns_port_connections_limit{port=\"controller\"}"))
                .isZero();
        assertThat(cluster.counter(1, "raftns_port_connections_limit{port=\"main\"}"))
                .isEqualTo(cluster.counter(1, "raftns_connections_limit"));
    }

    @Test
    void outerClientsGetAnEighthOfThePermitsForLargeListings() throws Exception {
        usePolicy("off", Role.ADMIN);
        cluster.broker("large")
                .withTopics(IntStream.range(0, 1_001).mapToObj(i -> "t" + i).toArray(String[]::new))
                .register(1);
        OutgoingRequest listing = request(RequestCode.UNIT_TOPICS, Map.of());
        double outerSheds = cluster.counter(1, "raftns_outer_sheds_total");
        double sheds = cluster.counter(1, "raftns_sheds_total{lane=\"listing\"}");
        TestNodes.holdWorkersAndWatches(cluster.node(1), released);

        assertFirstReplyIsBusy(outer, listing, 4 + 1);
        assertFirstReplyIsBusy(cluster.member(1).remoting(), listing, 28 + 1);

        assertThat(cluster.counter(1, "raftns_outer_sheds_total")).isEqualTo(outerSheds + 1);
        assertThat(cluster.counter(1, "raftns_sheds_total{lane=\"listing\"}")).isEqualTo(sheds + 2);
    }

    @Test
    void fewWatchesOfOuterClientsMayWaitForTheWatchThread() throws IOException {
        usePolicy("off", Role.ADMIN);
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.counter(1, "raftns_watched_topics") == 0);
        double sheds = cluster.counter(1, "raftns_outer_sheds_total");
        TestNodes.holdWorkersAndWatches(cluster.node(1), released);

        assertFirstReplyIsBusy(outer, request(RequestCode.WATCH, Map.of()), 512 + 1);

        assertThat(cluster.counter(1, "raftns_outer_sheds_total")).isEqualTo(sheds + 1);
        released.complete(null);
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> watchAsManyAsAllowed(hold(outer)));
    }

    /** The admitted requests wait for a thread that is held, so the first reply is a rejection. */
    private void assertFirstReplyIsBusy(HostPort port, OutgoingRequest request, int count) throws IOException {
        RawConnection connection = hold(port);
        for (int i = 0; i < count; i++) {
            connection.add(request);
        }
        assertThat(connection.send().orElseThrow().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
    }

    @Test
    void outerClientsCannotUseUpTheWatchesOfTheMainPort() throws IOException {
        usePolicy("off", Role.ADMIN);
        double sheds = cluster.counter(1, "raftns_outer_sheds_total");
        boolean accepted = true;
        while (accepted && held.size() < CONNECTIONS_MAX) {
            accepted = watchAsManyAsAllowed(hold(outer));
        }

        assertThat(accepted).isFalse();
        assertThat(cluster.counter(1, "raftns_outer_sheds_total")).isGreaterThan(sheds);
        assertThat(watchAsManyAsAllowed(hold(cluster.member(1).remoting()))).isTrue();
    }

    private boolean watchAsManyAsAllowed(RawConnection connection) throws IOException {
        boolean accepted = true;
        for (int number = 1; number <= WatchLimits.DEFAULT.watchesOfConnection(); number++) {
            WatchRequest.Builder watch = WatchRequest.newBuilder();
            String prefix = "t".repeat(100) + held.size() + "-" + number + "-";
            IntStream.range(0, WatchLimits.DEFAULT.topicsOfWatch()).forEach(topic -> watch.addTopics(prefix + topic));
            EncodedBody body = EncodedBody.owning(watch.setWatch(number).build().toByteArray());
            accepted &= connection
                    .add(OutgoingRequest.of(RequestCode.WATCH, new TreeMap<>(), body))
                    .send()
                    .orElseThrow()
                    .isSuccess();
        }
        return accepted;
    }

    private RawConnection hold(HostPort port) throws IOException {
        RawConnection connection = connect(port);
        held.add(connection);
        return connection;
    }

    @AfterEach
    void disconnect() throws IOException {
        released.complete(null);
        for (RawConnection connection : held) {
            connection.close();
        }
    }

    private static int countOpen(List<RawConnection> connections) throws IOException {
        int open = 0;
        for (RawConnection connection : connections) {
            open += connection.add(OutgoingRequest.probe()).send().isPresent() ? 1 : 0;
        }
        return open;
    }

    /** Sends every request code, and returns the names of those that reach their handler. */
    private static List<String> served(RequestSigner signer) throws IOException, IllegalAccessException {
        List<String> served = new ArrayList<>();
        for (Field code : RequestCode.class.getFields()) {
            ask(signer.sign(request(code.getInt(null), FIELDS)))
                    .filter(reply -> reply.code() != ResponseCode.NO_PERMISSION
                            && reply.code() != ResponseCode.REQUEST_CODE_NOT_SUPPORTED)
                    .filter(reply -> !String.valueOf(reply.remark()).contains("this is the outer port"))
                    .ifPresent(reply -> served.add(code.getName()));
        }
        return served;
    }

    private static OutgoingRequest request(int code, Map<String, String> fields) {
        return OutgoingRequest.of(code, new TreeMap<>(fields));
    }

    private static Optional<IncomingResponse> ask(OutgoingRequest request) throws IOException {
        try (RawConnection connection = connect(outer)) {
            return connection.add(request).send();
        }
    }

    private static RawConnection connect(HostPort port) throws IOException {
        return new RawConnection("127.0.0.1", port, HeaderForm.JSON);
    }

    private static void usePolicy(String mode, Role anonymous) throws IOException {
        files.policy("mode=" + mode + "\nanonymous=" + anonymous + "\n" + SecurityFiles.IDENTITIES);
        TestNodes.reloadFiles(cluster.node(1));
    }
}
