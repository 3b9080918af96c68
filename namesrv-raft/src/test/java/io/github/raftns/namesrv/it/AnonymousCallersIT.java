package io.github.raftns.namesrv.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.node.TestNodes;
import io.github.raftns.namesrv.request.access.Role;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.ClientQuery;
import io.github.raftns.rpc.wire.EventQuery;
import io.github.raftns.rpc.wire.ExplainRequest;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.ListMembers;
import io.github.raftns.testkit.FreePorts;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks what a caller on the node's own host gets without the admin token, and what it gets with it. Node 1 has no
 * policy, and node 2 has one whose mode a test may change.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AnonymousCallersIT {
    private static final byte[] LIST_MEMBERS = AdminRequest.newBuilder()
            .setListMembers(ListMembers.getDefaultInstance())
            .build()
            .toByteArray();
    private static final String REFUSAL = "cluster commands need";
    private static final String HOW_TO_SEE = "callers' addresses are hidden; to see them, run ns on a node's host";

    /** The address of an application, which has wiped a write permission and stays connected. */
    private static final String CALLER = "127.0.0.77";

    private SecurityFiles files;
    private int controllerPort;
    private Path wrongToken;

    @AutoClose
    private Cluster cluster;

    @AutoClose
    private Socket application;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        files = new SecurityFiles(directory.resolve("security"));
        wrongToken = Files.writeString(
                directory.resolve("wrong"), AdminToken.random().secret());
        controllerPort = FreePorts.one();
        cluster = Cluster.prepare(directory, 2, Map.of("enableControllerInNamesrv", "true"));
        cluster.configure(1, "raft.controllerPort", Integer.toString(controllerPort));
        cluster.configure(2, "raft.controllerPort", Integer.toString(FreePorts.one()));
        cluster.configure(1, "raft.httpHosts", "console.example, other.example");
        files.policy(policy("off")).forEach((key, value) -> cluster.configure(2, key, value));
        cluster.startAll();
        cluster.broker("broker-a").withTopics("orders").register(1);
        application = connect(CALLER, cluster.member(2).remoting());
        RawFrame wipe = RawFrame.json("{\"code\":205,\"extFields\":{\"brokerName\":\"broker-a\"}}", new byte[0]);
        assertThat(RawPeer.wrap(application).ask(wipe).headerText()).contains("\"code\":0");
        cluster.stabilise();
    }

    private static String policy(String mode) {
        return "mode=" + mode + "\nanonymous=reader\n" + SecurityFiles.IDENTITIES.replace("members.key=operator\n", "");
    }

    private void usePolicy(String mode) throws IOException {
        files.policy(policy(mode));
        TestNodes.reloadFiles(cluster.node(2));
    }

    @AfterEach
    void endPolicy() throws IOException {
        usePolicy("off");
    }

    @Test
    void beingLocalAdmitsNobodyToClusterCommands() throws IOException {
        assertThat(ask(1, RequestCode.ADMINISTER_CLUSTER, LIST_MEMBERS, "")).contains(REFUSAL);
        assertThat(http(1, "POST /admin", LIST_MEMBERS, "Content-Type: application/x-protobuf"))
                .contains(REFUSAL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "audit", "enforce"})
    void nsFindsTheTokenOfALocalNodeWhateverThePolicy(String mode) throws IOException {
        usePolicy(mode);

        assertThat(ns(2, "member", "list")).contains("voter");
        assertThat(ns(2, "member", "list", "--credentials=" + files.credentials(Role.OPERATOR)))
                .contains("voter");
        assertThat(ns(2, "member", "list", "--token-file=" + wrongToken))
                .contains("does not accept the token", "--token-file");
    }

    @Test
    void nsFindsTheTokenAtTheHttpPortIfTheRemotingPortIsClosed() {
        CommandLine.Result result = CommandLine.nsInThisJvm(
                "member",
                "list",
                "-n",
                "127.0.0.1:" + FreePorts.one(),
                "--http",
                cluster.files().http(1).toString());

        assertThat(result.output()).contains("voter");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, true", CALLER + ", false"})
    void onlyACallerOnTheNodesHostLearnsWhereTheTokenLies(String source, boolean learns) throws IOException {
        try (Socket remoting = connect(source, cluster.member(1).remoting());
                Socket http = connect(source, cluster.files().http(1))) {
            RawFrame question = RawFrame.json("{\"code\":" + RequestCode.FIND_TOKEN + "}", new byte[0]);
            http.getOutputStream().write("GET /admin/token-file HTTP/1.1\r\nConnection: close\r\n\r\n".getBytes(UTF_8));
            String path = learns ? cluster.tokenFile(1).toString() : "";

            assertThat(RawPeer.wrap(remoting).ask(question).bodyText()).isEqualTo(path);
            assertThat(new String(http.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 200")
                    .endsWith("\r\n\r\n" + path);
        }
    }

    @Test
    void aSignatureOfTheTokenCountsOnlyForItsOwnRequestAndTime() throws IOException {
        int code = RequestCode.ADMINISTER_CLUSTER;
        long now = System.currentTimeMillis();
        ByteBuffer body = ByteBuffer.wrap(LIST_MEMBERS);

        assertThat(ask(2, code, LIST_MEMBERS, token().sign(code, body, now))).contains("voter");
        assertThat(List.of(
                        token().sign(code, ByteBuffer.allocate(0), now),
                        token().sign(RequestCode.LIST_EVENTS, body, now),
                        token().secret(),
                        ":"))
                .allSatisfy(
                        other -> assertThat(ask(2, code, LIST_MEMBERS, other)).contains(REFUSAL));
        assertThat(ask(
                        2,
                        code,
                        LIST_MEMBERS,
                        token().sign(code, body, now - Duration.ofHours(1).toMillis())))
                .contains(REFUSAL, "check both clocks");
    }

    @ParameterizedTest
    @EnumSource(names = {"DESIGNATE", "CLEAN", "ADOPT", "IMPORT"})
    void onlyTheTokenChangesAFailoverGroupAtTheNameServersPort(FailoverRequest.Kind kind) throws IOException {
        int code = kind == FailoverRequest.Kind.ADOPT || kind == FailoverRequest.Kind.IMPORT
                ? RequestCode.ADMINISTER_FAILOVER
                : RequestCode.OPERATE_FAILOVER;
        byte[] request = FailoverRequest.newBuilder()
                .setKind(kind)
                .setBroker("unknown")
                .build()
                .toByteArray();
        usePolicy("audit");

        for (int node : cluster.numbers()) {
            assertThat(ask(node, code, request, "")).contains("\"code\":16", "to change a failover group");
            assertThat(ask(node, code, request, signature(code, request))).contains("\"code\":0");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"enableElectUncleanMaster=false", "notifyBrokerRoleChanged=true"})
    void theControllersSettingsNeedTheTokenExceptAtItsOwnPort(String setting) throws IOException {
        byte[] request = ("enableTopicList=true\n" + setting).getBytes(UTF_8);

        assertThat(ask(1, RequestCode.UPDATE_CONFIG, request, "")).contains("\"code\":16", "controller's port");
        assertThat(ns(1, ("config set " + setting).split("[ =]", -1))).contains("the cluster has " + setting);
        try (Socket socket = connect("127.0.0.1", new HostPort("127.0.0.1", controllerPort))) {
            assertThat(RawPeer.wrap(socket)
                            .ask(RawFrame.json("{\"code\":1009}", request))
                            .headerText())
                    .contains("\"code\":0");
        }
    }

    @Test
    void anAnonymousCallerKeepsWhatStockGivesAndTheReadingCommands() {
        String anonymous = "--token-file=" + wrongToken;

        assertThat(ns(1, "config", "set", "enableTopicList", "true", anonymous)).contains("the cluster has");
        assertThat(ns(1, "failover", "status", anonymous)).contains("no broker in controller mode");
        assertThat(ns(1, "brokers", anonymous)).contains("broker-a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"clients", "events", "explain orders"})
    void nsShowsCallersOnlyWithTheTokenAndSaysHowToSeeThem(String command) {
        assertThat(ns(1, command.split(" ", -1))).contains(CALLER).doesNotContain(HOW_TO_SEE);
        assertThat(ns(1, (command + " --token-file=" + wrongToken).split(" ", -1)))
                .contains("hidden", HOW_TO_SEE)
                .doesNotContain(CALLER);
    }

    @Test
    void aSearchDoesNotGiveAHiddenHostAway() {
        assertThat(ns(1, "clients", "--json", "--search", CALLER, "--token-file=" + wrongToken))
                .contains("\"groups\":[]");
    }

    @Test
    void aRefusedCallerIsNamedOnlyWithTheToken() throws IOException {
        try (Socket socket = connect("127.0.0.78", cluster.member(1).remoting())) {
            RawPeer.wrap(socket).ask(RawFrame.json("{\"code\":" + RequestCode.ADMINISTER_CLUSTER + "}", LIST_MEMBERS));
        }

        assertThat(ns(1, "status")).contains("refused ");
        assertThat(ns(1, "status", "--token-file=" + wrongToken))
                .contains("only the admin token")
                .doesNotContain("refused ");
        assertThat(get(1, "/api/cluster", "localhost", "")).doesNotContain("refused ");
        assertThat(get(1, "/api/cluster", "localhost", token().secret())).contains("refused ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/clients", "/api/events", "/api/explain?topic=orders"})
    void theConsoleShowsCallersOnlyAfterALogin(String path) throws IOException {
        assertThat(get(1, path, "localhost", ""))
                .contains("200 OK", "\"hidden\"")
                .doesNotContain(CALLER);
        assertThat(get(1, path, "localhost", "wrong")).doesNotContain(CALLER);
        assertThat(get(1, path, "localhost", token().secret())).contains(CALLER);
    }

    @Test
    void theLoginAsksForThePasswordAndThenLeadsBackToTheConsole() throws IOException {
        assertThat(get(1, "/login", "localhost", "")).contains("401", "WWW-Authenticate: Basic");
        assertThat(get(1, "/login", "localhost", token().secret())).contains("303", "Location: ./");
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:29876, true",
        "'[::1]:29876', true",
        "LOCALHOST., true",
        "Console.Example:443, true",
        "other.example, true",
        "page.example:29876, false",
        "localhost.page.example, false",
        "127.0.0.1.page.example, false"
    })
    void theConsoleNeedsALoginUnderAForeignName(String host, boolean open) throws IOException {
        for (String path : List.of("/", "/api/topics", "/api/brokers", "/api/kv", "/api/node", "/api/cluster")) {
            assertThat(get(1, path, host, "")).contains(open ? "200 OK" : "add it to raft.httpHosts, or log in");
            assertThat(get(1, path, host, token().secret())).contains("200 OK");
        }
        for (String path : List.of("/livez", "/readyz", "/metrics", "/rocketmq/nsaddr")) {
            assertThat(get(1, path, host, "")).contains("200 OK");
        }
    }

    @Test
    void anEnforcedPolicyLetsTheTokenSendNothingButClusterCommands() throws IOException {
        usePolicy("enforce");
        Map<Integer, byte[]> requests = Map.of(
                RequestCode.LIST_CLIENTS, ClientQuery.getDefaultInstance().toByteArray(),
                RequestCode.LIST_EVENTS, EventQuery.getDefaultInstance().toByteArray(),
                RequestCode.EXPLAIN_TOPIC,
                        ExplainRequest.newBuilder().setTopic("orders").build().toByteArray(),
                RequestCode.UPDATE_CONFIG, "enableElectUncleanMaster=false".getBytes(UTF_8));

        for (int code : requests.keySet()) {
            byte[] body = requests.get(code);
            assertThat(ask(2, code, body, signature(code, body))).contains("\"code\":16");
        }
        assertThat(get(2, "/api/clients", "localhost", token().secret())).contains("401");
        assertThat(get(1, "/api/clients", "localhost", token().secret()))
                .as("the nodes ask each other with the cluster key")
                .contains(CALLER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "topics", "drain a", "kv list", "upgrade status --wait 1ms"})
    void nsAtTheHttpPortOrTheRaftPortNamesTheListenPort(String command) {
        assertThat(failureAt(cluster.files().http(1).toString(), command))
                .contains("this is an HTTP port; give the node's listenPort")
                .doesNotContain("TLS");
        assertThat(failureAt(cluster.member(1).raft().toString(), command))
                .contains("the listenPort of a running node, not its Raft port");
    }

    private static String failureAt(String address, String command) {
        CommandLine.Result result = CommandLine.nsInThisJvm((command + " --timeout 30s -n " + address).split(" ", -1));
        assertThat(result.code()).isOne();
        return result.output();
    }

    private AdminToken token() {
        return cluster.token(1);
    }

    private String signature(int code, byte[] body) {
        return token().sign(code, ByteBuffer.wrap(body), System.currentTimeMillis());
    }

    private String ns(int node, String... command) {
        String[] arguments = List.of(command).toArray(new String[command.length + 2]);
        arguments[command.length] = "--address=" + cluster.member(node).remoting();
        arguments[command.length + 1] = "--timeout=10s";
        return CommandLine.nsInThisJvm(arguments).output();
    }

    private String ask(int node, int code, byte[] body, String signature) throws IOException {
        String fields = signature.isEmpty() ? "" : "\"" + AdminToken.FIELD + "\":\"" + signature + "\"";
        try (Socket socket = connect("127.0.0.1", cluster.member(node).remoting())) {
            RawFrame reply = RawPeer.wrap(socket)
                    .ask(RawFrame.json("{\"code\":" + code + ",\"extFields\":{" + fields + "}}", body));
            return reply.headerText() + reply.bodyText();
        }
    }

    private String get(int node, String path, String host, String password) throws IOException {
        String login = "Authorization: Basic " + Base64.getEncoder().encodeToString(("me:" + password).getBytes(UTF_8));
        return http(node, "GET " + path, new byte[0], "Host: " + host + (password.isEmpty() ? "" : "\r\n" + login));
    }

    private String http(int node, String target, byte[] body, String headers) throws IOException {
        try (Socket socket = connect("127.0.0.1", cluster.files().http(node))) {
            String head =
                    target + " HTTP/1.1\r\nConnection: close\r\nContent-Length: " + body.length + "\r\n" + headers;
            socket.getOutputStream().write((head + "\r\n\r\n").getBytes(UTF_8));
            socket.getOutputStream().write(body);
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static Socket connect(String source, HostPort target) throws IOException {
        Socket socket = new Socket(target.host(), target.port(), InetAddress.getByName(source), 0);
        socket.setSoTimeout((int) Cluster.WAIT_LIMIT.toMillis());
        return socket;
    }
}
