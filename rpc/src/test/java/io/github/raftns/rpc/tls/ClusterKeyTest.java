package io.github.raftns.rpc.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterKeyTest {
    private final String first = ClusterKey.generate();
    private final String second = ClusterKey.generate();

    @TempDir
    Path directory;

    ClusterKeyTest() throws TlsFault {}

    @Test
    void aFileAsEditorsAndOtherToolsSaveItGivesTheSameKeyAndSecrets() throws Exception {
        List<String> variants = List.of(
                first.replace("\n", "\r\n"),
                "\ufeff" + first,
                first.strip(),
                "\n# the key of the cluster\n" + first + "\n\n",
                privateKey(first) + certificate(first));

        for (String variant : variants) {
            handshake(load(variant), load(first));
            assertThat(secrets(variant)).isEqualTo(secrets(first));
        }
    }

    @Test
    void eachEndRefusesACertificateThatItsFileLacks() throws Exception {
        handshake(load(first + second), load(second + first));

        assertThatThrownBy(() -> handshake(load(first), load(second + first))).matches(TlsFailures::isAboutCertificate);
        assertThatThrownBy(() -> handshake(load(second + first), load(first))).matches(TlsFailures::isAboutCertificate);
    }

    @Test
    void aPrivateKeyWithoutItsCertificateGivesItsSecretButNoTrust() throws Exception {
        String rotated = second + privateKey(first);

        assertThat(secrets(rotated))
                .containsExactly(secrets(second).getFirst(), secrets(first).getFirst());
        assertThatThrownBy(() -> handshake(load(first + second), load(rotated))).isInstanceOf(SSLException.class);
    }

    @Test
    void eachPurposeHasItsOwnSecret() throws Exception {
        assertThat(load(first).clusterKey().orElseThrow().secrets("another"))
                .doesNotContainAnyElementsOf(secrets(first));
    }

    @Test
    void aFileThatDoesNotWorkIsNamedWithTheCause() {
        assertThatThrownBy(() -> load("")).hasMessageContainingAll("cluster.pem", "holds no certificate");
        assertThatThrownBy(() -> load(certificate(first))).hasMessageContaining("holds no private key");
        assertThatThrownBy(() -> load(first.substring(0, first.length() - 60))).hasMessageContaining("cluster.pem");
        assertThatThrownBy(() -> load(certificate(first) + privateKey(second)))
                .hasMessageContaining("must belong to its first certificate");
    }

    private List<String> secrets(String text) throws IOException, TlsFault {
        return load(text).clusterKey().orElseThrow().secrets("test");
    }

    private ServerTls load(String text) throws IOException, TlsFault {
        Path file = directory.resolve(ClusterKey.FILE_NAME);
        PrivateFiles.replace(file, text);
        ServerTls tls = ServerTls.ofClusterKey(new NamedFile("the cluster key", file));
        if (tls.lookAgain() == ServerTls.Look.REFUSED) {
            throw new TlsFault(tls.whyFilesAreRefused().orElseThrow());
        }
        return tls;
    }

    private static void handshake(ServerTls dials, ServerTls accepts) throws SSLException {
        TrialHandshake.between(
                dials.newClientHandler().orElseThrow().engine(),
                accepts.newHandler().orElseThrow().engine());
    }

    private static String certificate(String file) {
        return file.substring(0, file.indexOf("-----BEGIN PRIVATE KEY"));
    }

    private static String privateKey(String file) {
        return file.substring(certificate(file).length());
    }
}
