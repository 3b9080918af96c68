package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.cli.node.NodeConnector;
import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.proxy.NameServerProxy;
import io.github.raftns.namesrv.request.access.Role;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.ClientSecurity;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.tls.TlsFault;
import io.github.raftns.rpc.tls.TlsOptions;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.ListMembers;
import io.github.raftns.testkit.CapturedLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses our own tools, the proxy and the HTTP port on a cluster that enforces TLS and allows anonymous callers nothing. */
@Timeout(300)
class SecuredClusterIT {
    private static final String POLICY = "mode=enforce\nanonymous=none\n" + SecurityFiles.IDENTITIES
            + "key.east.role=broker\nkey.east.secret=secret-of-east\nkey.east.clusters=east\n"
            + "key.strict.role=operator\nkey.strict.secret=secret-of-strict\nkey.strict.requireTls=true\n";
    private static final Credentials STRICT = new Credentials("strict", "secret-of-strict");

    private static SecurityFiles files;
    private static TlsOptions adminCertificate;
    private static Cluster cluster;
    private static CapturedLog log;
    private static EventLoops loops;
    private static SystemTime time;

    @BeforeAll
    static void start(@TempDir Path directory) throws GeneralSecurityException, IOException {
        log = new CapturedLog("io.github.raftns");
        loops = EventLoops.start("secured-test", 1);
        time = new SystemTime("secured-test-timer");
        files = new SecurityFiles(directory.resolve("security"));
        adminCertificate = files.issue("root.example", Duration.ofDays(1));
        cluster = Cluster.prepare(
                directory,
                2,
                SecurityFiles.all(List.of(
                        files.policy(POLICY),
                        files.remotingTls("enforcing"),
                        files.raftTls(),
                        Map.of("raft.httpTls", "enforcing", "raft.electionTimeout", "3s"))));
        cluster.numbers().forEach(cluster::start);
        cluster.numbers().forEach(cluster::awaitServing);
    }

    @AfterAll
    static void stopAndFindNoSecretInTheLog() {
        cluster.close();
        loops.close();
        time.close();
        log.close();
        assertThat(log.messages()).isNotEmpty().noneMatch(line -> line.contains("secret-of-"));
    }

    @Test
    void everyChangeNamesItsCallerInTheEventsAndInTheLog() throws Exception {
        assertThat(ns(Role.OPERATOR, "kv", "put", "audit", "by-key", "v").code())
                .isZero();
        try (NameServerClient admin = client(options().withTls(adminCertificate))) {
            admin.putKv("audit", "by-certificate", "v");
        }
        assertThat(send(follower(), true, SecurityFiles.key(Role.BROKER), registration("any", "audited"))
                        .code())
                .isZero();

        assertThat(ns(Role.OPERATOR, "events").output().lines())
                .anyMatch(line -> line.contains("by-key") && line.contains("key operator at 127.0.0.1:"))
                .anyMatch(line ->
                        line.contains("by-certificate") && line.contains("certificate root.example at 127.0.0.1:"))
                .anyMatch(line -> line.contains("audited") && line.contains("key broker at 127.0.0.1:"));
        assertThat(log.messages())
                .anyMatch(line -> line.startsWith("event=change") && line.contains("by=\"key operator at "));
    }

    @Test
    void aRefusalNamesTheRoleAndChangesNothing() throws IOException {
        CommandLine.Result refused = ns(Role.READER, "kv", "put", "refused", "k", "v");

        assertThat(refused.code()).isOne();
        assertThat(refused.output())
                .contains("the role operator is needed, and key reader has the role reader", "--credentials");
        try (NameServerClient reader = client(options().withCredentials(SecurityFiles.key(Role.READER)))) {
            assertThat(reader.with(Freshness.linearizable()).kv("refused", "k").value())
                    .isEmpty();
        }
    }

