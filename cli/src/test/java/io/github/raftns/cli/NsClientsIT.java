package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.wire.ClientGroup;
import io.github.raftns.rpc.wire.ClientList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NsClientsIT {
    private static final ClientGroup OLD = ClientGroup.newBuilder()
            .setHost("127.0.0.9")
            .setKind("application")
            .setLanguage("JAVA")
            .setVersion("4.7.1")
            .setStaysOnHungNode(true)
            .setConnections(2)
            .build();
    private static final ClientList TWO_OLD = ClientList.newBuilder()
            .addGroups(OLD)
            .setConnections(3)
            .setUnused(1)
            .setApplications(2)
            .setStayingOnHungNode(2)
            .build();

    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @Test
    void theListsOfAllNodesAreAddedUp() {
        cluster.node(1).clients = ClientList.newBuilder()
                .addGroups(
                        OLD.toBuilder().setHost("127.0.0.2").setAgent("0.3.0").setStaysOnHungNode(false))
                .setConnections(2)
                .setApplications(2)
                .setWithAgent(2)
                .build();
        cluster.node(2).clients = TWO_OLD;
        cluster.node(3).clients = TWO_OLD;

        Ns ns = Ns.ask(List.of(cluster.node(3)), "clients");

        assertThat(ns.code()).isZero();
        assertThat(ns.lines())
                .containsExactly(
                        "HOST       KIND         LANGUAGE  VERSION  AGENT  CONNECTIONS  NODES  WARNING",
                        "127.0.0.9  application  JAVA      4.7.1    -      4            2,3    stays on a hung node",
                        "127.0.0.2  application  JAVA      4.7.1    0.3.0  2            1      -",
                        "",
                        "connections: 8 in all, 2 unused, 6 from applications, 2 with the agent");
        assertThat(ns.err()).startsWith("ns: warning: 4 of the applications' connections would stay");
    }

    @Test
    void anOlderNodeAndAFailingOneAreNamed() {
        cluster.node(1).clients = TWO_OLD;
        cluster.node(2).clients = null;
        cluster.node(3).broken = true;

        Ns ns = Ns.ask(cluster.all(), "clients", "--json");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.out())
                .contains(
                        "\"staysOnHungNode\":true",
                        "\"nodes\":[\"1\"],\"missing\":[",
                        "\"nodeId\":\"2\"",
                        "\"nodeId\":\"3\"");
        assertThat(ns.err())
                .containsPattern("node 2 .* are missing: .*an older one")
                .contains("the clients of node 3");
    }

    @Test
    void withoutAnyListNoEmptyTableIsPrinted() {
        cluster.all().forEach(node -> node.clients = null);

        Ns ns = Ns.ask(cluster.all(), "clients");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.out()).isEmpty();
        assertThat(ns.err()).contains("an older one");
    }
}
