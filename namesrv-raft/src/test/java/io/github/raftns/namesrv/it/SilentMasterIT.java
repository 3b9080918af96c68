package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.ListeningBroker;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what clients and operators see of a master that hangs. */
@Timeout(120)
class SilentMasterIT {
    @Test
    void theOperatorIsToldWhichTopicsOfAHungMasterKeepTheirWritePermission(@TempDir Path directory) throws IOException {
        try (Cluster cluster =
                        Cluster.start(directory, 1, Map.of("raft.probeAfter", "1s", "raft.fenceAfter", "3100ms"));
                ListeningBroker port = new ListeningBroker().answeringWith(ResponseCode.SUCCESS)) {
            assertThat(cluster.broker("hung")
                            .at(port.address())
                            .withTopics("orders", "alone")
                            .register(1)
                            .code())
                    .isZero();
            assertThat(cluster.broker("healthy")
                            .at("127.255.255.255:1")
                            .withTopics("orders")
                            .register(1)
                            .code())
                    .isZero();
            EncodedBody before = cluster.route("alone");
            EncodedBody ordersBefore = cluster.route("orders");
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> port.pending().size() > 2); // probes recur after an answer
            port.answering(false);
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.status(1).getFencedBrokers() == 1);

            Operator operator = new Operator(cluster);
            assertThat(cluster.route("orders")).isEqualTo(ordersBefore);
            assertThat(operator.run("brokers")).contains("the fence closes it for no topic");
            assertThat(operator.run("explain", "orders"))
                    .contains("not named as unordered", "ns topics unordered --add=orders")
                    .contains("Sends still go to the fenced master of hung, and fail.");
            assertThat(operator.fail("drain", "healthy", "--dry-run"))
                    .contains("orders", "hung does not count as writable");
            assertThat(operator.run("events")).contains("close it for sending only for unordered topics");

            operator.run("topics", "unordered", "--add=orders,al*");
            assertThat(operator.run("brokers")).contains("the fence closes it for 1 of its 2 topics: orders");
            assertThat(operator.run("brokers", "--json"))
                    .contains("\"closedTopics\":1,\"closedTopicNames\":[\"orders\"]");
            assertThat(cluster.page(1, "/api/brokers")).contains("\"closedTopicNames\":[\"orders\"]");
            assertThat(cluster.page(1, "/api/problems?states=true"))
                    .contains("the fence closes it for 1 of its 2 topics: orders");
            assertThat(operator.run("explain", "orders"))
                    .contains("is named as unordered", "without its write permission")
                    .doesNotContain("--add", "Sends still go");
            assertThat(cluster.route("alone")).isEqualTo(before);
            assertThat(operator.run("route", "orders"))
                    .containsPattern("healthy .* rw ")
                    .containsPattern("hung .* r- ")
                    .doesNotContain("ordered");
            assertThat(operator.run("route", "alone")).contains("the route leads to the fenced master of hung");
            assertThat(operator.run("route", "alone", "--all")).contains("the fenced master of hung");
            assertThat(operator.fail("explain", "alone")).contains(port.address() + " (fenced)");
            assertThat(cluster.page(1, "/api/explain?topic=alone")).contains("\"masterFenced\":true");

            operator.run("kv", "put", "ORDER_TOPIC_CONFIG", "orders", "healthy:4;hung:4");
            assertThat(operator.run("route", "orders"))
                    .containsPattern("hung .* rw ")
                    .contains("The topic is ordered (ORDER_TOPIC_CONFIG)");
            assertThat(operator.run("explain", "orders"))
                    .contains("keeps its write permission, because the topic is ordered")
                    .doesNotContain("unordered");
            assertThat(operator.run("brokers")).contains("the fence closes it for no topic");
        }
    }

    @Test
    void theListOfUnorderedTopicsIsChangedWhollyOrNotAtAll(@TempDir Path directory) throws IOException {
        try (Cluster cluster = Cluster.start(directory, 1, Map.of())) {
            assertThat(cluster.broker("b")
                            .withTopics("clicks", "logs-a", "logs-b")
                            .register(1)
                            .code())
                    .isZero();
            Operator ns = new Operator(cluster);
            assertThat(ns.run("topics", "unordered")).contains("No topic is named as unordered");

            assertThat(ns.run("topics", "unordered", "--add", "logs-*, clikcs"))
                    .containsPattern("logs-\\* +2")
                    .contains("'clikcs' matches no topic yet", "clicks");
            assertThat(ns.fail("topics", "unordered", "--add", "clicks", "--remove", "clikcs,logs-a"))
                    .contains("nothing was changed", "the pattern 'logs-*' matches it");
            assertThat(CommandLine.nsInThisJvm(ns.arguments("topics", "unordered", "--add", "clicks,*-a")))
                    .satisfies(result -> assertThat(result.code()).isEqualTo(2))
                    .satisfies(result -> assertThat(result.output()).contains("only at the end", "*-a"));
            assertThat(ns.fail("topics", "unordered", "--add", "logs- *")).contains("must be added alone");

            assertThat(ns.run("topics", "unordered", "--remove", "clikcs", "--json"))
                    .isEqualTo("[{\"pattern\":\"logs-*\",\"topics\":2}]\n");

            ns.run("config", "set", "enableAllTopicList", "false");
            assertThat(ns.run("topics", "unordered", "--add", "clicks", "--json"))
                    .contains("not counted", "[{\"pattern\":\"clicks\"},{\"pattern\":\"logs-*\"}]");
        }
    }
}