    @Test
    void aRefusedDrainIsNotReportedAsUnansweredOrUncertain() throws IOException {
        CommandLine.Result refused = ns(Role.READER, "drain", "broker-a");

        assertThat(refused.code()).isOne();
        assertThat(refused.output())
                .containsOnlyOnce("the role operator is needed")
                .contains("denies access", "--credentials")
                .doesNotContain("no node answers", "may still take effect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"route T", "route T --all", "brokers", "events", "verify", "drain broker-a", "explain T"})
    void aWrongSecretIsReportedAsARefusal(String command) throws IOException {
        CommandLine.Result refused = nsWithWrongSecret(command.split(" "));

        assertThat(refused.code()).isOne();
        assertThat(refused.output())
                .containsOnlyOnce("does not prove the secret of key operator")
                .contains("denies access", "--credentials")
                .doesNotContain("no node answers", "may still take effect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv put a b c", "drain broker-a"})
    void aRefusalIsOneShortLineWithoutRequestCodes(String command) throws IOException {
        assertThat(ns(Role.READER, command.split(" ", -1)).output())
                .hasLineCount(1)
                .hasSizeLessThan(160)
                .contains("key reader has the role reader", "--credentials")
                .doesNotContainPattern("\\(\\d+\\)");
    }

    @Test
    void aReaderIsNotToldThatTheStateIsVerified() throws IOException {
        CommandLine.Result refused = ns(Role.READER, "verify");

        assertThat(refused.code()).isOne();
        assertThat(refused.output()).contains("the role operator is needed").doesNotContain("equal");
    }

    @Test
    void theStatusTellsARefusingNodeFromAnUnreachableOne() throws IOException {
        CommandLine.Result refused = nsWithWrongSecret("status");

        assertThat(refused.code()).isOne();
        assertThat(refused.output())
                .contains("REFUSED", "2 of 2 nodes refuse this caller")
                .doesNotContain("UNREACHABLE", "cannot be reached");
        assertThat(nsWithWrongSecret("status", "--json").output()).contains("\"refused\":true");
    }

    @Test
    void aClientWithAWrongSecretIsToldSo() {
        try (NameServerClient client = client(options().withCredentials(new Credentials("reader", "a wrong one")))) {
            assertThatThrownBy(() -> client.lookup("orders"))
                    .isInstanceOf(NameServerException.class)
                    .hasMessageContaining("does not prove the secret of key reader");
        }
    }

    @Test
    void theClientRefusesAServerOfAnotherAuthorityOrName() throws Exception {
        String foreign = new SecurityFiles(files.file("foreign")).file("ca.pem").toString();

        assertThat(nsWith("status", "--tls-ca", foreign).output())
                .contains("TLS failed: its certificate is not from a trusted authority")
                .doesNotContain("no node leads");
        assertThat(ns(Role.READER, "status", "--tls-server-name", "other.example")
                        .output())
                .contains("TLS failed", "other.example");
        assertThat(nsWith("status", "--tls-no-verify", "--credentials", files.credentials(Role.READER))
                        .output())
                .contains("LEADER", "enforce", "enforcing");
    }

    @Test
    void aBrokerOutsideItsScopeIsRefusedAndOnlyAnOperatorSeesThat() throws Exception {
        try (RpcClient client = rpc(true, new Credentials("east", "secret-of-east"))) {
            RpcConnection connection =
                    client.connect(follower(), Cluster.WAIT_LIMIT).join();
            assertThat(connection
                            .send(registration("east", "scoped"), Cluster.WAIT_LIMIT)
                            .join()
                            .code())
                    .isZero();

            IncomingResponse refused = connection
                    .send(registration("west", "other"), Cluster.WAIT_LIMIT)
                    .join();

            assertThat(refused.code()).isEqualTo(ResponseCode.NO_PERMISSION);
            assertThat(refused.remark()).contains("key east is limited to the clusters east");
        }
        assertThat(ns(Role.OPERATOR, "status").output()).contains(": refused ");
        assertThat(ns(Role.READER, "status").output())
                .contains("or an operator's key")
                .doesNotContain("key east");
    }

    @Test
    void aProxyLendsNeitherItsKeyNorItsCertificateNorItsTls() throws Exception {
        try (NameServerClient admin =
                        client(options().withTls(adminCertificate).withCredentials(SecurityFiles.key(Role.ADMIN)));
                NameServerProxy proxy =
                        admin.serveStockClients(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))) {
            HostPort address = new HostPort("127.0.0.1", proxy.port());
            OutgoingRequest lookup = request(RequestCode.LOOKUP_ROUTE, Map.of("topic", "orders"));

            assertThat(send(address, false, null, put("lent")).remark())
                    .contains("an anonymous caller has the role none");
            assertThat(send(address, false, STRICT, put("lent")).remark()).contains("may be used only over TLS");
            assertThat(send(follower(), true, STRICT, put("direct")).code()).isZero();
            assertThatThrownBy(() -> send(address, false, null, lookup))
                    .hasMessageContaining("ended before the answer");
            assertThat(send(address, false, SecurityFiles.key(Role.READER), lookup)
                            .code())
                    .isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
            assertThat(admin.kv("relayed", "lent").value()).isEmpty();
        }
    }

    @Test
    void aProxyThatMayOnlyReadStillRelaysAnOperatorsWrite() throws Exception {
        try (NameServerClient reader = client(options().withCredentials(SecurityFiles.key(Role.READER)));
                NameServerProxy proxy =
                        reader.serveStockClients(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))) {
            assertThat(send(
                                    new HostPort("127.0.0.1", proxy.port()),
                                    false,
                                    SecurityFiles.key(Role.OPERATOR),
                                    put("own"))
                            .code())
                    .isZero();
            assertThat(reader.kv("relayed", "own").value()).contains("v");
        }
    }

