package io.github.raftns.namesrv.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MissingPeersTest {
    private static final String ENABLED = "enableControllerInNamesrv=true\n";
    private static final String DLEDGER = "controllerDLegerPeers=n0-ns-a:9878;n1-ns-b:9878;n2-ns-c:9878\n";
    private static final String SECOND = ENABLED + DLEDGER + "controllerDLegerSelfId=n1\n";

    @TempDir
    private Path home;

    @Test
    void aFirstStartIsRefusedWithTheLinesToAdd() throws Exception {
        assertThat(refusal(SECOND))
                .contains("node.properties:2: controllerDLegerPeers lists 3 controllers")
                .containsPattern("\nraft.clusterId=[0-9a-f-]{36}\n")
                .endsWith("""

                        raft.nodeId=n1
                        raft.peers=n0=ns-a:9876:19878,n1=ns-b:9876:19878,n2=ns-c:9876:19878
                        raft.controllerPort=9878""");
    }

    @Test
    void jraftKeepsItsRaftPortsAndItsPortForBrokers() throws Exception {
        String file = ENABLED + DLEDGER + """
                controllerType=jRaft
                jRaftServerId=b:9880
                jRaftInitConf=c:9880,a:9880,b:9880
                jRaftControllerRPCAddr=c:9772,a:9770,b:9771
                """;

        assertThat(refusal(file)).contains("jRaftInitConf lists 3 controllers").endsWith("""

                        raft.nodeId=n1
                        raft.peers=n0=a:9876:9880,n1=b:9876:9880,n2=c:9876:9880
                        raft.controllerPort=9771""");
    }

    @Test
    void theFilesOfRocketmqsExampleOnOneHostGetOneClusterIdAndTheSameRaftAddresses() throws Exception {
        List<NodeConfig> nodes = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            String file = ENABLED + "listenPort=" + (9876 + 10 * node) + "\ncontrollerDLegerSelfId=n" + node
                    + "\ncontrollerDLegerPeers=n0-127.0.0.1:9878;n1-127.0.0.1:9868;n2-127.0.0.1:9858\n";
            nodes.add(read(file + refusal(file).split("\n", 2)[1]));
        }

        assertThat(nodes).extracting(node -> node.failover().port()).containsExactly(9878, 9868, 9858);
        assertThat(nodes).allSatisfy(node -> {
            assertThat(node.errors().all()).isEmpty();
            assertThat(node.clusterId()).isEqualTo(nodes.get(0).clusterId());
            assertThat(node.members())
                    .extracting(Member::raft)
                    .isEqualTo(nodes.stream().map(each -> each.self().raft()).toList());
        });
    }

    @Test
    void theOrderOfTheListDoesNotChangeTheLines() throws Exception {
        assertThat(refusal(SECOND.replace("n0-ns-a:9878;n1-ns-b:9878", "n1-ns-b:9878, n0-ns-a:9878")))
                .isEqualTo(refusal(SECOND));
    }

    @Test
    void aClusterIdAndAPortThatAreSetAreKept() throws Exception {
        assertThat(refusal(SECOND + "raft.controllerPort=9000\nraft.clusterId=f0000000-0000-4000-8000-000000000000"))
                .contains("raft.peers=")
                .doesNotContain("raft.controllerPort=", "raft.clusterId=");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                DLEDGER,
                DLEDGER + "controllerDLegerSelfId=n7",
                "controllerDLegerSelfId=n0\ncontrollerDLegerPeers=a:9878;b:9878",
                "controllerDLegerSelfId=n0\ncontrollerDLegerPeers=n0-a:9878;n0-b:9878",
                "controllerDLegerSelfId=n0\ncontrollerDLegerPeers=n0-a:9878;n1-b:port",
                "jRaftServerId=a:9880\njRaftInitConf=a:9880,b:9880"
            })
    void keysFromWhichNoLinesFollowAreRefusedWithTheNamesOfTheSettings(String keys) throws Exception {
        assertThat(refusal(ENABLED + keys))
                .hasLineCount(1)
                .contains("set raft.clusterId, raft.nodeId, raft.peers and raft.controllerPort");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                DLEDGER,
                ENABLED + "controllerDLegerPeers=n0-a:9878;",
                ENABLED + "controllerDLegerPeers=n0-a:9878\njRaftInitConf=a:9880,b:9880,c:9880",
                SECOND + "raft.peers=1=127.0.0.1:9876:19876"
            })
    void aFileThatEmbedsAtMostOneControllerOrHasPeersIsAccepted(String file) throws Exception {
        assertThat(read(file).errors().all()).isEmpty();
        assertThat(read(file).errors().firstStartRefusal()).isEmpty();
    }

    @Test
    void aNodeWithDataGetsOneLineThatAlsoAsksForEmptyDirectories() throws Exception {
        assertThat(read(SECOND).errors().all())
                .singleElement()
                .asString()
                .hasLineCount(1)
                .contains("an empty data directory", " raft.nodeId=n1 raft.peers=");
    }

    @Test
    void theAdviceToAddTheControllerPortAlsoNamesThePeers() throws Exception {
        assertThat(read(SECOND).missingController().orElseThrow()).contains("raft.peers and raft.controllerPort=9878");
        assertThat(read(ENABLED).missingController().orElseThrow()).contains("the only NameServer, raft.peers");
    }

    private String refusal(String file) throws ConfigFault, IOException {
        return read(file).errors().firstStartRefusal().orElseThrow();
    }

    private NodeConfig read(String file) throws ConfigFault, IOException {
        return new Invocation(home).file(file).read();
    }
}
