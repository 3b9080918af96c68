package io.github.raftns.namesrv.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.request.access.Role;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.ListMembers;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which local callers may send cluster commands without a key, and what those at a wrong port are told. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LocalCallersIT {
    private static final int TRUSTING = 1;
    private static final int STRICT = 2;
    private static final byte[] COMMAND = AdminRequest.newBuilder()
            .setListMembers(ListMembers.getDefaultInstance())
            .build()
            .toByteArray();
    private static final String REFUSAL = "cluster commands are accepted only";

    private SecurityFiles files;

    @AutoClose
    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        files = new SecurityFiles(directory.resolve("security"));
        cluster = Cluster.prepare(
                directory, 2, files.policy("mode=enforce\nanonymous=reader\n" + SecurityFiles.IDENTITIES));
        cluster.configure(STRICT, "raft.trustLoopback", "false");
        cluster.numbers().forEach(cluster::start);
        cluster.stabilise();
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, false", "127.0.0.6, true"})
    void aSidecarIsNotLocalOnTheRemotingPort(String source, boolean refused) throws IOException {
        try (Socket socket = connect(source, cluster.member(TRUSTING).remoting())) {
            RawFrame reply = RawPeer.wrap(socket)
                    .ask(RawFrame.json("{\"code\":" + RequestCode.ADMINISTER_CLUSTER + "}", COMMAND));
            assertThat(reply.headerText() + reply.bodyText()).contains(refused ? REFUSAL : "voter");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, Accept: */*, false",
        "127.0.0.6, Accept: */*, true",
        "127.0.0.1, X-Real-IP: a, true",
        "127.0.0.1, Authorization: Bearer a, true",
        "127.0.0.1, x-forwarded-proto: http, true",
        "127.0.0.1, x-envoy-attempt-count: 1, true",
        "127.0.0.1, Authorization: Basic YWRtaW46d3Jvbmc=, true"
    })
    void aRelayedRequestOrAWrongPasswordIsNotLocalOnTheHttpPort(String source, String header, boolean refused)
            throws IOException {
        try (Socket socket = connect(source, cluster.files().http(TRUSTING))) {
            socket.getOutputStream()
                    .write(String.join(
                                    "\r\n",
                                    "POST /admin HTTP/1.1",
                                    "Connection: close",
                                    "Content-Type: application/x-protobuf",
                                    "Content-Length: " + COMMAND.length,
                                    header,
                                    "",
                                    "")
                            .getBytes(UTF_8));
            socket.getOutputStream().write(COMMAND);
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .contains(refused ? REFUSAL : "voter");
        }
    }

    @ParameterizedTest
    @CsvSource({"admin, does not prove the secret of key admin", "unknown, its access key is not in the policy"})
    void aWrongKeyEndsTheTrustButALesserOneDoesNot(String key, String reason, @TempDir Path directory)
            throws IOException {
        Path wrong = Files.writeString(
                directory.resolve("wrong.yml"), "accessKey: " + key + "\nsecretKey: not-the-secret\n");

        assertThat(listMembers(TRUSTING, "--credentials=" + wrong))
                .contains(reason, "--token-file")
                .hasSizeLessThan(240);
        assertThat(listMembers(TRUSTING, "--credentials=" + files.credentials(Role.OPERATOR)))
                .contains("voter");
    }

    @Test
    void withoutTrustInLoopbackALocalCallerNeedsTheToken() {
        assertThat(listMembers(STRICT, "--token-file=")).contains("not authorized", "--token-file");
        assertThat(listMembers(
                        STRICT, "--token-file=" + cluster.dataDirectory(STRICT).resolve("admin-token")))
                .contains("voter");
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

    @Test
    void anEnforcedPolicyBesideAPlainRaftPortIsAWarning() {
        assertThat(cluster.status(TRUSTING).getWarningsList())
                .anyMatch(line -> line.contains("the Raft port accepts plain connections"));
    }

    private static String failureAt(String address, String command) {
        CommandLine.Result result = CommandLine.nsInThisJvm((command + " --timeout 30s -n " + address).split(" ", -1));
        assertThat(result.code()).isOne();
        return result.output();
    }

    private String listMembers(int node, String option) {
        return CommandLine.nsInThisJvm(
                        "member", "list", "-n", cluster.member(node).remoting().toString(), option)
                .output();
    }

    private static Socket connect(String source, HostPort target) throws IOException {
        Socket socket = new Socket(target.host(), target.port(), InetAddress.getByName(source), 0);
        socket.setSoTimeout((int) Cluster.WAIT_LIMIT.toMillis());
        return socket;
    }
}
