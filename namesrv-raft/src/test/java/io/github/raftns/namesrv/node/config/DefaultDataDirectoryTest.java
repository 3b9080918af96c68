package io.github.raftns.namesrv.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

class DefaultDataDirectoryTest {
    @TempDir
    private Path home;

    @Test
    void nodesOnDifferentPortsGetDifferentDirectories() throws Exception {
        assertThat(start("b", "listenPort=9877")).isEqualTo("raftns-1@9877");
        assertThat(start("a", "")).isEqualTo("raftns-1");
    }

    @Test
    void aNodeKeepsItsDirectoryWhenItsPortChangesItsFileMovesOrItGetsPeers() throws Exception {
        String first = start("a", "listenPort=9877");

        assertThat(start("a", "listenPort=9878")).isEqualTo(first);
        assertThat(start("moved", "listenPort=9878")).isEqualTo(first);
        assertThat(start("moved", "listenPort=9878\nraft.peers=1=127.0.0.1:9878:19878"))
                .isEqualTo(first);
        assertThat(start("b", "listenPort=9877")).isNotEqualTo(first);
    }

    @Test
    void nodesThatExchangeTheirPortsKeepTheirDirectories() throws Exception {
        List<String> before = List.of(start("a", "listenPort=9876"), start("b", "listenPort=9877"));

        assertThat(List.of(start("a", "listenPort=9877"), start("b", "listenPort=9876")))
                .isEqualTo(before);
    }

    @Test
    void aUserWithoutAnAccountGetsItsDirectoryBelowTheVariableHome() throws Exception {
        NodeConfig config = withoutAccount(home).read();

        assertThat(config.dataDirectory()).isEqualTo(home.resolve("namesrv/raftns-1"));
        assertThat(config.warnings()).noneMatch(warning -> warning.contains("raft.dataDir"));
    }

    @Test
    void dataThatAnOlderJavaPutIntoTheWorkingDirectoryStaysInUseWithAWarning() throws Exception {
        Path existing = Files.createDirectories(home.resolve("?/namesrv/raftns-1"));

        NodeConfig config = withoutAccount(home).read();

        assertThat(config.dataDirectory()).isEqualTo(existing);
        assertThat(config.warnings()).anyMatch(warning -> warning.contains("set raft.dataDir"));
    }

    @Test
    void anotherNodesDataInTheHomeDoesNotHideThatInTheWorkingDirectory() throws Exception {
        Path existing = Files.createDirectories(home.resolve("?/namesrv/raftns-1"));
        Files.createDirectories(home.resolve("namesrv/raftns-2"));

        assertThat(withoutAccount(home).read().dataDirectory()).isEqualTo(existing);
    }

    @Test
    void aUserWithoutAWritableHomeIsToldToSetTheDirectory() throws Exception {
        NodeConfig config = withoutAccount(home.resolve("missing")).read();

        assertThat(config.dataDirectory()).isEqualTo(home.resolve("?/namesrv/raftns-1"));
        assertThat(config.warnings()).anyMatch(warning -> warning.contains("set raft.dataDir"));
    }

    @Test
    @EnabledIfSystemProperty(named = "sun.jnu.encoding", matches = "UTF-8")
    void aDirectoryOutsideAsciiNeedsALocaleWithUtf8() throws Exception {
        Path chinese = home.resolve("消息");

        assertThatThrownBy(new Invocation(chinese).property("sun.jnu.encoding", "GBK")::read)
                .hasMessageContainingAll("locale (GBK)", "LC_ALL=C.UTF-8", "raft.dataDir");
        assertThat(new Invocation(chinese).read().dataDirectory()).startsWithRaw(chinese);
        assertThat(new Invocation(home)
                        .property("sun.jnu.encoding", "GBK")
                        .read()
                        .dataDirectory())
                .startsWithRaw(home);
    }

    /** Returns what the JVM reports for a user id without an account, whose working directory is {@code home}. */
    private Invocation withoutAccount(Path variable) {
        return new Invocation(variable)
                .variable("HOME", variable.toString())
                .property("user.name", "?")
                .property("user.dir", home.toString());
    }

    private String start(String name, String text) throws Exception {
        NodeConfig config = ConfigFile.read(Files.writeString(home.resolve(name), text), home, new Properties());
        config.directoryOwner().orElseThrow().write(Files.createDirectories(config.dataDirectory()));
        return config.dataDirectory().getFileName().toString();
    }
}
