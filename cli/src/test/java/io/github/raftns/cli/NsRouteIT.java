package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.testing.AddressPage;
import io.github.raftns.client.testing.Waits;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NsRouteIT {
    private static final String ROUTE =
            "{\"brokerDatas\":[{\"brokerAddrs\":{\"0\":\"10.0.0.1:10911\",\"2\":\"10.0.0.3:10911\"},\"brokerName\":\"b1\","
                    + "\"cluster\":\"CL\",\"enableActingMaster\":false}],\"filterServerTable\":{},\"queueDatas\":"
                    + "[{\"brokerName\":\"b1\",\"perm\":6,\"readQueueNums\":8,\"topicSysFlag\":0,\"writeQueueNums\":4}]}";

    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void aTopicEverywhere() {
        cluster.all().forEach(node -> node.routes.put("T", ROUTE));
    }

    @Test
    void aRouteIsATableOfBrokers() {
        Ns ns = Ns.ask(cluster.all(), "route", "T");

        assertThat(ns.code()).isZero();
        assertThat(ns.err()).isEmpty();
        assertThat(ns.lines())
                .containsExactly(
                        "BROKER  CLUSTER  ID  ADDRESS         PERM  READ  WRITE",
                        "b1      CL       0   10.0.0.1:10911  rw    8     4",
                        "b1      CL       2   10.0.0.3:10911  rw    8     4");
    }

    @Test
    void aWarningSaysWhenTheRouteCouldNotBeCheckedForFencedMasters() {
        for (FakeNode node : cluster.all()) {
            node.status = node.status.toBuilder().setFencedBrokers(1).build();
            node.explain = null;
        }

        for (Ns ns : List.of(Ns.ask(cluster.all(), "route", "T"), Ns.ask(cluster.all(), "route", "T", "--all"))) {
            assertThat(ns.code()).isZero();
            assertThat(ns.out()).contains("10.0.0.1:10911");
            assertThat(ns.err()).contains("the route may lead to a fenced master", "run: ns brokers");
        }
    }

    @Test
    void jsonIsTheAnswerByteForByte() {
        Ns ns = Ns.ask(cluster.all(), "route", "T", "--json");

        assertThat(ns.code()).isZero();
        assertThat(ns.lines()).containsExactly(ROUTE);
    }

    @Test
    void anUnknownTopicIsSaidAndExitsWithOne() {
        Ns ns = Ns.ask(cluster.all(), "route", "nowhere");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.out()).isEmpty();
        assertThat(ns.err())
                .isEqualToIgnoringNewLines("ns: no topic 'nowhere' (asked "
                        + cluster.node(1).address() + "); to see why, run: ns explain nowhere");
    }

    /** A page as nodes serve it; the same look-up serves every command. */
    @Test
    void nodesAreFoundWhereAPageNamesThem() throws IOException {
        try (AddressPage page = new AddressPage(
                cluster.node(1).address() + ";" + cluster.node(2).address())) {
            // the search for nodes takes its whole timeout, since fake nodes do not stamp their responses
            Waits.withGrowingTimeout(millis -> {
                Ns ns = Ns.run("route", "T", "--json", "--timeout", millis + "ms", "--address", page.url());
                Waits.repeatIf(ns.err().matches("(?is).*(within \\d+ ms|timed out|in time).*"), ns);
                assertThat(ns.err()).isEmpty();
                assertThat(ns.lines()).containsExactly(ROUTE);
            });

            page.text = "\n";
            Ns nobody = Ns.run("route", "T", "--timeout", "500ms", "--address", page.url());
            assertThat(nobody.code()).isEqualTo(1);
            assertThat(nobody.err()).startsWith("ns: no node is found at " + page.url() + ": ");
            assertThat(nobody.err().lines()).hasSize(1);
        }
    }

    @Test
    void theNextNodeIsAskedWhenTheFirstIsAway() {
        cluster.node(1).close();

        Ns ns = Ns.ask(cluster.all(), "route", "T");

        assertThat(ns.code()).isZero();
        assertThat(ns.out()).contains("10.0.0.1:10911");
        assertThat(ns.err())
                .contains("connection refused; asked " + cluster.node(2).address() + " instead");
    }

    @Test
    void everyReasonIsGivenWhenNoNodeAnswers() {
        cluster.all().forEach(FakeNode::close);

        Ns ns = Ns.ask(cluster.all(), "route", "T");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err())
                .contains(
                        "no node answers",
                        cluster.node(1).address(),
                        cluster.node(3).address());
        assertThat(ns.err().lines()).hasSize(1);
    }

    @Test
    void aNodeThatAnswersWithAnErrorIsNotCalledSilent() {
        cluster.node(1).close();
        cluster.node(2).close();
        cluster.node(3).broken = true;

        Ns ns = Ns.ask(cluster.all(), "route", "T");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).startsWith("ns: no node can serve this: ").contains("disk on fire");
    }

    @Test
    void allSaysThatTheBytesAreIdentical() {
        Ns ns = Ns.ask(cluster.all(), "route", "T", "--all");

        assertThat(ns.code()).isZero();
        assertThat(ns.lines()).hasSize(4);
        assertThat(ns.lines().get(3))
                .isEqualTo("identical bytes (" + ROUTE.length() + ") from "
                        + cluster.node(1).address() + ", " + cluster.node(2).address() + ", "
                        + cluster.node(3).address());
    }

    @Test
    void allShowsEveryDifferentAnswerAndExitsWithOne() {
        cluster.node(2).routes.put("T", ROUTE.replace("\"perm\":6", "\"perm\":4"));
        cluster.node(3).routes.clear();

        Ns ns = Ns.ask(cluster.all(), "route", "T", "--all");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.out())
                .contains("b1      CL       0   10.0.0.1:10911  r-    8     4")
                .contains("from " + cluster.node(2).address())
                .contains("no such topic on " + cluster.node(3).address());
        assertThat(ns.err()).contains("the nodes answer differently");
    }

    @Test
    void allExitsWithOneWhenANodeDoesNotAnswer() {
        cluster.node(3).close();

        Ns ns = Ns.ask(cluster.all(), "route", "T", "--all", "--json");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.out()).startsWith("{\"identical\":false,").contains("\"route\":" + ROUTE);
        assertThat(ns.err()).contains("not compared: node 3", "connection refused");
    }

    @Test
    void topicsAreSorted() {
        Ns ns = Ns.ask(cluster.all(), "topics");

        assertThat(ns.code()).isZero();
        assertThat(ns.lines()).containsExactly("alpha", "zeta");
    }
}
