package io.github.raftns.namesrv.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.lifecycle.AdminReplies;
import io.github.raftns.namesrv.request.ClusterAdministration;
import io.github.raftns.namesrv.request.access.AccessDecision;
import io.github.raftns.namesrv.request.access.RefusalLog;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.BeginBackup;
import io.github.raftns.rpc.wire.ListMembers;
import io.github.raftns.testkit.CapturedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminGatewayTest {
    private final List<AdminRequest> passedOn = new ArrayList<>();

    private final RefusalLog refusals = new RefusalLog(() -> 0);
    private AccessDecision access = AccessDecision.UNCHECKED;

    @TempDir
    Path directory;

    @Test
    void aCallerOnLoopbackNeedsNoToken() throws IOException {
        assertThat(send(withToken(""), true).getResult()).isEqualTo(AdminResult.DONE);
        assertThat(send(withToken("wrong"), true).getResult()).isEqualTo(AdminResult.NOT_AUTHORIZED);
    }

    @Test
    void aRemoteCallerNeedsTheTokenOfThisNode() throws IOException {
        String token = storedToken();

        for (String wrong : List.of("", token.substring(1), token + "0")) {
            AdminReply reply = send(withToken(wrong), false);
            assertThat(reply.getResult()).isEqualTo(AdminResult.NOT_AUTHORIZED);
            assertThat(reply.getMessage()).contains("admin-token").doesNotContain(token);
        }
        assertThat(passedOn).isEmpty();
        assertThat(send(withToken(token), false).getResult()).isEqualTo(AdminResult.DONE);
    }

    @Test
    void aVerifiedAdminNeedsNoTokenAndIsNamed() throws IOException {
        access = new AccessDecision("key root", true, true, Optional.empty());

        assertThat(send(withToken(""), false).getResult()).isEqualTo(AdminResult.DONE);
        assertThat(passedOn).extracting(AdminRequest::getRequester).containsExactly("key root at 127.0.0.1:50000");
    }

    @Test
    void neitherAnAnonymousAdminNorAVerifiedOperatorIsAdmitted() throws IOException {
        access = new AccessDecision("anonymous", false, true, Optional.empty());
        assertThat(send(withToken(""), false).getResult()).isEqualTo(AdminResult.NOT_AUTHORIZED);

        access = new AccessDecision("key ops", true, true, Optional.of("the role admin is needed"));
        assertThat(send(withToken(""), false).getMessage()).endsWith("the role admin is needed");

        assertThat(passedOn).isEmpty();
        assertThat(refusals.count(RefusalLog.Result.REFUSED)).isEqualTo(2);
    }

    @Test
    void theTokenOutlastsARestartAndOnlyItsOwnerCanReadIt() throws IOException {
        assertThat(storedToken()).isEqualTo(storedToken());
        assertThat(PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(directory.resolve(AdminToken.FILE_NAME))))
                .isEqualTo("rw-------");
    }

    @Test
    void anEmptyTokenFileDoesNotAdmitCallersWithoutAToken() throws IOException {
        Files.writeString(directory.resolve(AdminToken.FILE_NAME), "\n");

        assertThat(send(withToken(""), false).getResult()).isEqualTo(AdminResult.NOT_AUTHORIZED);
        assertThat(storedToken()).hasSize(64);
    }

    @Test
    void bytesThatAreNoRequestAreRefused() throws IOException {
        assertThat(send(new byte[] {(byte) 0xff}, true).getResult()).isEqualTo(AdminResult.REFUSED);
        assertThat(passedOn).isEmpty();
    }

    @Test
    void aCommandIsLoggedOnceWhileItIsPendingAndAgainWhenItComesAnew() throws IOException {
        Iterator<AdminResult> results =
                List.of(AdminResult.PENDING, AdminResult.DONE, AdminResult.DONE).iterator();
        AdminGateway gateway = new AdminGateway(
                AdminToken.load(directory), true, refusals, command -> AdminReplies.now(results.next(), ""));
        byte[] backup = AdminRequest.newBuilder()
                .setBeginBackup(BeginBackup.getDefaultInstance())
                .build()
                .toByteArray();

        try (CapturedLog log = new CapturedLog(AdminGateway.class)) {
            send(gateway, backup, true);
            send(gateway, backup, true);
            assertThat(log.messages()).hasSize(1);

            send(gateway, backup, true);
            assertThat(log.messages()).hasSize(2).allMatch(line -> line.contains("command=begin-backup"));
        }
    }

    private String storedToken() throws IOException {
        AdminToken.load(directory);
        return Files.readString(directory.resolve(AdminToken.FILE_NAME)).strip();
    }

    private static byte[] withToken(String token) {
        return AdminRequest.newBuilder()
                .setToken(token)
                .setListMembers(ListMembers.getDefaultInstance())
                .build()
                .toByteArray();
    }

    private AdminReply send(byte[] request, boolean fromLoopback) throws IOException {
        AdminGateway gateway = new AdminGateway(AdminToken.load(directory), true, refusals, command -> {
            passedOn.add(command);
            return AdminReplies.now(AdminResult.DONE, "");
        });
        return send(gateway, request, fromLoopback);
    }

    private AdminReply send(AdminGateway gateway, byte[] request, boolean fromLoopback) throws IOException {
        return AdminReply.parseFrom(gateway.handle(
                        ByteBuffer.wrap(request),
                        new ClusterAdministration.RequestOrigin(access, "127.0.0.1", "127.0.0.1:50000", fromLoopback))
                .toCompletableFuture()
                .join());
    }
}
