package io.github.raftns.namesrv.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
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

    private String start(String name, String text) throws Exception {
        NodeConfig config = ConfigFile.read(Files.writeString(home.resolve(name), text), home, new Properties());
        config.directoryOwner().orElseThrow().write(Files.createDirectories(config.dataDirectory()));
        return config.dataDirectory().getFileName().toString();
    }
}
