package io.github.raftns.e2e.faults;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.PacketFilter;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks what a node sees when a peer's virtual address has moved from a lost host: only new connections work. */
@Tag(Group.FAULTS)
@Timeout(300)
final class SilentRaftConnectionsE2E {
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(90);

    /** After about a minute, bolt would close the connections by itself. */
    private static final Duration BEFORE_BOLT_NOTICES = Duration.ofSeconds(40);

    @Test
    void aFollowerWhoseConnectionsHaveAllFallenSilentGetsEntriesAgain() throws Exception {
        try (Lab lab = Lab.open("silent-connections");
                LabNetwork network = RootAccess.require("network namespaces", () -> LabNetwork.open(lab))) {
            List<LabNetwork.Host> hosts = List.of(network.host(), network.host(), network.host());
            RaftnsCluster cluster = RaftnsCluster.start(
                    lab, hosts.stream().map(NodePlace::on).toList(), new ReadyzLeaderLookup(), Map.of(), List.of());
            cluster.awaitReady(WAIT_LIMIT);
            RaftnsNode leader = cluster.awaitLeader(WAIT_LIMIT);
            int follower = leader.id() % hosts.size();

            PacketFilter.dropPresentConnections(hosts, hosts.get(follower));

            awaitSuccess(leader, RequestCode.PUT_KV);
            awaitSuccess(cluster.nodes().get(follower), RequestCode.GET_KV);
        }
    }

    private static void awaitSuccess(RaftnsNode node, int request) {
        Map<String, String> item = Map.of("namespace", "test", "key", "key", "value", "value");
        await("request " + request + " at node " + node.id())
                .atMost(BEFORE_BOLT_NOTICES)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> RawClient.ask(node.address(), request, item, Duration.ofSeconds(10))
                                .code()
                        == ResponseCode.SUCCESS);
    }
}
