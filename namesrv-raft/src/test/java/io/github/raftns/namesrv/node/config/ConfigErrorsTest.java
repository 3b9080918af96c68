package io.github.raftns.namesrv.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigErrorsTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({
        "raft.acessPolicy, raft.accessPolicy",
        "accessPolicy, raft.accessPolicy",
        "raft.access-policy, raft.accessPolicy",
        "raft.tls.Mode, raft.tls.mode",
        "raft.boostrap, raft.bootstrap",
        "raft.takeoverFrom, raft.takeOverFrom",
        "raft.restoreForm, raft.restoreFrom",
        "raft.peer, raft.peers",
        "tls.sever.mode, tls.server.mode"
    })
    void aNearMissOfACriticalKeyIsAnErrorInEverySource(String typed, String meant) throws Exception {
        for (Invocation start :
                List.of(new Invocation(home).file(typed + "=x"), new Invocation(home).option(typed, "x"))) {
            assertThat(start.read().errors().mistypedKeys())
                    .singleElement()
                    .asString()
                    .contains(typed, "is " + meant);
        }
    }

    @Test
    void aMistypedEnvironmentVariableIsAnError() throws Exception {
        assertThat(new Invocation(home)
                        .variable("RAFTNS_ACCESS_POLICY", "x")
                        .read()
                        .errors()
                        .mistypedKeys())
                .singleElement()
                .asString()
                .contains("RAFTNS_RAFT_ACCESS_POLICY");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "raft.snapshotIntervall",
                "brokerIP1",
                "namesrvAddr",
                "aclEnable",
                "controllerDLegerPeers",
                "jRaftInitConf"
            })
    void anotherUnknownKeyIsOnlyAWarning(String key) throws Exception {
        NodeConfig config = new Invocation(home).file(key + "=x").read();

        assertThat(config.errors().all()).isEmpty();
        assertThat(config.warnings()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "tls.server.need.client.auth=require, tls.test.mode.enable",
        "tls.server.authClient=true, tls.test.mode.enable",
        "tls.server.mode=enforcing, RAFTNS_TLS_SERVER_MODE"
    })
    void aDemandWithoutEffectIsAnErrorInEitherFile(String line, String advice) throws Exception {
        assertThat(new Invocation(home).file(line).read().errors().ignoredDemands())
                .hasSize(1);

        Files.writeString(home.resolve("tls.properties"), line);
        assertThat(new Invocation(home).read().errors().ignoredDemands())
                .singleElement()
                .asString()
                .contains(advice);
    }

    @Test
    void anIgnoredLineIsNoErrorIfAnotherSourceDemandsTheSame() throws Exception {
        Files.writeString(home.resolve("tls.properties"), "tls.server.mode=enforcing");

        assertThat(new Invocation(home)
                        .property("tls.server.mode", "enforcing")
                        .read()
                        .errors()
                        .all())
                .isEmpty();
    }

    @Test
    void aMistypedPrefixIsFoundAmongOtherSystemProperties() throws Exception {
        Invocation start =
                new Invocation(home).property("tsl.server.mode", "enforcing").property("https.protocols", "TLSv1.3");

        assertThat(start.read().errors().mistypedKeys())
                .singleElement()
                .asString()
                .contains("is tls.server.mode");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tls.config.file=/etc/other.properties", "tls.test.mode.enable=false"})
    void aKeyThatWouldEndTlsTestModeIsAnErrorInTheNodesFile(String line) throws Exception {
        assertThat(new Invocation(home).file(line).read().errors().ignoredDemands())
                .hasSize(1);
    }
}
