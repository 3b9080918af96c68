package io.github.raftns.cli;

import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.ClusterSummary;
import io.github.raftns.rpc.wire.MemberSummary;

/** Builds replies to administration commands for a {@link FakeCluster}. */
final class AdminReplies {
    private AdminReplies() {}

    /** Returns a reply with the summary of three active voters, of which node 1 leads. */
    static AdminReply reply(FakeCluster cluster, AdminResult result, String message) {
        ClusterSummary.Builder summary = ClusterSummary.newBuilder()
                .setClusterId("orders")
                .setHistoryId("h1")
                .setLeaderId("1")
                .setFeatureLevel(1)
                .setSupportedFeatureLevel(1)
                .setFailuresTolerated(1);
        for (FakeNode node : cluster.all()) {
            String id = node.status.getNodeId();
            summary.addMembers(voter(id, node.address(), "127.0.0.1:1987" + id));
        }
        return AdminReply.newBuilder()
                .setResult(result)
                .setMessage(message)
                .setCluster(summary)
                .build();
    }

    static MemberSummary.Builder voter(String id, String remotingAddress, String raftAddress) {
        return MemberSummary.newBuilder()
                .setNodeId(id)
                .setRemotingAddress(remotingAddress)
                .setRaftAddress(raftAddress)
                .setWantedRole("voter")
                .setHeldRole("voter")
                .setState("active")
                .setVersion("1.2")
                .setSupportedFeatureLevel(1);
    }
}
