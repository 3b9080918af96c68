package io.github.raftns.namesrv.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.lifecycle.AdminReplies;
import io.github.raftns.namesrv.request.ClusterAdministration;
import io.github.raftns.namesrv.request.access.AccessDecision;
import io.github.raftns.namesrv.request.access.RefusalLog;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.BeginBackup;
import io.github.raftns.rpc.wire.ListMembers;
import io.github.raftns.testkit.CapturedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AdminGatewayTest {
    private static final AdminToken TOKEN = AdminToken.random();

    private final List<AdminRequest> passedOn = new ArrayList<>();

    private final RefusalLog refusals = new RefusalLog(() -> 0);
    private AccessDecision access = AccessDecision.UNCHECKED;

    @Test
    void aCallerThatDoesNotSignMaySendTheTokenItself() throws IOException {
        String token = TOKEN.secret();

        for (String wrong : List.of("", token.substring(1), token + "0")) {
            AdminReply reply = send(withToken(wrong));
            assertThat(reply.getResult()).isEqualTo(AdminResult.NOT_AUTHORIZED);
            assertThat(reply.getMessage()).contains("admin-token").doesNotContain(token);
        }
        assertThat(passedOn).isEmpty();
        assertThat(send(withToken(token)).getResult()).isEqualTo(AdminResult.DONE);
    }

    @Test
    void aVerifiedAdminNeedsNoTokenAndIsNamed() throws IOException {
        access = new AccessDecision("key root", true, true, Optional.empty());

        assertThat(send(withToken("")).getResult()).isEqualTo(AdminResult.DONE);
        assertThat(passedOn).extracting(AdminRequest::getRequester).containsExactly("key root at 127.0.0.1:50000");
    }

    @Test
    void neitherAnAnonymousAdminNorAVerifiedOperatorIsAdmitted() throws IOException {
        access = new AccessDecision("anonymous", false, true, Optional.empty());
        assertThat(send(withToken("")).getResult()).isEqualTo(AdminResult.NOT_AUTHORIZED);

        access = new AccessDecision("key ops", true, true, Optional.of("the role admin is needed"));
        assertThat(send(withToken("")).getMessage()).endsWith("the role admin is needed");

        assertThat(passedOn).isEmpty();
        assertThat(refusals.count(RefusalLog.Result.REFUSED)).isEqualTo(2);
    }

    @Test
    void bytesThatAreNoRequestAreRefused() throws IOException {
        assertThat(send(new byte[] {(byte) 0xff}).getResult()).isEqualTo(AdminResult.REFUSED);
        assertThat(passedOn).isEmpty();
    }

    @Test
    void aCommandIsLoggedOnceWhileItIsPendingAndAgainWhenItComesAnew() throws IOException {
        Iterator<AdminResult> results =
                List.of(AdminResult.PENDING, AdminResult.DONE, AdminResult.DONE).iterator();
        AdminGateway gateway =
                new AdminGateway(TOKEN::matches, refusals, command -> AdminReplies.now(results.next(), ""));
        access = AccessDecision.BY_TOKEN;
        byte[] backup = AdminRequest.newBuilder()
                .setBeginBackup(BeginBackup.getDefaultInstance())
                .build()
                .toByteArray();

        try (CapturedLog log = new CapturedLog(AdminGateway.class)) {
            send(gateway, backup);
            send(gateway, backup);
            assertThat(log.messages()).hasSize(1);

            send(gateway, backup);
            assertThat(log.messages()).hasSize(2).allMatch(line -> line.contains("command=begin-backup"));
        }
    }

    private static byte[] withToken(String token) {
        return AdminRequest.newBuilder()
                .setToken(token)
                .setListMembers(ListMembers.getDefaultInstance())
                .build()
                .toByteArray();
    }

    private AdminReply send(byte[] request) throws IOException {
        AdminGateway gateway = new AdminGateway(TOKEN::matches, refusals, command -> {
            passedOn.add(command);
            return AdminReplies.now(AdminResult.DONE, "");
        });
        return send(gateway, request);
    }

    private AdminReply send(AdminGateway gateway, byte[] request) throws IOException {
        return AdminReply.parseFrom(gateway.handle(
                        ByteBuffer.wrap(request),
                        new ClusterAdministration.RequestOrigin(access, "127.0.0.1", "127.0.0.1:50000"))
                .toCompletableFuture()
                .join());
    }
}
