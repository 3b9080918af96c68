package io.github.raftns.rpc.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.rpc.testing.PemFiles;
import io.github.raftns.rpc.tls.ServerTls.Look;
import io.github.raftns.testkit.CapturedLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;

class ServerTlsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    private final CapturedLog log = new CapturedLog(ServerTls.class);
    private Path chain;
    private Path key;

    @BeforeEach
    void makeFiles() throws Exception {
        PemFiles first = PemFiles.make(directory, "first");
        chain = Files.copy(first.certificate(), directory.resolve("chain.pem"));
        key = Files.copy(first.key(), directory.resolve("key.pem"));
    }

    @AfterEach
    void stopListening() {
        log.close();
    }

    @Test
    void aPairThatWorksIsTaken() throws Exception {
        ServerTls tls = ServerTls.load(settings());

        assertThat(tls.newHandler()).isPresent();
        assertThat(tls.notAfter().orElseThrow()).isAfter(Instant.parse("2026-01-01T00:00:00Z"));
        assertThat(log.messages()).hasSize(1);
        assertThat(log.messages().get(0)).contains("CN=first", chain.toString());
    }

    @Test
    void disabledTlsReadsNothingAndHasNoHandler() throws Exception {
        Files.delete(chain);

        ServerTls tls = ServerTls.load(TlsSettings.of(TlsMode.DISABLED, files()));

        assertThat(tls.newHandler()).isEmpty();
        assertThat(tls.lookAgain()).isEqualTo(Look.UNCHANGED);
    }

    @Test
    void withoutFilesACertificateIsMadeForTheFirstTlsClient() throws Exception {
        ServerTls tls = ServerTls.load(TlsSettings.selfSigned(TlsMode.PERMISSIVE));

        assertThat(tls.notAfter()).isEmpty();
        assertThat(tls.prepared()).succeedsWithin(TIMEOUT);
        assertThat(tls.newHandler()).isPresent();
        assertThat(tls.hasFiles()).isFalse();
        assertThat(tls.lookAgain()).isEqualTo(Look.UNCHANGED);
        assertThat(log.messages()).hasSize(1);
    }

    @Test
    void theCertificateIsMadeAtOnceWhenTlsIsEnforced() throws Exception {
        ServerTls tls = ServerTls.load(TlsSettings.selfSigned(TlsMode.ENFORCING));

        assertThat(tls.prepared()).isCompleted();
        assertThat(tls.newHandler()).isPresent();
    }

    @Test
    void missingFilesAreRefusedWithKeyAndFile() throws IOException {
        Files.delete(key);

        assertThatThrownBy(() -> ServerTls.load(settings()))
                .isInstanceOf(TlsFault.class)
                .hasMessage("the.key " + key + ": there is no such file");
    }

    @Test
    void aChainThatIsNoneIsRefusedWithKeyAndFile() throws IOException {
        for (String bad : List.of("", "text", half(chain))) {
            Files.writeString(chain, bad);

            assertThatThrownBy(() -> ServerTls.load(settings()))
                    .isInstanceOf(TlsFault.class)
                    .hasMessageStartingWith("the.chain " + chain + ": holds no certificate")
                    .hasMessageNotContaining("\n");
        }
    }

    @Test
    void aKeyThatIsNoneIsRefusedWithKeyAndFile() throws IOException {
        for (String bad : List.of("", "text", half(key), Files.readString(chain))) {
            Files.writeString(key, bad);

            assertThatThrownBy(() -> ServerTls.load(settings()))
                    .isInstanceOf(TlsFault.class)
                    .hasMessageStartingWith("the.key " + key + ": holds no private key")
                    .hasMessageNotContaining("\n");
        }
    }

    @Test
    void aFileInUtf16IsRefusedWithThatCause() throws IOException {
        Files.writeString(key, Files.readString(key), StandardCharsets.UTF_16);

        assertThatThrownBy(() -> ServerTls.load(settings())).hasMessageStartingWith("the.key " + key + ": is UTF-16");
    }

    @Test
    void aFileTooLongForACertificateIsNotReadWhole() throws IOException {
        Files.write(chain, new byte[2 << 20]);

        assertThatThrownBy(() -> ServerTls.load(settings()))
                .isInstanceOf(TlsFault.class)
                .hasMessageContaining("1048576 bytes");
    }

    @Test
    void aKeyOfAnotherCertificateIsRefused() throws Exception {
        replace(key, PemFiles.make(directory, "other").key());

        assertThatThrownBy(() -> ServerTls.load(settings()))
                .isInstanceOf(TlsFault.class)
                .hasMessageContainingAll("the.chain " + chain, "the.key " + key, "does the key belong");
    }

    @Test
    void protocolsAndCiphersThatDoNotExistAreRefused() {
        assertThatThrownBy(() -> ServerTls.load(limited(List.of("TLSv9"), List.of())))
                .isInstanceOf(TlsFault.class)
                .hasMessageContaining("TLSv9");
        assertThatThrownBy(() -> ServerTls.load(limited(List.of(), List.of("TLS_ROT13"))))
                .isInstanceOf(TlsFault.class)
                .hasMessageContaining("TLS_ROT13");
    }

    @Test
    void protocolsAreThoseAskedFor() throws Exception {
        ServerTls tls = ServerTls.load(limited(List.of("TLSv1.2"), List.of()));

        assertThat(tls.newHandler().orElseThrow().engine().getEnabledProtocols())
                .containsExactly("TLSv1.2");
    }

    @Test
    void trustedAuthoritiesAreReadOnlyToVerifyClients() throws Exception {
        NamedFile missing = new NamedFile("the.trust", directory.resolve("missing"));
        TlsFiles files = new TlsFiles(files().chain(), files().key(), Optional.empty(), Optional.of(missing));

        assertThat(ServerTls.load(TlsSettings.of(TlsMode.PERMISSIVE, files))).isNotNull();
        assertThatThrownBy(() -> ServerTls.load(new TlsSettings(
                        TlsMode.PERMISSIVE,
                        Optional.of(files),
                        ClientCertificates.REQUIRE,
                        true,
                        List.of(),
                        List.of())))
                .isInstanceOf(TlsFault.class)
                .hasMessage("the.trust " + missing.file() + ": there is no such file");
    }

    @Test
    void aNewPairIsTaken() throws Exception {
        ServerTls tls = ServerTls.load(settings());
        assertThat(tls.lookAgain()).isEqualTo(Look.UNCHANGED);
        PemFiles second = PemFiles.make(directory, "second");
        replace(chain, second.certificate());
        replace(key, second.key());

        assertThat(tls.lookAgain()).isEqualTo(Look.RENEWED);
        assertThat(tls.lookAgain()).isEqualTo(Look.UNCHANGED);
        assertThat(log.messages().get(1)).contains("CN=second");
    }

    @Test
    void aHalfWrittenPairIsComplainedOfOnceAndTheOldOneKept() throws Exception {
        ServerTls tls = ServerTls.load(settings());
        PemFiles second = PemFiles.make(directory, "second");
        replace(chain, second.certificate());
        Files.writeString(key, half(second.key()));

        assertThat(tls.lookAgain()).isEqualTo(Look.REFUSED);
        assertThat(tls.lookAgain()).isEqualTo(Look.UNCHANGED);
        assertThat(tls.newHandler()).isPresent();
        assertThat(warnings()).hasSize(1);
        assertThat(warnings().get(0)).contains("the.key " + key);

        replace(key, second.key());
        assertThat(tls.lookAgain()).isEqualTo(Look.RENEWED);
        assertThat(warnings()).hasSize(1);
    }

    @Test
    void aFileThatGoesAndComesBackIsComplainedOfEachTimeItGoes() throws Exception {
        ServerTls tls = ServerTls.load(settings());
        String content = Files.readString(chain);
        for (int times = 1; times <= 2; times++) {
            Files.delete(chain);
            assertThat(tls.lookAgain()).isEqualTo(Look.REFUSED);
            assertThat(tls.lookAgain()).isEqualTo(Look.UNCHANGED);
            Files.writeString(chain, content);
            assertThat(tls.lookAgain()).isEqualTo(Look.UNCHANGED);
            assertThat(warnings()).hasSize(times);
        }
    }

    @Test
    void thePasswordIsNotShown() {
        TlsFiles files = new TlsFiles(files().chain(), files().key(), Optional.of("hunter2"), Optional.empty());

        assertThat(TlsSettings.of(TlsMode.PERMISSIVE, files).toString()).doesNotContain("hunter2");
    }

    private TlsSettings settings() {
        return TlsSettings.of(TlsMode.PERMISSIVE, files());
    }

    private TlsSettings limited(List<String> protocols, List<String> ciphers) {
        return new TlsSettings(
                TlsMode.PERMISSIVE, Optional.of(files()), ClientCertificates.NONE, false, protocols, ciphers);
    }

    private TlsFiles files() {
        return new TlsFiles(
                new NamedFile("the.chain", chain), new NamedFile("the.key", key), Optional.empty(), Optional.empty());
    }

    private List<String> warnings() {
        return log.messages(Level.WARN);
    }

    private static String half(Path file) throws IOException {
        String content = Files.readString(file);
        return content.substring(0, content.length() / 2);
    }

    private static void replace(Path file, Path by) throws IOException {
        Files.copy(by, file, StandardCopyOption.REPLACE_EXISTING);
    }
}
