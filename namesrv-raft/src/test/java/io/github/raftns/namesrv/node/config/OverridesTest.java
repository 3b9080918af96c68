package io.github.raftns.namesrv.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.rpc.tls.TlsFiles;
import io.github.raftns.rpc.tls.TlsMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OverridesTest {
    @TempDir
    Path home;

    private Invocation start;

    @BeforeEach
    void begin() {
        start = new Invocation(home);
    }

    @Test
    void everyKeyHasAVariableOfItsOwn() {
        assertThat(Stream.concat(Settings.all().keySet().stream(), TlsProperties.all().keySet().stream())
                        .map(Overrides::variable))
                .doesNotHaveDuplicates()
                .contains("RAFTNS_LISTEN_PORT", "RAFTNS_RAFT_DATA_DIR", "RAFTNS_USE_TLS", "RAFTNS_TLS_SERVER_KEY_PATH");
    }

    @Test
    void aPodNeedsNoFile() throws Exception {
        NodeConfig config = start.variable("RAFTNS_RAFT_NODE_ID_FROM_HOST_NAME", "true")
                .variable("RAFTNS_RAFT_CLUSTER_ID", "5a0e6f0e-6c5f-4e9c-9a57-0d6f6d3c1b2a")
                .variable("RAFTNS_RAFT_PEERS", "raftns-0=a:9876:19876,raftns-1=b:9876:19876,raftns-2=c:9876:19876")
                .variable("RAFTNS_RAFT_DATA_DIR", "/data")
                .read();

        assertThat(config.self().remoting()).hasToString("c:9876");
        assertThat(config.dataDirectory()).isEqualTo(Path.of("/data"));
        assertThat(config.warnings()).isEmpty();
        assertThat(config.values().linesWithOrigins())
                .contains(
                        "raft.nodeId=raftns-2  # derived from the host name raftns-2.raftns.example",
                        "raft.httpPort=29876  # derived from listenPort",
                        "listenPort=9876  # default");
    }

    @Test
    void eachSourceWinsOverTheWeakerOnesUnlessItIsEmpty() throws Exception {
        start.file("# ports\nlistenPort=1001\n").variable("RAFTNS_LISTEN_PORT", "");
        assertShown("listenPort=1001  # " + home.resolve("node.properties") + ":2");
        start.variable("RAFTNS_LISTEN_PORT", "1002");
        assertShown("listenPort=1002  # variable RAFTNS_LISTEN_PORT");
        start.property("listenPort", "1003");
        assertShown("listenPort=1003  # system property -DlistenPort");
        start.option("listenPort", "1004");
        assertShown("listenPort=1004  # option -DlistenPort");
    }

    @Test
    void theDataDirectoryOfAnImageAppliesOnlyIfTheFileNamesNone() throws Exception {
        start.variable("RAFTNS_DEFAULT_DATA_DIR", "/var/lib/raftns/data");
        assertShown("raft.dataDir=/var/lib/raftns/data  # derived from variable RAFTNS_DEFAULT_DATA_DIR");
        assertThat(start.read().dataDirectory()).isEqualTo(Path.of("/var/lib/raftns/data"));
        assertThat(start.read().warnings()).isEmpty();

        assertThat(start.file("raft.dataDir=/data").read().dataDirectory()).isEqualTo(Path.of("/data"));
    }

    @Test
    void theStrongerOfAnIdAndTheHostNameDecides() throws Exception {
        start.file("raft.nodeId=7\nraft.nodeIdFromHostName=true\n");
        assertThatThrownBy(start::read).hasMessageContaining("raft.nodeId is 7, but raft.nodeIdFromHostName=true");
        start.variable("RAFTNS_RAFT_NODE_ID_FROM_HOST_NAME", "true");
        assertThat(start.read().self().id()).hasToString("raftns-2");
        start.option("raft.nodeId", "8");
        assertThat(start.read().self().id()).hasToString("8");
    }

    @Test
    void aFaultNamesTheVariablesAndOptionsInvolved() {
        start.variable("RAFTNS_LISTEN_PORT", "many");
        assertThatThrownBy(start::read).hasMessageStartingWith("variable RAFTNS_LISTEN_PORT: listenPort=many is wrong");
        start.variable("RAFTNS_LISTEN_PORT", "1001").option("raft.peers", "1=a:1002:1003");
        assertThatThrownBy(start::read)
                .hasMessageStartingWith("variable RAFTNS_LISTEN_PORT and option -Draft.peers: listenPort is 1001 but");
    }

    @Test
    void unknownNamesAreReportedWithTheNearestOne() throws Exception {
        start.variable("RAFTNS_DATA_DIR", "/data")
                .variable("RAFTNS_HAEP", "2g")
                .variable("RAFTNS_PORT", "9876")
                .option("listenprot", "1");

        assertThat(start.read().warnings())
                .containsExactly(
                        "option -Dlistenprot: unknown key listenprot is ignored; the nearest known one is listenPort",
                        "unknown variable RAFTNS_DATA_DIR is ignored; the nearest known one is RAFTNS_RAFT_DATA_DIR",
                        "unknown variable RAFTNS_HAEP is ignored; the nearest known one is RAFTNS_HEAP",
                        "unknown variable RAFTNS_PORT is ignored; the nearest known one is RAFTNS_LISTEN_PORT");
    }

    @Test
    void theVariablesOfKubernetesAndOfTheScriptsAreIgnoredSilently() throws Exception {
        start.variable("RAFTNS_PORT", "tcp://127.0.0.1:9876")
                .variable("RAFTNS_RAFT_HTTP_PORT", "tcp://127.0.0.1:80")
                .variable("RAFTNS_SERVICE_HOST", "127.0.0.1")
                .variable("RAFTNS_SERVICE_PORT_REMOTING", "9876")
                .variable("RAFTNS_HTTP_PORT_29876_TCP_PROTO", "tcp");
        try (Stream<Path> files = Files.walk(Path.of(System.getProperty("raftns.basedir"), "bin"))) {
            for (Path script : files.filter(Files::isRegularFile).toList()) {
                Pattern.compile("\\$\\{?(RAFTNS_[A-Z_]+)")
                        .matcher(Files.readString(script))
                        .results()
                        .forEach(use -> start.variable(use.group(1), ""));
            }
        }

        assertThat(start.read().warnings()).isEmpty();
        assertThat(start.read().httpPort()).isEqualTo(29_876);
    }

    @Test
    void variablesWinOverTheTlsFileAndThePasswordStaysHidden() throws Exception {
        Files.writeString(
                home.resolve("tls.properties"),
                "\ufefftls.test.mode.enable=false\ntls.server.certPath=~/a.pem # new\ntls.server.keyPath=/b\n");
        NodeConfig config = start.variable("RAFTNS_TLS_SERVER_MODE", "enforcing")
                .variable("RAFTNS_TLS_SERVER_KEY_PATH", "/c")
                .variable("RAFTNS_TLS_SERVER_KEY_PASSWORD", "'open #sesame'")
                .read();

        TlsFiles files = config.tls().files().orElseThrow();
        assertThat(config.tls().mode()).isEqualTo(TlsMode.ENFORCING);
        assertThat(files.chain().file()).isEqualTo(home.resolve("a.pem"));
        assertThat(files.key().file()).isEqualTo(Path.of("/c"));
        assertThat(config.warnings())
                .singleElement()
                .asString()
                .contains("as it is written")
                .doesNotContain("sesame");
        assertShown("tls.server.keyPassword=******  # variable RAFTNS_TLS_SERVER_KEY_PASSWORD");
        assertThat(config.effective()).doesNotContainKey("tls.server.mode");
    }

    @Test
    void aRefusedUpdateNamesTheVariableToChange() throws Exception {
        ChangeRules rules = start.variable("RAFTNS_LISTEN_PORT", "1001").read().changeRules();

        assertThatThrownBy(() -> rules.parseChanges(new TreeMap<>(Map.of("listenPort", "1002"))))
                .hasMessageContaining("change it in the node's variable RAFTNS_LISTEN_PORT");
    }

    private void assertShown(String line) throws ConfigFault {
        assertThat(start.read().values().linesWithOrigins()).contains(line);
    }
}
