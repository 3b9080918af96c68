package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.WriteMask;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NsCompareIT {
    private static final String QUEUES =
            "{\"brokerName\":\"b1\",\"perm\":6,\"readQueueNums\":8,\"topicSysFlag\":0,\"writeQueueNums\":4}";
    private static final String ROUTE =
            "{\"brokerDatas\":[{\"brokerAddrs\":{\"0\":\"10.0.0.1:10911\",\"2\":\"10.0.0.3:10911\"},\"brokerName\":\"b1\","
                    + "\"cluster\":\"CL\",\"enableActingMaster\":false}],\"filterServerTable\":{},\"queueDatas\":["
                    + QUEUES + "]}";
    /** The same by an older server, in another order. */
    private static final String OLD_ROUTE = "{\"queueDatas\":[" + QUEUES
            + "],\"brokerDatas\":[{\"cluster\":\"CL\",\"brokerName\":\"b1\",\"brokerAddrs\":{2:\"10.0.0.3:10911\","
            + "0:\"10.0.0.1:10911\"}}],\"filterServerTable\":{}}";

    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    private FakeNode stock;

    @BeforeEach
    void aStockServerThatSaysTheSame() throws IOException {
        stock = FakeNode.start("stock");
        FakeNode ours = cluster.node(1);
        ours.clusterInfo = "{\"brokerAddrTable\":{\"b1\":{\"brokerAddrs\":{0:\"10.0.0.1:10911\",2:\"10.0.0.3:10911\"},"
                + "\"brokerName\":\"b1\",\"cluster\":\"CL\",\"enableActingMaster\":false}},"
                + "\"clusterAddrTable\":{\"CL\":[\"b1\"]}}";
        stock.clusterInfo = ours.clusterInfo.replace(",\"enableActingMaster\":false", "");
        ours.topics = "{\"topicList\":[\"TA\",\"TB\"]}";
        stock.topics = "{\"topicList\":[\"TB\",\"TA\"]}";
        ours.routes.put("TA", ROUTE);
        ours.routes.put("TB", ROUTE);
        stock.routes.put("TA", ROUTE);
        stock.routes.put("TB", OLD_ROUTE);
        ours.configuration = "enableTopicList=true\norderMessageEnable=true\nraft.nodeId=1\n";
        stock.configuration = "orderMessageEnable=true\nlistenPort=9876\nrocketmqHome=/opt/ü\n";
        ours.kv("ORDER_TOPIC_CONFIG", "TA", "b1:4");
        stock.kv("ORDER_TOPIC_CONFIG", "TA", "b1:4");
    }

    @AfterEach
    void end() {
        stock.close();
    }

    @Test
    void theSameInAnotherOrderAndDialectIsEqual() {
        Ns ns = compare();

        assertThat(ns.err()).isEmpty();
        assertThat(ns.lines())
                .containsExactly(
                        "equal: 1 broker names, 2 topics, key-value namespaces ORDER_TOPIC_CONFIG and 7 switches,"
                                + " compared with " + cluster.node(1).address(),
                        "A stock NameServer cannot list its key-value namespaces: name those that only it has with"
                                + " --namespace.");
        assertThat(ns.code()).isZero();
    }

    @Test
    void anOrderOfQueuesThatTheSettingWouldMatchIsADifference() {
        stock.routes.put("TA", queuesOf("broker-b", "broker-a"));
        cluster.node(1).routes.put("TA", queuesOf("broker-a", "broker-b"));

        Ns ns = compare();

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.out())
                .containsPattern("TA +queue order +broker-b, broker-a +broker-a, broker-b +.*stockQueueOrder=true");
    }

    @Test
    void anOrderOfQueuesThatTheNamesDoNotDecideIsOneWarning() {
        stock.routes.put("TA", queuesOf("BB", "Aa")); // equal hashes
        cluster.node(1).routes.put("TA", queuesOf("Aa", "BB"));
        stock.routes.put("TB", queuesOf("broker-a", "broker-b")); // a server before 4.9.4
        cluster.node(1).routes.put("TB", queuesOf("broker-b", "broker-a"));

        Ns ns = compare();

        assertThat(ns.code()).isZero();
        assertThat(ns.err())
                .hasLineCount(1)
                .contains("warning: " + stock.address() + " lists the queues of TA and 1 more");
    }

    private static String queuesOf(String first, String second) {
        return ROUTE.replace(QUEUES, QUEUES.replace("b1", first) + "," + QUEUES.replace("b1", second));
    }

    @Test
    void aNodeOfOursIsNotTakenForAStockServer() {
        stock.configuration = "listenPort=9876\nraft.nodeId=3\n";

        Ns ns = compare();

        assertThat(ns.code()).isEqualTo(2);
        assertThat(ns.out()).doesNotContain("equal:");
        assertThat(ns.err())
                .isEqualTo("ns: cannot compare: " + stock.address() + " is a raftns node, not a stock NameServer\n");
    }

    @Test
    void anAnswerThatCannotBeReadIsOneMessageWithoutJackson() {
        stock.clusterInfo = "{\"brokerAddrTable\":[}";

        Ns ns = compare();

        assertThat(ns.code()).isEqualTo(2);
        assertThat(ns.err().lines()).hasSize(1);
        assertThat(ns.err()).contains("cannot be read: ", "line 1").doesNotContain("Source", "REDACTED");
    }

    @Test
    void everyFieldOfARouteThatDiffersIsListed() {
        cluster.node(1)
                .routes
                .put(
                        "TA",
                        "{\"brokerDatas\":[{\"brokerAddrs\":{\"0\":\"10.0.0.2:10911\",\"2\":\"10.0.0.3:10911\"},\"brokerName\":\"b1\","
                                + "\"cluster\":\"CX\",\"enableActingMaster\":true,\"zoneName\":\"z\"}],\"orderTopicConf\":\"b1:4\","
                                + "\"filterServerTable\":{\"10.0.0.1:10911\":[\"f\"]},\"queueDatas\":[{\"brokerName\":\"b1\",\"perm\":4,"
                                + "\"readQueueNums\":9,\"topicSysFlag\":1,\"writeQueueNums\":5}],\"topicQueueMappingByBroker\":"
                                + "{\"b1\":{\"epoch\":3,\"currIdMap\":{\"0\":1}}}}");

        Ns ns = compare();

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.lines())
                .hasSize(15)
                .anyMatch(line -> line.matches(".* route +TA +b1 brokerAddrs 0 +10.0.0.1:10911 +10.0.0.2:10911 +-"))
                .anyMatch(line -> line.matches(".* route +TA +b1 cluster +CL +CX +-"))
                .anyMatch(line -> line.matches(".* route +TA +b1 enableActingMaster +- +true +-"))
                .anyMatch(line -> line.matches(".* route +TA +b1 zoneName +- +z +-"))
                .anyMatch(line -> line.matches(".* route +TA +b1 perm +6 \\(rw\\) +4 \\(r-\\) +-"))
                .anyMatch(line -> line.matches(".* route +TA +b1 readQueueNums +8 +9 +-"))
                .anyMatch(line -> line.matches(".* route +TA +b1 writeQueueNums +4 +5 +-"))
                .anyMatch(line -> line.matches(".* route +TA +b1 topicSysFlag +0 +1 +-"))
                .anyMatch(line -> line.matches(".* route +TA +b1 mapping currIdMap 0 +- +1 +-"))
                .anyMatch(line -> line.matches(".* route +TA +b1 mapping epoch +- +3 +-"))
                .anyMatch(line -> line.matches(".* route +TA +filterServerTable 10.0.0.1:10911 +- +f +-"))
                .anyMatch(line -> line.matches(".* route +TA +orderTopicConf +- +b1:4 +-"))
                .anyMatch(line -> line.startsWith("12 differences: "));
    }

    @Test
    void brokersTopicsItemsAndSwitchesThatDifferAreListed() {
        stock.clusterInfo =
                "{\"brokerAddrTable\":{\"b1\":{\"brokerAddrs\":{0:\"10.0.0.1:10911\"},\"brokerName\":\"b1\","
                        + "\"cluster\":\"CL\"},\"b2\":{\"brokerAddrs\":{0:\"10.0.0.9:10911\"},\"brokerName\":\"b2\",\"cluster\":\"CL\"}},"
                        + "\"clusterAddrTable\":{\"CL\":[\"b2\",\"b1\"]}}";
        stock.topics = "{\"topicList\":[\"TB\",\"TA\",\"TC\",\"listed\"]}";
        stock.routes.put("TC", ROUTE);
        stock.kv("ORDER_TOPIC_CONFIG", "TZ", "b1:8");
        stock.kv("mine", "k", "1");
        cluster.node(1).kv("mine", "k", "2");
        stock.configuration = "enableTopicList=false\nreturnOrderTopicConfigToBroker=true\n";

        Ns ns = compare("--namespace", "none");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.lines())
                .anyMatch(line -> line.matches(".* broker +b1 +brokerAddrs 2 +- +10.0.0.3:10911 +-"))
                .anyMatch(line -> line.matches(".* broker +b2 +- +brokerAddrs 0=10.0.0.9:10911, cluster=CL +- +-"))
                .anyMatch(line -> line.matches(".* broker +cluster CL +brokerNames +b1, b2 +b1 +-"))
                .anyMatch(line -> line.matches(".* route +TC +- +on b1 +- +-"))
                .anyMatch(line -> line.matches(".* topic +listed +- +listed +- +-"))
                .anyMatch(line -> line.matches(".* kv +ORDER_TOPIC_CONFIG +TZ +b1:8 +- +-"))
                .anyMatch(line -> line.matches(".* kv +mine +k +1 +2 +-"))
                .anyMatch(line -> line.matches(".* setting +enableTopicList +- +false +true +-"))
                .anyMatch(line -> line.matches(".* setting +orderMessageEnable +- +false +true +-"))
                .anyMatch(line -> line.startsWith("9 differences: 2 broker names, 4 topics, key-value namespaces"
                        + " ORDER_TOPIC_CONFIG, none, mine and"));
    }

    @Test
    void aMaskIsNamedAsTheReasonOfAPermissionThatDiffers() {
        cluster.node(1).routes.put("TA", ROUTE.replace("\"perm\":6", "\"perm\":4"));
        cluster.node(1).brokers = RegisteredBrokers.newBuilder()
                .addMasks(WriteMask.newBuilder()
                        .setBrokerName("b1")
                        .setSinceMillis(
                                System.currentTimeMillis() - Duration.ofHours(3).toMillis()))
                .build();

        Ns ns = compare("--json");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.out())
                .startsWith("{\"equal\":false,\"node\":\"" + cluster.node(1).address() + "\",")
                .contains(
                        "\"part\":\"route\",\"of\":\"TA\",\"what\":\"b1 perm\",\"atStock\":\"6 (rw)\",\"here\":\"4 (r-)\","
                                + "\"note\":\"write permission of b1 wiped 3 h ago (")
                .contains("\"problems\":[],\"error\":{\"kind\":\"problem\",");
    }

    @Test
    void aChangeDuringTheComparisonIsNoDifference() {
        stock.routes.put("TB", ROUTE.replace("\"perm\":6", "\"perm\":4"));
        // the registration that brought the change arrives there a moment later
        stock.onLookup = topic -> {
            if (stock.lookups.get() > 2) {
                stock.routes.put("TB", ROUTE);
            }
        };

        Ns ns = compare();

        assertThat(ns.err()).isEmpty();
        assertThat(ns.code()).isZero();
        assertThat(stock.lookups).hasValue(3);
    }

    @Test
    void oneRouteAmongThousandsIsFound() {
        String list = IntStream.range(0, 5_000).mapToObj(i -> "\"T" + i + "\"").collect(Collectors.joining(","));
        for (FakeNode node : new FakeNode[] {stock, cluster.node(1)}) {
            node.topics = "{\"topicList\":[" + list + "]}";
            IntStream.range(0, 5_000).forEach(i -> node.routes.put("T" + i, node == stock ? OLD_ROUTE : ROUTE));
        }
        stock.routes.remove("T777");

        Ns ns = compare();

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.out())
                .contains("1 difference: 1 broker names, 5000 topics")
                .contains(" T777 ");
    }

    @Test
    void anUnreadableAnswerIsReportedAndFailsTheComparison() {
        stock.configuration = "key=\\u12";
        cluster.node(1).routes.put("TA", "{\"queueDatas\":[{\"perm\":6}]}");

        Ns ns = compare();

        assertThat(ns.code()).isEqualTo(2);
        assertThat(ns.err())
                .contains("ns: cannot compare setting: the answer of " + stock.address() + " cannot be read: ")
                .contains("ns: cannot compare route TA: the answer of "
                        + cluster.node(1).address() + " cannot be read: a broker without a name");
    }

    @Test
    void aStockServerThatDoesNotAnswerIsNamedAndTheOthersAreCompared() throws IOException {
        FakeNode away = FakeNode.start("away");
        away.close();

        Ns ns = Ns.ask(cluster.all(), "compare", "--stock", away.address() + "," + stock.address());

        assertThat(ns.code()).isEqualTo(2);
        assertThat(ns.err())
                .isEqualToIgnoringNewLines("ns: cannot compare: " + away.address() + ": connection refused");
        assertThat(ns.out()).startsWith("0 differences, not all compared: 1 broker names, 2 topics");
    }

    @Test
    void aServerThatStopsAnsweringEndsTheComparison() {
        String list = IntStream.range(0, 20_000).mapToObj(i -> "\"T" + i + "\"").collect(Collectors.joining(","));
        stock.topics = "{\"topicList\":[" + list + "]}";
        stock.onLookup = topic -> stock.broken = true;

        Ns ns = compare();

        assertThat(ns.code()).isEqualTo(2);
        assertThat(ns.err())
                .contains("it answers code 1: disk on fire")
                .contains("the comparison with " + stock.address() + " was given up");
        assertThat(stock.lookups).hasValueLessThan(200);
    }

    @Test
    void withoutBothListsOfTopicsNothingIsCalledEqual() {
        stock.topics = "[]";

        Ns ns = compare();

        assertThat(ns.code()).isEqualTo(2);
        assertThat(ns.out()).startsWith("0 differences, not all compared: ");
        assertThat(ns.err()).contains("cannot compare topic: the answer of " + stock.address() + " cannot be read");
        assertThat(stock.lookups).hasValue(0);
    }

    @Test
    void theComparisonExitsWithTwoWhenEveryNodeAnswersWithAnError() {
        cluster.all().forEach(node -> node.broken = true);

        Ns ns = compare();

        assertThat(ns.code()).isEqualTo(2);
        assertThat(ns.err()).startsWith("ns: no node can serve this: ");
        assertThat(ns.out()).isEmpty();
    }

    private Ns compare(String... more) {
        String[] words = new String[3 + more.length];
        words[0] = "compare";
        words[1] = "--stock";
        words[2] = stock.address();
        System.arraycopy(more, 0, words, 3, more.length);
        return Ns.ask(cluster.all(), words);
    }
}
