package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.ClusterSetting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Uses {@code ns} and the console's routes on a real node as a user of mqadmin would, with two RocketMQ clusters. */
@Timeout(120)
class MqadminHabitsIT {
    private static Cluster cluster;
    private static Operator operator;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        cluster = Cluster.start(directory, 1, Map.of());
        operator = new Operator(cluster);
        for (String name : new String[] {"east", "west"}) {
            Broker broker = cluster.broker(name + "-a").inCluster(name).withTopics(name + "-orders");
            assertThat(broker.register(1).isSuccess()).isTrue();
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void theShortOptionsNameATopicAndABroker() throws IOException {
        assertThat(operator.run("route", "-t", "east-orders")).isEqualTo(operator.run("route", "east-orders"));
        assertThat(operator.run("explain", "-t", "east-orders")).contains("east-a");
        assertThat(operator.run("drain", "-b", "west-a")).contains("west-a is drained");
        assertThat(cluster.page(1, "/api/problems?states=true"))
                .contains("\"total\":1,", "\"kind\":\"drained\",\"name\":\"west-a\"");
        assertThat(cluster.page(1, "/api/brokers")).contains("\"total\":2,\"running\":2,");
        assertThat(cluster.page(1, "/api/problems")).contains("\"total\":0,");
        assertThat(cluster.page(1, "/api/unrouted")).contains("\"closed\":1,", "west-orders");
        assertThat(operator.run("undrain", "-b", "west-a")).contains("write permission back");
        assertThat(operator.run("events", "-b", "west-a")).contains("west-a").doesNotContain("east");
        assertThat(operator.run("brokers", "-b", "west-a")).contains("west-a").doesNotContain("east");
    }

    @Test
    void aListingShowsOnlyTheChosenClusterAndRefusesAMistypedOne() {
        for (String listing : new String[] {"brokers", "topics", "topics list", "address list"}) {
            assertThat(operator.run((listing + " -c east").split(" ", -1)))
                    .contains("east-")
                    .doesNotContain("west");
            assertThat(operator.fail((listing + " -c wesst").split(" ", -1))).contains("did you mean 'west'");
        }
    }

    @Test
    void aBrokerOfAnotherClusterIsNotCalledAbsent() {
        assertThat(List.of(
                        operator.fail("brokers", "-b", "west-a", "-c", "east"),
                        operator.fail("address", "list", "-b", "west-a", "-c", "east")))
                .allSatisfy(output -> assertThat(output)
                        .isEqualToIgnoringNewLines("ns: west-a is not in the cluster east; leave --cluster out"));
    }

    @Test
    void theConsoleListsOnlyTheChosenCluster() throws IOException {
        assertThat(cluster.page(1, "/api/node")).contains("\"clusters\":[\"east\",\"west\"]");
        for (String route : new String[] {"/api/brokers", "/api/topics"}) {
            assertThat(cluster.page(1, route + "?cluster=east"))
                    .contains("east-", "\"matches\":1,")
                    .doesNotContain("west");
        }
    }

    @Test
    void configListsEverySettingOfANodeWithItsDefaultAndChangesOne() {
        String listed = operator.run("config", "--json");
        for (ClusterSetting setting : ClusterSetting.values()) {
            assertThat(listed)
                    .contains("{\"key\":\"%s\",\"value\":%2$s,\"default\":%2$s,\"meaning\":"
                            .formatted(setting.key(), setting.initialValue()));
        }

        operator.run("config", "set", "orderMessageEnable", "true");

        assertThat(operator.run("config", "get", "orderMessageEnable").strip()).isEqualTo("true");
        assertThat(operator.run("config")).containsPattern("orderMessageEnable +true +false +Routes include");
    }
}
