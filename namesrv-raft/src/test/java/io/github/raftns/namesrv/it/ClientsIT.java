package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.testkit.RawFrame;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what {@code ns clients} and {@code /api/clients} say about connections to real nodes. */
@Timeout(120)
class ClientsIT {
    private static final int V4_7_1 = 355;
    private static final String TOPIC = "'topic':'orders'";

    private final List<RawConnection> connections = new ArrayList<>();

    @TempDir
    Path directory;

    private Cluster cluster;

    @AfterEach
    void close() throws IOException {
        for (RawConnection connection : connections) {
            connection.close();
        }
        cluster.close();
    }

    @Test
    void onlyOldJavaApplicationsWithoutTheAgentAreMarked() throws Exception {
        cluster = Cluster.start(directory, 1, Map.of());
        lookUp(connect("127.0.1.1", 1), "JAVA", 407);
        lookUp(connect("127.0.1.2", 1), "GO", 317);
        RawConnection broker = connect("127.0.1.3", 1);
        send(
                broker,
                RequestCode.QUERY_DATA_VERSION,
                "JAVA",
                V4_7_1,
                "'clusterName':'c','brokerName':'b','brokerId':'0','brokerAddr':'127.255.255.255:1'");
        lookUp(broker, "JAVA", V4_7_1);
        send(connect("127.0.1.4", 1), RequestCode.LOOKUP_ROUTE, "JAVA", 493, TOPIC + ",'raftns':'1'");
        send(connect("127.0.1.4", 1), RequestCode.NODE_STATUS, "JAVA", 493, "");
        connect("127.0.1.5", 1);
        byte[] proxyHeader = "PROXY TCP4 127.0.1.7 127.0.0.1 4000 9876\r\n".getBytes(StandardCharsets.US_ASCII);
        lookUp(connect("127.0.1.6", 1).add(proxyHeader), "JAVA", V4_7_1);

        assertThat(rows())
                .containsExactly(
                        "127.0.1.7 application JAVA 4.7.1 - 1 1 stays on a hung node",
                        "127.0.1.1 application JAVA 4.9.7 - 1 1 -",
                        "127.0.1.2 application GO #317 - 1 1 -",
                        "127.0.1.3 broker JAVA 4.7.1 - 1 1 -",
                        "127.0.1.4 raftns JAVA - - 2 1 -");
        Cluster.await(Cluster.WAIT_LIMIT)
                .untilAsserted(() -> assertThat(new Operator(cluster).run("clients", "--search", "go"))
                        .contains("127.0.1.2", "1 unused, 3 from applications, 0 with the agent")
                        .doesNotContain("JAVA"));
    }