    @Test
    void neitherTheConfigurationNorABackupHoldsASecret() throws Exception {
        Path backup = files.file("backup");
        IncomingResponse configuration =
                send(follower(), true, SecurityFiles.key(Role.OPERATOR), request(RequestCode.READ_CONFIG, Map.of()));

        assertThat(nsWith(
                                "backup",
                                backup.toString(),
                                "--tls-ca",
                                files.file("ca.pem").toString())
                        .code())
                .isZero();
        assertThat(log.messages())
                .anyMatch(line -> line.matches(
                        "event=cluster-command command=begin-backup by=\"admin token at .*\" allowed-by=token"));
        assertThat(Files.readString(backup, StandardCharsets.ISO_8859_1)).doesNotContain("secret-of-");
        assertThat(new String(configuration.body().toByteArray(), StandardCharsets.UTF_8))
                .contains("raft.accessPolicy=")
                .doesNotContain("secret-of-");
    }

    @Test
    void probesAndTheAddressListStayOpenAndAllElseNeedsTlsAndARole() throws Exception {
        for (String open : List.of("/livez", "/readyz", "/rocketmq/nsaddr")) {
            assertThat(cluster.httpStatus(1, open)).as(open).isEqualTo(200);
            assertThat(https(open, files.trusting(), null).getResponseCode())
                    .as(open)
                    .isEqualTo(200);
        }
        Map<String, Role> needed = Map.ofEntries(
                Map.entry("/metrics", Role.READER),
                Map.entry("/api/node", Role.READER),
                Map.entry("/api/cluster", Role.READER),
                Map.entry("/api/topics", Role.READER),
                Map.entry("/console/main.js", Role.READER),
                Map.entry("/", Role.OPERATOR),
                Map.entry("/api/brokers", Role.OPERATOR),
                Map.entry("/api/groups", Role.OPERATOR),
                Map.entry("/api/unrouted", Role.OPERATOR),
                Map.entry("/api/clients", Role.OPERATOR),
                Map.entry("/api/lookups", Role.OPERATOR),
                Map.entry("/api/events", Role.OPERATOR),
                Map.entry("/api/explain?topic=t", Role.OPERATOR));
        for (Map.Entry<String, Role> route : needed.entrySet()) {
            String path = route.getKey();
            assertThat(cluster.httpStatus(1, path)).as(path).isEqualTo(403);
            assertThat(https(path, files.trusting(), null).getHeaderField("WWW-Authenticate"))
                    .as(path)
                    .startsWith("Basic");
            assertThat(https(path, files.trusting(), new Credentials("operator", "wrong"))
                            .getResponseCode())
                    .as(path)
                    .isEqualTo(401);
            assertThat(https(path, files.trusting(), SecurityFiles.key(Role.READER))
                            .getResponseCode())
                    .as(path)
                    .isEqualTo(route.getValue() == Role.READER ? 200 : 401);
            assertThat(https(path, files.trusting(), SecurityFiles.key(Role.OPERATOR))
                            .getResponseCode())
                    .as(path)
                    .isEqualTo(200);
            assertThat(https(path, adminCertificate, null).getResponseCode())
                    .as(path)
                    .isEqualTo(200);
        }
    }

    @Test
    void overHttpAClusterCommandNeedsAVerifiedAdminOrTheToken() throws Exception {
        assertThat(post(files.trusting(), SecurityFiles.key(Role.OPERATOR))).isEqualTo(AdminResult.NOT_AUTHORIZED);
        assertThat(post(files.trusting(), SecurityFiles.key(Role.ADMIN))).isEqualTo(AdminResult.DONE);
        assertThat(post(adminCertificate, null)).isEqualTo(AdminResult.DONE);
        try (NodeConnector ns =
                new NodeConnector(Cluster.WAIT_LIMIT, Optional.of(new ClientTls(files.trusting())), Optional.empty())) {
            AdminReply reply = ns.http().administer(cluster.files().http(1), listMembers());
            assertThat(reply.getResult()).as("over loopback").isEqualTo(AdminResult.NOT_AUTHORIZED);
            ns.signWith(cluster.token(1));
            assertThat(ns.http()
                            .administer(cluster.files().http(1), listMembers())
                            .getResult())
                    .isEqualTo(AdminResult.DONE);
        }
    }

