package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.cli.command.NodeFailure;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminCallerIT {
    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @TempDir
    Path directory;

    @Test
    void unreachableAndUnauthorizedNodesAreSkippedAndTheTokenIsSent() throws IOException {
        Path token = Files.writeString(directory.resolve("token"), "secret\n");
        cluster.node(1).close();
        cluster.node(3).replies(reply(AdminResult.NOT_AUTHORIZED, "no"), reply(AdminResult.DONE, "node 4 votes"));

        Ns ns = Ns.ask(cluster.all(), "member", "promote", "4", "--token-file", token.toString());

        assertThat(ns).isEqualTo(new Ns(0, "node 4 votes\n", ""));
        assertThat(cluster.node(3).adminRequests)
                .allSatisfy(request ->
                        assertThat(request.getPromoteMember().getNodeId()).isEqualTo("4"))
                .extracting(AdminRequest::getToken)
                .containsExactly("", "secret");
    }

    @ParameterizedTest
    @CsvSource({"secret, true", "raftns-cluster-secret, false", "raftns-node-secret, false"})
    void aTokenIsSentNeitherToANodeThatChecksSignaturesNorIfThisReleaseHasMadeIt(String secret, boolean checksSignature)
            throws IOException {
        Path token = Files.writeString(directory.resolve("token"), secret);
        cluster.node(1)
                .replies(reply(AdminResult.NOT_AUTHORIZED, "no").toBuilder()
                        .setChecksSignature(checksSignature)
                        .build());

        assertThat(Ns.ask(List.of(cluster.node(1)), "member", "list", "--token-file", token.toString())
                        .code())
                .isOne();
        assertThat(cluster.node(1).adminRequests)
                .extracting(AdminRequest::getToken)
                .containsExactly("");
    }

    @ParameterizedTest
    @CsvSource({"admin-token, true", "link/admin-token, false", "id_rsa, false"})
    void aNodeCannotMakeNsSignWithAnotherFileThanItsToken(String name, boolean signs) throws IOException {
        Path secret = Files.writeString(directory.resolve("id_rsa"), "secret");
        Files.copy(secret, directory.resolve("admin-token"));
        Files.createSymbolicLink(
                Files.createDirectory(directory.resolve("link")).resolve("admin-token"), secret);
        FakeNode node = cluster.node(1);
        node.tokenFile = directory.resolve(name).toString();

        Ns.ask(List.of(node), "member", "list");

        assertThat(node.adminRequests).isNotEmpty();
        assertThat(node.gotTokenSignature).isEqualTo(signs);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aTokenMayComeFromAPipe() throws Exception {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Process writer = new ProcessBuilder("sh", "-c", "echo secret > \"$0\"", pipe.toString()).start();
        cluster.node(1).replies(reply(AdminResult.DONE, "node 4 votes"));

        assertThat(Ns.ask(cluster.all(), "member", "promote", "4", "--token-file", pipe.toString())
                        .code())
                .isZero();
        assertThat(writer.waitFor()).isZero();
    }

    @Test
    void aCallerThatNoNodeAuthorizesIsToldHowToGetTheToken() {
        Ns ns = Ns.ask(cluster.all(), "upgrade", "finalize");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).hasLineCount(1).contains("admin-token", "--token-file", "--credentials");
        assertThat(cluster.node(1).adminRequests).hasSize(1);
    }

    @Test
    void nodesThatAnswerWithAnErrorAreNotCalledSilent() {
        cluster.all().forEach(node -> node.broken = true);

        assertThat(Ns.ask(cluster.all(), "upgrade", "status", "--wait", "1s").err())
                .contains("no node can serve this: ", "disk on fire");
    }

    @Test
    void aCallerThatTheAccessPolicyRefusesIsToldHowToIdentifyItself() {
        cluster.node(1).close();
        cluster.all().forEach(node -> node.refusing = true);

        assertThat(Ns.ask(cluster.all(), "upgrade", "status").err())
                .hasLineCount(1)
                .contains("denies access: the signature is wrong", NodeFailure.HOW_TO_IDENTIFY);
    }

    @Test
    void aReasonThatAllNodesShareIsGivenOnce() {
        cluster.all().forEach(node -> node.replies(reply(AdminResult.NOT_AUTHORIZED, "no")));

        assertThat(Ns.ask(cluster.all(), "upgrade", "status").err())
                .contains(cluster.node(1).address(), cluster.node(3).address())
                .containsOnlyOnce("not authorized");
    }

    @Test
    void aTokenFileThatIsMissingOrEmptyIsRefusedBeforeAnyRequest() throws IOException {
        Path token = directory.resolve("token");
        assertThat(Ns.ask(cluster.all(), "upgrade", "status", "--token-file", token.toString())
                        .err())
                .hasLineCount(1)
                .contains("cannot read the token file", "no such file");
        Files.writeString(token, "\n");
        assertThat(Ns.ask(cluster.all(), "upgrade", "status", "--token-file", token.toString())
                        .err())
                .hasLineCount(1)
                .contains("does not hold a token");
        assertThat(cluster.node(1).adminRequests).isEmpty();
    }

    @Test
    void theCommandFailsWithoutWaitingWhenNoNodeIsReachableAtTheStart() {
        Ns ns = Ns.run("member", "list");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).hasLineCount(1).startsWith("ns: no node answers: ").contains("connection refused");
    }

    @Test
    void aPortThatClosesWithoutAnAnswerIsReportedBeforeTheDeadline() throws IOException {
        Path token = Files.writeString(directory.resolve("token"), "secret"); // or ns would first ask for it
        FakeNode node = cluster.node(1);
        node.admin = request -> node.exit();

        assertThat(Ns.ask(List.of(node), "upgrade", "status", "--wait", "1ms", "--token-file=" + token)
                        .err())
                .containsSubsequence("not its Raft port", "still trying\n", "not finished within");
    }

    @Test
    void eachNewPendingMessageIsPrintedOnce() {
        AdminReply catchingUp = reply(AdminResult.PENDING, "catching up");
        cluster.node(1)
                .replies(
                        catchingUp,
                        catchingUp,
                        reply(AdminResult.PENDING, "restarting"),
                        reply(AdminResult.DONE, "votes"));

        assertThat(Ns.ask(cluster.all(), "member", "promote", "4"))
                .isEqualTo(new Ns(0, "votes\n", "ns: catching up\nns: restarting\n"));
    }

    @Test
    void aNodeWithoutALeaderIsLeftForTheNext() {
        cluster.node(1).replies(reply(AdminResult.UNAVAILABLE, "no leader"));
        cluster.node(2).replies(reply(AdminResult.DONE, "level 2"));

        Ns ns = Ns.ask(cluster.all(), "upgrade", "finalize", "--json");

        assertThat(ns.code()).isZero();
        assertThat(ns.out()).startsWith("{\"message\":\"level 2\",\"cluster\":{\"clusterId\":\"orders\"");
    }

    @Test
    void atTheDeadlineTheCommandSaysThatItMayStillTakeEffect() {
        cluster.node(1).replies(reply(AdminResult.PENDING, "catching up"));

        Ns ns = Ns.ask(cluster.all(), "member", "promote", "4", "--wait", "1ms");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).contains("not finished within 1ms", "may still take effect and can be repeated");
    }

    @Test
    void aRefusalEndsTheCommandWithTheNodesReason() {
        cluster.node(1).replies(reply(AdminResult.REFUSED, "node 3 is silent"));

        assertThat(Ns.ask(cluster.all(), "leader", "transfer", "3")).isEqualTo(new Ns(1, "", "ns: node 3 is silent\n"));
        assertThat(cluster.node(2).adminRequests).isEmpty();
    }

    @Test
    void aTransferIsRepeatedWithTheSuccessorThatTheLeaderChose() {
        cluster.node(1)
                .replies(
                        reply(AdminResult.PENDING, "moving").toBuilder()
                                .setSuccessor("2")
                                .build(),
                        reply(AdminResult.UNAVAILABLE, "no leader"),
                        reply(AdminResult.DONE, "node 2 leads"));

        assertThat(Ns.ask(cluster.all(), "leader", "transfer").out()).isEqualTo("node 2 leads\n");
        assertThat(cluster.node(1).adminRequests)
                .extracting(request -> request.getTransferLeader().getNodeId())
                .containsExactly("", "2", "2");
    }

    private AdminReply reply(AdminResult result, String message) {
        return AdminReplies.reply(cluster, result, message);
    }
}
