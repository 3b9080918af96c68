package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.ListeningBroker;
import io.github.raftns.rpc.message.ResponseCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks, over real sockets, which brokers a cluster probes again and whose answers it counts. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProbesIT {
    @AutoClose
    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.start(directory, Map.of("raft.probeAfter", "1s"));
    }

    @Test
    void brokersThatLogProbesGetOneFromEachNodeAndTheOperatorIsTold() throws IOException {
        try (ListeningBroker acl = new ListeningBroker().answeringWith(ResponseCode.SYSTEM_ERROR);
                ListeningBroker tls = new ListeningBroker().enforcingTls();
                ListeningBroker plain = new ListeningBroker().answeringWith(ResponseCode.SUCCESS)) {
            register("acl", acl);
            register("tls", tls);
            register("plain", plain);
            int nodes = cluster.numbers().size();

            Cluster.await(Cluster.WAIT_LIMIT).until(() -> plain.pending().size() >= nodes + 2);

            Cluster.await(Cluster.WAIT_LIMIT).untilAsserted(() -> {
                String why = "cannot be fenced early: it would log every probe (ACL or enforced TLS)";
                assertThat(brokers().lines().filter(line -> line.contains("cannot be fenced")))
                        .anyMatch(line -> line.contains(" acl ") && line.endsWith(why))
                        .anyMatch(line -> line.contains(" tls ") && line.endsWith(why))
                        .noneMatch(line -> line.contains(" plain "));
            });
            assertThat(CommandLine.nsInThisJvm("brokers", "--json", "--address", cluster.addresses())
                            .output())
                    .containsPattern("\"noFenceReason\" ?: ?\"it would log every probe");
            assertThat(acl.pending()).hasSizeLessThanOrEqualTo(nodes);
            assertThat(tls.pending()).hasSizeLessThanOrEqualTo(nodes);
        }
    }

    @Test
    void aDeadBrokerLeavesTheRoutesThoughAnotherAnswersTheFirstProbeAtItsAddress() throws IOException {
        try (ListeningBroker port = new ListeningBroker().answeringWith(ResponseCode.SUCCESS)) {
            Broker dead = register("dead", port);
            Cluster.await(Cluster.WAIT_LIMIT)
                    .until(() -> port.pending().size() >= cluster.numbers().size());

            dead.close();
            register("successor", port);

            Cluster.await(Cluster.WAIT_LIMIT)
                    .until(() -> cluster.numbers().stream().noneMatch(node -> cluster.knows(node, "dead")));
            cluster.route("successor");
            assertThat(new Operator(cluster).run("status")).contains("1 broker is lost: dead at " + port.address());
        }
    }

    private Broker register(String name, ListeningBroker port) throws IOException {
        Broker broker = cluster.broker(name).at(port.address()).withTopics(name);
        for (int node : cluster.numbers()) {
            assertThat(broker.register(node).code()).isZero();
        }
        return broker;
    }

    private String brokers() {
        return CommandLine.nsInThisJvm("brokers", "--address", cluster.addresses())
                .output();
    }
}