    private static AdminResult post(TlsOptions tls, Credentials key) throws IOException {
        HttpsURLConnection post = https("/admin", tls, key);
        post.setRequestProperty("Content-Type", "application/x-protobuf");

        post.setDoOutput(true);
        listMembers().writeTo(post.getOutputStream());
        return AdminReply.parseFrom(post.getInputStream()).getResult();
    }

    private static AdminRequest listMembers() {
        return AdminRequest.newBuilder()
                .setListMembers(ListMembers.getDefaultInstance())
                .build();
    }

    private static HttpsURLConnection https(String path, TlsOptions tls, Credentials key) throws IOException {
        HttpsURLConnection https = (HttpsURLConnection)
                URI.create("https://" + cluster.files().http(1) + path).toURL().openConnection(Proxy.NO_PROXY);
        https.setSSLSocketFactory(SecurityFiles.sockets(tls));
        if (key != null) {
            byte[] password = (key.accessKey() + ":" + key.secret()).getBytes(StandardCharsets.UTF_8);
            https.setRequestProperty(
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString(password));
        }
        return https;
    }

    private static HostPort follower() {
        return cluster.member(cluster.followers().get(0)).remoting();
    }

    private static OutgoingRequest request(int code, Map<String, String> fields) {
        return OutgoingRequest.of(code, new TreeMap<>(fields));
    }

    private static OutgoingRequest put(String key) {
        return request(RequestCode.PUT_KV, Map.of("namespace", "relayed", "key", key, "value", "v"));
    }

    private static OutgoingRequest registration(String clusterName, String name) {
        return request(
                RequestCode.REGISTER_BROKER,
                Map.of(
                        "clusterName",
                        clusterName,
                        "brokerName",
                        name,
                        "brokerId",
                        "0",
                        "brokerAddr",
                        "127.255.255.255:" + name.length()));
    }

    /** Returns a client that signs as stock peers do, unless the key is null. */
    private static RpcClient rpc(boolean tls, Credentials key) throws TlsFault {
        ClientSecurity encryption = ClientSecurity.of(
                tls ? Optional.of(new ClientTls(files.trusting())) : Optional.empty(), Optional.empty(), time);
        return new RpcClient(
                loops,
                time,
                ClientLimits.defaults(),
                new ClientSecurity(encryption.tls(), key == null ? RequestSigner.NONE : RequestSigner.stock(key)));
    }

    private static IncomingResponse send(HostPort address, boolean tls, Credentials key, OutgoingRequest request)
            throws TlsFault {
        try (RpcClient client = rpc(tls, key)) {
            return client.connect(address, Cluster.WAIT_LIMIT)
                    .thenCompose(connection -> connection.send(request, Cluster.WAIT_LIMIT))
                    .join();
        }
    }

    private static ClientOptions options() {
        return ClientOptions.of(cluster.addresses())
                .withTimeout(Cluster.WAIT_LIMIT)
                .withTls(files.trusting());
    }

    private static NameServerClient client(ClientOptions options) {
        return NameServerClient.start(options);
    }

    private static CommandLine.Result ns(Role role, String... command) throws IOException {
        return nsSigned(files.credentials(role), command);
    }

    private static CommandLine.Result nsWithWrongSecret(String... command) throws IOException {
        return nsSigned(
                Files.writeString(files.file("wrong.yml"), "accessKey: operator\nsecretKey: a-wrong-secret\n")
                        .toString(),
                command);
    }

    private static CommandLine.Result nsSigned(String credentials, String... command) {
        return nsWith(Stream.concat(
                        Stream.of(command),
                        Stream.of("--tls-ca", files.file("ca.pem").toString(), "--credentials", credentials))
                .toArray(String[]::new));
    }

    private static CommandLine.Result nsWith(String... command) {
        return CommandLine.nsInThisJvm(
                Stream.concat(Stream.of("-n", cluster.addresses(), "--timeout", "20s"), Stream.of(command))
                        .toArray(String[]::new));
    }
}
