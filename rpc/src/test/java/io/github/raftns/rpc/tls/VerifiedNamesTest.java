package io.github.raftns.rpc.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks when the names in a client's certificate count as its identity. */
class VerifiedNamesTest {
    private static final String CLIENT = "root.example";

    @TempDir
    private Path directory;

    @BeforeEach
    void issueCertificates() throws Exception {
        TemporaryAuthority authority = newAuthority("first");
        PrivateFiles.replace(directory.resolve("ca.pem"), authority.pem());
        authority.issue(List.of("127.0.0.1"), directory.resolve("node.pem"), directory.resolve("node.key"));
        authority.issue(List.of(CLIENT), directory.resolve("client.pem"), directory.resolve("client.key"));
    }

    @Test
    void aCertificateThatTheServerDoesNotVerifyNamesNobody() throws Exception {
        ServerTls tls = server(false);

        SslHandler connection = accept(tls);

        assertThat(connection.engine().getSession().getPeerCertificates()).isNotEmpty();
        assertThat(tls.verifiedNames(connection)).isEmpty();
    }

    /** A resumed session is like this one: it has the certificate of an earlier handshake. */
    @Test
    void aCertificateCountsOnlyWhileItsAuthorityIsTrusted() throws Exception {
        ServerTls tls = server(true);
        SslHandler connection = accept(tls);
        assertThat(tls.verifiedNames(connection)).containsOnly(CLIENT);

        PrivateFiles.replace(directory.resolve("ca.pem"), newAuthority("second").pem());

        assertThat(tls.lookAgain()).isEqualTo(ServerTls.Look.RENEWED);
        assertThat(tls.verifiedNames(connection)).isEmpty();
    }

    private static TemporaryAuthority newAuthority(String name) throws GeneralSecurityException {
        Instant now = Instant.now();
        return new TemporaryAuthority(name, now.minus(Duration.ofDays(1)), now.plus(Duration.ofDays(1)));
    }

    private ServerTls server(boolean verifies) throws TlsFault {
        TlsFiles files =
                new TlsFiles(file("node.pem"), file("node.key"), Optional.empty(), Optional.of(file("ca.pem")));
        return ServerTls.load(new TlsSettings(
                TlsMode.ENFORCING, Optional.of(files), ClientCertificates.REQUIRE, verifies, List.of(), List.of()));
    }

    private NamedFile file(String name) {
        return new NamedFile(name, directory.resolve(name));
    }

    /** Returns the server's end of a finished handshake with the client. */
    private SslHandler accept(ServerTls tls) throws TlsFault {
        ClientTls clientTls = new ClientTls(TlsOptions.unverified()
                .withCertificate(directory.resolve("client.pem"), directory.resolve("client.key")));
        SslHandler accepted = tls.newHandler().orElseThrow();
        EmbeddedChannel server = new EmbeddedChannel(accepted);
        EmbeddedChannel client =
                new EmbeddedChannel(clientTls.newHandler(UnpooledByteBufAllocator.DEFAULT, "127.0.0.1", 1));
        while (!client.outboundMessages().isEmpty()) {
            deliver(client, server);
            deliver(server, client);
        }
        assertThat(accepted.handshakeFuture().isSuccess()).isTrue();
        return accepted;
    }

    private static void deliver(EmbeddedChannel from, EmbeddedChannel to) {
        for (Object bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
            to.writeInbound(bytes);
        }
    }
}
