package io.github.raftns.namesrv.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.rpc.tls.ClientCertificates;
import io.github.raftns.rpc.tls.NamedFile;
import io.github.raftns.rpc.tls.TlsFiles;
import io.github.raftns.rpc.tls.TlsMode;
import io.github.raftns.rpc.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsPropertiesTest {
    @TempDir
    private Path directory;

    private final Properties system = new Properties();
    private Path file;

    @BeforeEach
    void nameAFile() throws IOException {
        file = Files.writeString(directory.resolve("tls.properties"), "");
        system.setProperty("tls.config.file", file.toString());
    }

    @Test
    void withoutAnyPropertyTlsIsAsTheStockServerHasIt() throws Exception {
        assertThat(apply().tls()).isEqualTo(TlsSettings.selfSigned(TlsMode.PERMISSIVE));
        assertThat(apply().warnings()).isEmpty();
    }

    @Test
    void aFileAsOperatorsHaveItIsRead() throws Exception {
        system.setProperty("tls.server.mode", "enforcing");
        write(
                "tls.test.mode.enable=false",
                "tls.server.need.client.auth=require",
                "tls.server.keyPath=/etc/mq/server.key",
                "tls.server.keyPassword=secret",
                "tls.server.certPath=/etc/mq/server.pem",
                "tls.server.authClient=true",
                "tls.server.trustCertPath=/etc/mq/ca.pem",
                "tls.protocols=TLSv1.3, TLSv1.2",
                "tls.ciphers=TLS_AES_128_GCM_SHA256",
                "tls.client.authServer=true",
                "tls.client.trustCertPath=/etc/mq/ca.pem");

        assertThat(apply().tls())
                .isEqualTo(new TlsSettings(
                        TlsMode.ENFORCING,
                        Optional.of(new TlsFiles(
                                new NamedFile("tls.server.certPath", Path.of("/etc/mq/server.pem")),
                                new NamedFile("tls.server.keyPath", Path.of("/etc/mq/server.key")),
                                Optional.of("secret"),
                                Optional.of(new NamedFile("tls.server.trustCertPath", Path.of("/etc/mq/ca.pem"))))),
                        ClientCertificates.REQUIRE,
                        true,
                        List.of("TLSv1.3", "TLSv1.2"),
                        List.of("TLS_AES_128_GCM_SHA256")));
        assertThat(apply().warnings()).isEmpty();
    }

    @Test
    void theUsualFileMayBeMissingButNotUnreadable() throws Exception {
        system.remove("tls.config.file");

        assertThat(apply(directory.resolve("missing")).tls()).isEqualTo(TlsSettings.selfSigned(TlsMode.PERMISSIVE));
        // Nobody can tell what lies below a link to itself, not even root.
        Path loop = directory.resolve("loop");
        Path hidden = Files.createSymbolicLink(loop, loop).resolve("tls.properties");
        assertThatThrownBy(() -> apply(hidden))
                .isInstanceOf(ConfigFault.class)
                .hasMessageContaining(hidden + " cannot be read");
    }

    @Test
    void theFileWinsOverSystemProperties() throws Exception {
        system.setProperty("tls.test.mode.enable", "false");
        system.setProperty("tls.server.certPath", "/a");
        system.setProperty("tls.server.keyPath", "/b");
        write("tls.server.keyPath=/c");

        TlsFiles files = apply().tls().files().orElseThrow();
        assertThat(files.chain().file()).isEqualTo(Path.of("/a"));
        assertThat(files.key().file()).isEqualTo(Path.of("/c"));
        assertThat(apply().warnings()).singleElement().asString().contains("-Dtls.server.keyPath is ignored");
    }

    @Test
    void theModeIsNotReadFromTheFileAndThatIsSaid() throws Exception {
        write("tls.server.mode=enforcing");

        assertThat(apply().tls().mode()).isEqualTo(TlsMode.PERMISSIVE);
        assertThat(apply().errors().all())
                .singleElement()
                .asString()
                .startsWith(file + ":1: tls.server.mode has no effect in this file");
    }

    @Test
    void filesThatTestModeLeavesUnusedAreWarnedOf() throws Exception {
        write("tls.server.certPath=/a", "tls.server.keyPath=/b");

        assertThat(apply().tls().files()).isEmpty();
        assertThat(apply().warnings()).singleElement().asString().startsWith("tls.test.mode.enable is true");
    }

    @Test
    void noSecretIsShown() throws Exception {
        write("tls.test.mode.enable=false", "tls.server.keyPath=/a", "tls.server.certPath=/b");
        system.setProperty("tls.server.keyPassword", "s3cret");
        system.setProperty("tls.server.keyPasswort", "s3cret");

        assertThat(apply().effective().toString()).doesNotContain("s3cret");
        assertThat(apply().errors().all())
                .anyMatch(warning -> warning.contains("unknown key tls.server.keyPasswort"))
                .noneMatch(warning -> warning.contains("s3cret"));
    }

    @Test
    void unknownKeysAreWarnedOfWithTheNearestKnownOne() throws Exception {
        write("tls.server.certpaths=/a");
        system.setProperty("tls.server.modus", "enforcing");
        system.setProperty("tls.keystoreOfAnotherProgram", "x");

        assertThat(apply().warnings())
                .contains(
                        "system property -Dtls.keystoreOfAnotherProgram: unknown key tls.keystoreOfAnotherProgram is ignored");
        assertThat(apply().errors().mistypedKeys())
                .anyMatch(warning -> warning.startsWith(file + ":1: unknown key tls.server.certpaths")
                        && warning.endsWith("tls.server.certPath"))
                .anyMatch(warning -> warning.startsWith("system property -Dtls.server.modus: unknown key"));
    }

    @ParameterizedTest
    @CsvSource({
        "tls.server.mode, strict, 'disabled, permissive or enforcing'",
        "tls.test.mode.enable, no, true or false",
        "tls.server.need.client.auth, always, 'none, optional or require'",
        "tls.server.authClient, 1, true or false"
    })
    void aWrongValueIsNamedWithKeyValueAndForm(String key, String value, String form) {
        system.setProperty(key, value);

        assertThatThrownBy(this::apply)
                .isInstanceOf(ConfigFault.class)
                .hasMessage("system property -D" + key + ": " + key + "=" + value + " is wrong; expected " + form);
    }

    @Test
    void withoutTestModeBothFilesMustBeNamed() throws Exception {
        write("tls.test.mode.enable=false", "tls.server.certPath=/a");

        assertThatThrownBy(this::apply)
                .isInstanceOf(ConfigFault.class)
                .hasMessage(
                        file
                                + ":1: tls.server.keyPath is missing; expected a file in PEM, as tls.test.mode.enable is false");
        system.setProperty("tls.server.mode", "disabled");
        assertThat(apply().tls()).isEqualTo(TlsSettings.disabled());
    }

    @Test
    void aNamedFileThatIsMissingIsRefused() {
        system.setProperty("tls.config.file", "/nowhere/tls.properties");

        assertThatThrownBy(this::apply)
                .isInstanceOf(ConfigFault.class)
                .hasMessageStartingWith(
                        "system property -Dtls.config.file: TLS configuration file /nowhere/tls.properties does not exist");
    }

    private NodeConfig apply() throws ConfigFault {
        return apply(directory.resolve("missing"));
    }

    private NodeConfig apply(Path defaultFile) throws ConfigFault {
        return ConfigReader.read(
                Optional.empty(),
                new ProcessInputs(Map.of(), system, Map.of(), directory, () -> "host", Optional.of(defaultFile)));
    }

    private void write(String... lines) throws IOException {
        Files.write(file, List.of(lines));
    }
}
