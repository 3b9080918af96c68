package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.testkit.FreePorts;
import java.util.List;
import java.util.stream.Collectors;

/** Checks the failover groups in the data of 0.3.0 and later releases. The README in {@code release-0.3.0} lists them. */
final class RecordedGroups {
    private RecordedGroups() {}

    /** Turns failover on from the node's next start, and returns its controller port. */
    static int enableFailover(Cluster cluster, int node) {
        int port = FreePorts.one();
        cluster.configure(node, "enableControllerInNamesrv", "true");
        cluster.configure(node, "raft.controllerPort", Integer.toString(port));
        return port;
    }

    static void assertOpened(Cluster cluster, int node) {
        assertRoles(cluster, node);
        assertThat(group(cluster, node, "elected").getHeld()).isFalse();
        assertThat(group(cluster, node, "elected").getReason()).isEqualTo("an operator chose it");
        assertHeld(group(cluster, node, "imported"), "it was imported from another controller");
        assertHeld(group(cluster, node, "foreign"), "a broker has the epoch 7 from another controller");
    }

    static void assertRestored(Cluster cluster, int node) {
        assertRoles(cluster, node);
        groups(cluster, node).forEach(group -> assertHeld(group, "the cluster was restored or recovered"));
    }

    static FailoverStatus group(Cluster cluster, int node, String name) {
        return groups(cluster, node).stream()
                .filter(group -> group.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static void assertHeld(FailoverStatus group, String reason) {
        assertThat(group.getHeld()).as("%s", group).isTrue();
        assertThat(group.getReason()).isEqualTo(reason);
    }

    private static void assertRoles(Cluster cluster, int node) {
        assertThat(groups(cluster, node))
                .extracting(RecordedGroups::roles)
                .containsExactlyInAnyOrder(
                        "C1/elected: master 2, epochs 2 and 4, next id 3, 1=127.9.0.11:9896 in sync, 2=127.9.0.12:9896 in sync",
                        "C1/imported: master 1, epochs 3 and 5, next id 3, 1=127.9.0.21:9896 in sync, 2=127.9.0.22:9896 in sync",
                        "C1/needless: master 2, epochs 2 and 3, next id 3, 1=127.9.0.31:9896, 2=127.9.0.32:9896 in sync",
                        "C1/foreign: master 1, epochs 1 and 2, next id 3, 1=127.9.0.41:9896 in sync, 2=127.9.0.42:9896 in sync");
    }

    private static String roles(FailoverStatus group) {
        return group.getCluster() + "/" + group.getName() + ": master " + group.getMasterId() + ", epochs "
                + group.getMasterEpoch() + " and " + group.getSyncStateSetEpoch() + ", next id " + group.getNextId()
                + group.getReplicasList().stream()
                        .map(replica -> ", " + replica.getId() + "=" + replica.getAddress()
                                + (replica.getInSync() ? " in sync" : ""))
                        .collect(Collectors.joining());
    }

    private static List<FailoverStatus> groups(Cluster cluster, int node) {
        FailoverRequest list = FailoverRequest.newBuilder()
                .setKind(FailoverRequest.Kind.LIST_ALL)
                .build();
        return Cluster.await(Cluster.WAIT_LIMIT)
                .until(() -> cluster.ask(node, connection -> connection.failover(list)), RecordedGroups::isServed)
                .getGroupsList();
    }

    private static boolean isServed(FailoverReply reply) {
        return reply.getCode() == 0;
    }
}
