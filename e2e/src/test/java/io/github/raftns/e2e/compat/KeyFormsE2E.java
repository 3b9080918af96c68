package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.lab.process.Command;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.tls.NamedFile;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsFault;
import io.github.raftns.rpc.tls.TlsFiles;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.tls.TlsOptions;
import io.github.raftns.rpc.tls.TlsSettings;
import io.github.raftns.testkit.Group;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads private keys as {@code openssl} writes them, which includes a handshake. cert-manager writes the same forms. */
@Tag(Group.COMPAT)
final class KeyFormsE2E {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "genpkey -algorithm RSA",
                "genrsa -traditional",
                "ecparam -name prime256v1 -genkey",
                "ecparam -name secp521r1 -genkey -noout",
                "genpkey -algorithm ed25519"
            })
    void aPlainKeyWorksForANodeAndForTheClient(String command) throws Exception {
        generate(command);

        assertThat(load(Optional.empty()).notAfter()).isPresent();
        Path certificate = directory.resolve("cert");
        TlsOptions ofClient = TlsOptions.trusting(certificate).withCertificate(certificate, directory.resolve("key"));
        assertThatNoException().isThrownBy(() -> new ClientTls(ofClient));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "genpkey -algorithm RSA -aes-256-cbc -pass",
                "genpkey -algorithm ed25519 -aes-128-cbc -pass",
                "ecparam -name secp384r1 -genkey | openssl ec -aes128 -passout",
                "genrsa -traditional -aes256 -passout",
                "genrsa -traditional -des3 -passout"
            })
    void anEncryptedKeyNeedsItsPassword(String command) throws Exception {
        generate(command + " pass:right");

        assertThat(load(Optional.of("right")).notAfter()).isPresent();
        assertThatThrownBy(() -> load(Optional.of("wrong"))).hasMessageContaining("check the password");
        assertThatThrownBy(() -> load(Optional.empty())).hasMessageContaining("check the password");
    }

    private void generate(String command) throws InterruptedException {
        Command.run(
                "env",
                "-C",
                directory.toString(),
                "sh",
                "-ec",
                "openssl " + command
                        + " -out key; openssl req -x509 -subj /CN=node -passin pass:right -key key -out cert");
    }

    private ServerTls load(Optional<String> password) throws TlsFault {
        return ServerTls.load(TlsSettings.of(
                TlsMode.ENFORCING,
                new TlsFiles(
                        new NamedFile("cert", directory.resolve("cert")),
                        new NamedFile("key", directory.resolve("key")),
                        password,
                        Optional.empty())));
    }
}
