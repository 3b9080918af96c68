package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.ListeningBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the leader sends {@code NOTIFY_MIN_BROKER_ID_CHANGE} (code 905) once and exactly as stock does, whichever
 * node received the change.
 */
@Timeout(120)
class MinimumIdNoticeIT {
    private static final String NOTICES = "raftns_notices_total{result=\"sent\"}";

    @TempDir
    Path directory;

    @Test
    void onlyTheCurrentLeaderNotifiesReplicas() throws IOException {
        try (Cluster cluster = Cluster.start(directory, Map.of("notifyMinBrokerIdChanged", "true"));
                ListeningBroker master = new ListeningBroker().deafToProbes();
                ListeningBroker slave = new ListeningBroker().deafToProbes()) {
            Broker first = cluster.broker("b").at(master.address()).actingMaster();
            Broker second = cluster.broker("b").withId(1).at(slave.address()).actingMaster();
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> switchedOn(cluster));

            int leader = cluster.leader();
            int follower = cluster.others(leader).get(0);
            // A leader that has not heard the slave itself drops the notice if the replicas answer late.
            for (int node : cluster.numbers()) {
                assertThat(second.register(node).code()).isZero();
            }
            assertThat(first.register(leader).code()).isZero();
            assertThat(withoutOpaque(slave.next()))
                    .isEqualTo(request("\"haBrokerAddr\":\"b.example:10912\",\"minBrokerAddr\":\"" + master.address()
                            + "\",\"minBrokerId\":\"0\""));
            assertThat(first.unregister(follower).code()).isZero();
            assertThat(withoutOpaque(slave.next()))
                    .isEqualTo(request("\"minBrokerAddr\":\"" + slave.address()
                            + "\",\"minBrokerId\":\"1\",\"offlineBrokerAddr\":\"" + master.address() + '"'));
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.counter(leader, NOTICES) == 2);
            assertThat(cluster.counter(follower, NOTICES)).isZero();

            cluster.kill(leader);
            int next = cluster.leaderOtherThan(leader);
            assertThat(first.register(next).code()).isZero();
            assertThat(slave.next()).contains("\"minBrokerId\":\"0\"");
            assertThat(first.unregister(next).code()).isZero();
            assertThat(slave.next()).contains("\"minBrokerId\":\"1\"");
            assertThat(slave.pending()).isEmpty();
            assertThat(master.pending()).isEmpty();
            cluster.start(leader);
            cluster.healAndVerify();
            assertThat(slave.pending())
                    .as("what a restarted node says of old entries")
                    .isEmpty();
        }
    }

    @Test
    void offByDefault() throws IOException {
        try (Cluster cluster = Cluster.start(directory, Map.of());
                ListeningBroker slave = new ListeningBroker().deafToProbes()) {
            Broker second = cluster.broker("b").withId(1).at(slave.address()).actingMaster();
            Broker first = cluster.broker("b").actingMaster();
            for (int node : cluster.numbers()) {
                assertThat(second.register(node).code()).isZero();
                assertThat(first.register(node).code()).isZero();
                assertThat(first.unregister(node).code()).isZero();
            }
            for (int node : cluster.numbers()) {
                assertThat(cluster.counter(node, NOTICES)).isZero();
                assertThat(cluster.counter(node, "raftns_notices_total{result=\"failed\"}"))
                        .isZero();
            }
            assertThat(slave.pending()).isEmpty();
        }
    }

    private static boolean switchedOn(Cluster cluster) {
        return cluster.numbers().stream().allMatch(node -> cluster.shows(node, "notifyMinBrokerIdChanged=true"));
    }

    /** With the version of the release that this project speaks as, which stock brokers do not look at. */
    private static String request(String fields) {
        return "{\"code\":905,\"extFields\":{" + fields + "},\"flag\":2,\"language\":\"JAVA\",\"opaque\":N,"
                + "\"serializeTypeCurrentRPC\":\"JSON\",\"version\":493}";
    }

    private static String withoutOpaque(String header) {
        return header.replaceFirst("\"opaque\":-?\\d+", "\"opaque\":N");
    }
}
