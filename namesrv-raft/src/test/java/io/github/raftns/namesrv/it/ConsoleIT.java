package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the console's files and JSON endpoints on real nodes. {@code ConsoleE2E} checks the page in a browser. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleIT {
    private static final String ODD_TOPIC = "a;b&c=d +%<i>\u4e2d";

    @AutoClose
    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        cluster = Cluster.start(directory, Map.of());
        Broker first = cluster.broker("broker-a").withTopics("Orders", "orders-eu", "BackOrders", ODD_TOPIC);
        assertThat(first.register(1).code()).isZero();
        assertThat(cluster.broker("broker-b").withTopics("Orders").register(1).code())
                .isZero();
    }

    @Test
    void thePageAndItsFilesAreServedAndNoOtherResource() {
        assertThat(cluster.page(1, "/")).contains("<title>raftns</title>", "console/main.js");
        assertThat(cluster.httpStatus(1, "/console/main.js")).isEqualTo(200);
        assertThat(cluster.httpStatus(1, "/console/missing.js")).isEqualTo(404);
        assertThat(cluster.httpStatus(1, "/console/Console.class")).isEqualTo(404);
        assertThat(cluster.httpStatus(1, "/console/..%2Fconsole%2Fmain.js")).isEqualTo(404);
    }

    @Test
    void aNodeDescribesItselfAndCountsItsTraffic() {
        awaitPage(2, "/api/node", "\"nodeId\":\"2\"", "\"serving\":true,\"brokers\":2,\"topics\":4,", "\"lookups\":0");
        assertThat(cluster.knows(2, "Orders")).isTrue();
        awaitPage(2, "/api/node", "\"lookups\":1,");
        awaitPage(1, "/api/node", "\"registrations\":2}");
    }

    @Test
    void aFollowerShowsTheMembersAndTheLeadersLeases() {
        int follower = cluster.followers().get(0);
        awaitPage(follower, "/api/cluster", "\"failuresTolerated\":1", "\"lag\":0", "\"role\":\"LEADER\"");
        Cluster.await(Cluster.WAIT_LIMIT)
                .untilAsserted(() -> assertThat(cluster.page(follower, "/api/brokers"))
                        .contains("\"fromLeader\":true")
                        .containsPattern("\"leaseLeftMillis\":[1-9]"));
    }

    @Test
    void brokersAreSearchedFilteredAndLimited() {
        awaitPage(1, "/api/brokers?search=KER-B", "\"total\":2", "\"matches\":1,\"rows\":[{\"name\":\"broker-b\"");
        awaitPage(1, "/api/brokers?state=drained,wiped", "\"matches\":0,\"rows\":[]");
        assertThat(awaitPage(1, "/api/brokers?limit=1", "\"matches\":2", "broker-a"))
                .doesNotContain("broker-b");
    }

    @Test
    void aNodeKnowsTheVersionOfTheBrokersThatRegisterThere() {
        assertThat(awaitPage(1, "/api/brokers", "broker-a")).containsPattern("\"version\":\"[45]\\.\\d\\.\\d\"");
        assertThat(awaitPage(2, "/api/brokers", "broker-a")).doesNotContain("\"version\"");
    }

    @Test
    void liveBrokersLeaveNothingLostOrWithoutARoute() {
        awaitPage(1, "/api/unrouted", "\"withoutRoute\":0,\"withoutMaster\":0,\"unnamed\":0", "\"rows\":[]");
        awaitPage(1, "/api/brokers", "\"lost\":{\"total\":0,\"matches\":0,\"rows\":[]}");
    }

    @Test
    void topicsThatBeginWithTheTextComeFirst() {
        awaitPage(
                3,
                "/api/topics?search=ORDERS&limit=2",
                "\"total\":4,\"matches\":3,\"rows\":["
                        + "{\"name\":\"Orders\",\"brokerNames\":2,\"hasRoute\":true,\"writable\":true},"
                        + "{\"name\":\"orders-eu\",\"brokerNames\":1,\"hasRoute\":true,\"writable\":true}]");
    }

    @Test
    void aPageOfTopicsBeginsAfterANameWhetherOrNotThatExists() {
        String search = "/api/topics?search=orders&limit=1";
        awaitPage(3, search, "[{\"name\":\"Orders\"", "\"next\":\"Orders\"");
        awaitPage(3, search + "&after=Orders", "\"matches\":3", "\"next\":\"orders-eu\"");
        awaitPage(3, search + "&after=orders-deleted", "[{\"name\":\"orders-eu\"");
        awaitPage(3, search + "&after=orders-eu", "[{\"name\":\"BackOrders\"", "\"next\":null");
        awaitPage(3, search + "&after=BackOrders", "\"rows\":[]", "\"next\":null");
    }

    @Test
    void aNameSurvivesTheQueryAndTheJson() {
        awaitPage(
                1,
                "/api/topics?search=" + URLEncoder.encode(ODD_TOPIC, StandardCharsets.UTF_8),
                "\"name\":\"" + ODD_TOPIC + "\"");
    }

    @Test
    void explanationsAndEventsAreRelayed() {
        int follower = cluster.followers().get(0);
        awaitPage(follower, "/api/explain?topic=Ordres", "\"never-reported\"", "\"nearNames\":[\"Orders\"");
        awaitPage(follower, "/api/explain?topic=Orders&zone=west", "\"zone\":\"west\"", "\"fromLeader\":true");
        assertThat(awaitPage(follower, "/api/events?broker=broker-b", "\"kind\":\"broker-registered\""))
                .doesNotContain("broker-a");
        awaitPage(follower, "/api/events?limit=1", "\"more\":true");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/api/topics?limit=0 | limit must be a number from 1 to 1000, not \"0\"",
                "/api/events?limit=many | limit must be a number from 1 to 1000, not \"many\"",
                "/api/brokers?state=dead | state must be among [live, suspect, fenced, drained, wiped, absent, no-master, down, starting]",
                "/api/explain?topic=+ | topic is missing or blank"
            })
    void aWrongParameterIsNamed(String path, String message) {
        assertThat(cluster.httpStatus(1, path)).isEqualTo(400);
        assertThat(cluster.page(1, path)).startsWith(message);
    }

    @Test
    void anOverlongNameIsRefused() {
        assertThat(cluster.page(1, "/api/explain?topic=" + "x".repeat(513))).startsWith("topic has 513 characters");
    }

    @Test
    void aNodeThatWaitsSaysWhyAndOneWithoutALeaderAnswersItself(@TempDir Path directory) {
        try (Cluster other = Cluster.prepare(directory, 2, Map.of())) {
            other.start(1);
            awaitPage(other, 1, "/api/node", "\"ready\":false", "\"serving\":false}");
            awaitPage(other, 1, "/api/cluster", "\"state\":\"silent\"", "\"statuses\":[]");
            assertThat(other.httpStatus(1, "/api/brokers")).isEqualTo(503);
            assertThat(other.page(1, "/api/topics")).startsWith("node 1 is not serving: ");

            other.start(2);
            other.awaitReady(1);
            other.awaitReady(2);
            int follower = other.followers().get(0);
            other.kill(other.leader());
            awaitPage(other, follower, "/api/brokers", "\"answeredBy\":\"" + follower + "\",\"fromLeader\":false");
            awaitPage(other, follower, "/api/cluster", "\"failuresTolerated\":-1");
            assertThat(awaitPage(other, follower, "/api/node", "\"leader\":\"\""))
                    .containsPattern("\"leaderAgeMillis\":[1-9]");
            awaitPage(other, follower, "/api/explain?topic=New", "\"no-leader\"", "cannot know");
        }
    }

    private String awaitPage(int node, String path, String... parts) {
        return awaitPage(cluster, node, path, parts);
    }

    private static String awaitPage(Cluster asked, int node, String path, String... parts) {
        Cluster.await(Cluster.WAIT_LIMIT)
                .untilAsserted(() -> assertThat(asked.page(node, path)).contains(parts));
        return asked.page(node, path);
    }
}