    @Test
    void aConnectionHasTheAgentFromItsFirstCheckUntilItCloses() throws Exception {
        cluster = Cluster.start(directory, 1, Map.of());
        RawConnection application = connect("127.0.1.1", 1);
        lookUp(application, "JAVA", V4_7_1);
        check(application, "0.3.0");
        lookUp(application, "JAVA", V4_7_1);
        assertThat(rows()).containsExactly("127.0.1.1 application JAVA 4.7.1 0.3.0 1 1 -");

        application.close();
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> rows().isEmpty());
    }

    @Test
    void aRowShowsThePartsThatAllItsAgentsHaveLastReportedAndAMissingOneIsAWarning() throws Exception {
        cluster = Cluster.start(directory, 1, Map.of());
        String report = TOPIC + ",'raftns':'1','raftnsAgent':'0.5.0','raftnsParts':";
        RawConnection changing = connect("127.0.1.1", 1);
        for (RawConnection connection : List.of(changing, connect("127.0.1.1", 1))) {
            send(connection, RequestCode.LOOKUP_ROUTE, "JAVA", 407, report + "'nameservers,routes,sends,consumers'");
        }
        send(
                connect("127.0.1.1", 1),
                RequestCode.LOOKUP_ROUTE,
                "JAVA",
                407,
                TOPIC + ",'raftns':'1','raftnsAgent':'0.5.0'");
        assertThat(rows()).containsExactly("127.0.1.1 application JAVA 4.9.7 0.5.0 3 1 -");
        assertThat(new Operator(cluster).run("clients")).contains("the parts nameservers,routes,sends,consumers: 3");

        send(changing, RequestCode.LOOKUP_ROUTE, "JAVA", 407, report + "'nameservers,sends'");
        send(changing, RequestCode.LOOKUP_ROUTE, "JAVA", 407, report + "'<no list>'");

        assertThat(rows())
                .containsExactly(
                        "127.0.1.1 application JAVA 4.9.7 0.5.0 3 1 its agent's only active parts: nameservers,sends");
    }

    @Test
    void aProxyIsKnownByItsSyncerTopicOrByItsAgent() throws Exception {
        cluster = Cluster.start(directory, 1, Map.of());
        String syncerTopic = "'topic':'DefaultHeartBeatSyncerTopic'";
        String ofAgent = TOPIC + ",'raftns':'1','raftnsAgent':'0.4.0','raftnsProxy':";
        RawConnection withoutAgent = connect("127.0.1.1", 1);
        send(withoutAgent, RequestCode.LOOKUP_ROUTE, "JAVA", 407, syncerTopic);
        lookUp(withoutAgent, "JAVA", 407);
        lookUp(connect("127.0.1.1", 1), "JAVA", 407);
        send(connect("127.0.1.2", 1), RequestCode.LOOKUP_ROUTE, "JAVA", 407, ofAgent + "'local'");
        send(connect("127.0.1.3", 1), RequestCode.LOOKUP_ROUTE, "JAVA", 407, ofAgent + "'unknown'");
        send(connect("127.0.1.4", 1), RequestCode.LOOKUP_ROUTE, "JAVA", 407, syncerTopic + ",'raftns':'1'");

        assertThat(rows())
                .containsExactly(
                        "127.0.1.1 application JAVA 4.9.7 - 1 1 -",
                        "127.0.1.1 proxy/cluster JAVA 4.9.7 - 1 1 -",
                        "127.0.1.2 proxy/local JAVA 4.9.7 0.4.0 1 1 -",
                        "127.0.1.3 application JAVA 4.9.7 0.4.0 1 1 -",
                        "127.0.1.4 raftns JAVA - - 1 1 -");
        assertThat(new Operator(cluster)
                        .run("clients", "--json", "--search", "proxy")
                        .replace('"', '\''))
                .contains("'kind':'application'", "'proxy':'cluster'", "'proxy':'local'")
                .doesNotContain("127.0.1.3");
    }

    @Test
    void theAgentsVersionIsCutAndShownAsText() throws Exception {
        cluster = Cluster.start(directory, 1, Map.of());
        check(connect("127.0.1.1", 1), "\\u001b" + "x".repeat(30) + "\\ud83d\\ude00" + "y".repeat(400));

        assertThat(rows()).containsExactly("127.0.1.1 application JAVA 4.7.1 \\u001b" + "x".repeat(30) + "? 1 1 -");
    }

    @Test
    void theConsoleAddsUpAllNodesAndNamesOneThatIsDown() throws Exception {
        cluster = Cluster.start(directory, Map.of());
        for (int node : cluster.numbers()) {
            check(connect("127.0.1.1", node), "0.3.0");
            send(connect("127.0.1.2", node), RequestCode.CLUSTER_INFO, "JAVA", V4_7_1, "");
        }
        Cluster.await(Cluster.WAIT_LIMIT)
                .untilAsserted(
                        () -> assertThat(cluster.page(1, "/api/clients?limit=1").replace('"', '\''))
                                .contains(
                                        "'staysOnHungNode':true,'connections':3,'nodes':['1','2','3']}],'more':true",
                                        "'withAgent':3,'stayingOnHungNode':3",
                                        "'missing':[]"));

        cluster.kill(3);

        Cluster.await(Cluster.WAIT_LIMIT)
                .untilAsserted(() -> assertThat(cluster.page(1, "/api/clients").replace('"', '\''))
                        .contains("'nodes':['1','2'],'missing':[{'nodeId':'3'", "does not answer"));
        assertThat(new Operator(cluster).fail("clients")).contains("127.0.1.2", "the clients of node 3");
    }

    @Test
    void theReportsAtAllNodesAreAddedUpAndChangeNoRoute() throws Exception {
        cluster = Cluster.start(directory, Map.of());
        Broker broker = cluster.broker("b").withTopics("orders");
        for (int node : cluster.numbers()) {
            assertThat(broker.register(node).code()).isZero();
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.knows(node, "orders"));
        }
        EncodedBody route = cluster.route("orders");
        RawConnection first = connect("127.0.1.1", 1);
        report(first, "b,made-up,%zz", "b,made-up");
        report(connect("127.0.1.2", 2), "b" + ",made-up".repeat(250), "b"); // longer than any one name
        report(connect("127.0.1.0", 3), "b", ",");
        check(first, "0.4.0");

        String sentence = "b is avoided by 2 of 3 applications.";
        Operator operator = new Operator(cluster);
        assertThat(rows()).first().isEqualTo("127.0.1.1 application JAVA 4.7.1 0.4.0 1 1 avoids b");
        assertThat(operator.run("clients")).contains(sentence).doesNotContain("made-up");
        assertThat(operator.run("explain", "orders")).contains("avoided: b", sentence);
        for (String page : List.of("/api/problems", "/api/explain?topic=orders")) { // they leave out a slow member
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(cluster.page(3, page)).contains(sentence));
        }
        assertThat(cluster.page(1, "/metrics"))
                .contains("raftns_broker_avoiding_applications{broker=\"b\"} 1")
                .doesNotContain("made-up");
        assertThat(cluster.route("orders")).isEqualTo(route);

        report(first, ",", ",");
        assertThat(operator.run("clients")).contains("b is avoided by 1 of 2 applications.");
    }

    static void report(RawConnection connection, String used, String avoided) throws Exception {
        send(
                connection,
                RequestCode.GET_KV,
                "JAVA",
                V4_7_1,
                "'namespace':'raftns-agent','key':'check','raftns':'1','raftnsAgent':'0.4.0','raftnsBrokers':'" + used
                        + "','raftnsAvoided':'" + avoided + "'");
    }

    /** Returns the rows of this test's connections, with one blank between the cells. */
    private List<String> rows() {
        return new Operator(cluster)
                .run("clients")
                .lines()
                .filter(line -> line.startsWith("127.0.1."))
                .map(line -> line.replaceAll(" +", " "))
                .toList();
    }

    private RawConnection connect(String from, int node) throws IOException {
        RawConnection connection = new RawConnection(from, cluster.member(node).remoting(), HeaderForm.JSON);
        connections.add(connection);
        return connection;
    }

    private static void lookUp(RawConnection connection, String language, int version) throws Exception {
        send(connection, RequestCode.LOOKUP_ROUTE, language, version, TOPIC);
    }

    private static void check(RawConnection connection, String agent) throws Exception {
        send(
                connection,
                RequestCode.GET_KV,
                "JAVA",
                V4_7_1,
                "'namespace':'raftns-agent','key':'check','raftns':'1','raftnsAgent':'" + agent + "'");
    }

    private static void send(RawConnection connection, int code, String language, int version, String fields)
            throws Exception {
        String header =
                "{'code':%d,'extFields':{%s},'language':'%s','version':%d}".formatted(code, fields, language, version);
        assertThat(connection
                        .add(RawFrame.json(header.replace('\'', '"')).bytes())
                        .send())
                .isPresent();
    }
}
