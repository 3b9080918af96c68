package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what running nodes do when their states differ although each directory is consistent in itself. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DivergenceIT {
    @AutoClose
    private Cluster cluster;

    private Operator operator;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        cluster = Cluster.start(directory, Map.of());
        operator = new Operator(cluster);
        assertThat(cluster.broker("exact")
                        .withTopics("Exact")
                        .register(cluster.leader())
                        .code())
                .isZero();
        cluster.stabilise();
    }

    @Test
    void aNodeThatDiffersFromTheMajoritySetsItsDirectoryAsideAndHeals() throws IOException {
        EncodedBody route = cluster.route("Exact");
        int node = cluster.followers().get(0);
        List<DataOnDisk> earlier = cluster.disk(node).setAside();
        cluster.stop(node);
        alter(node, 16);

        cluster.start(node);
        cluster.healAndVerify();
        assertThat(cluster.route("Exact")).isEqualTo(route);
        assertThat(cluster.disk(node).setAsideSince(earlier).directory().toString())
                .endsWith("-damaged");
    }

    @Test
    @Tag(Group.SLOW)
    void aNodeThatDiffersAndLosesFilesDoesNotSaveItsState() throws IOException {
        int node = cluster.followers().get(0);
        int absent = cluster.followers().get(1);
        List.of(node, absent).forEach(cluster::stop);
        alter(node, 16);
        cluster.start(node);
        cluster.awaitServing(node);
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.counter(node, "raftns_alarms") > 0);

        cluster.disk(node).delete("raft/log/CURRENT");

        Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.refuses(node));
        assertThat(cluster.dataDirectory(node).resolve("raft/saved-state")).doesNotExist();
        cluster.start(absent);
        cluster.healAndVerify();
    }

    @Test
    void withoutAMajorityForOneDigestAllKeepServingAndTheRowIsNamed() throws Exception {
        EncodedBody route = cluster.route("Exact");
        List<Integer> altered = cluster.followers();
        Map<Integer, String> incarnations =
                cluster.numbers().stream().collect(Collectors.toMap(node -> node, this::incarnation));
        altered.forEach(cluster::stop);
        alter(altered.get(0), 16);
        alter(altered.get(1), 32);

        altered.forEach(cluster::start);
        for (int node : cluster.numbers()) {
            cluster.awaitServing(node);
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(cluster.status(node).getTroublesList())
                            .filteredOn(trouble -> trouble.contains("state digest"))
                            .hasSize(2));
        }
        assertThat(operator.fail("status")).contains("ns verify --deep");
        CommandLine.Result found = CommandLine.ns(operator.arguments("verify", "--deep"));
        assertThat(found.code()).as(found.output()).isEqualTo(1);
        for (int node : altered) {
            assertThat(found.output())
                    .containsPattern(
                            "node " + node + " .* differs at index \\d+ in " + StateOnDisk.rowOf("exact", "Exact"));
        }
        for (int node : cluster.numbers()) {
            assertThat(cluster.knows(node, "Exact")).isTrue();
            assertThat(incarnation(node)).isEqualTo(incarnations.get(node));
        }

        // Once one of the two is right again, a majority agrees and the other one heals.
        cluster.stop(altered.get(0));
        alter(altered.get(0), RegistrationBody.QUEUES);
        cluster.start(altered.get(0));
        cluster.healAndVerify();
        assertThat(cluster.route("Exact")).isEqualTo(route);
        Cluster.await(Cluster.WAIT_LIMIT).untilAsserted(() -> operator.run("status"));
        operator.run("verify", "--deep");
    }

    private String incarnation(int node) {
        return operator.member(node).getIncarnation();
    }

    private void alter(int node, int queues) throws IOException {
        StateOnDisk state = new StateOnDisk(cluster.dataDirectory(node));
        state.queues("exact", "Exact", queues);
        state.recountDigest();
    }
}
