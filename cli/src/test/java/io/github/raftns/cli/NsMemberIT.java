package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.wire.AddMember;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminResult;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NsMemberIT {
    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @Test
    void theListShowsTheMembersTheLeaderAndTheFailuresTolerated() {
        AdminReply.Builder reply = reply(AdminResult.DONE, "").toBuilder();
        reply.getClusterBuilder()
                .getMembersBuilder(2)
                .setHeldRole("")
                .setState("joining")
                .setLag(-1);
        cluster.node(1).replies(reply.build());

        Ns ns = Ns.ask(cluster.all(), "member", "list");

        assertThat(ns.code()).isZero();
        assertThat(ns.lines().get(1)).startsWith("1 ").contains(cluster.node(1).address(), "voter", "active");
        assertThat(ns.lines().get(3)).contains("none (wanted: voter)", "joining");
        assertThat(ns.lines()).contains("leader: 1", "failures tolerated: 1");
        assertThat(Ns.ask(cluster.all(), "--json", "member", "list").out())
                .hasLineCount(1)
                .contains("\"leader\":\"1\",\"failuresTolerated\":1", "\"heldRole\":null");
    }

    @Test
    void addingPrintsTheSettingsOfTheNewNodeAndNotesAnEvenNumberOfVoters() {
        AdminReply.Builder reply = reply(AdminResult.DONE, "node 4 is added").toBuilder();
        reply.getClusterBuilder().addMembers(AdminReplies.voter("4", "[::1]:9876", "[::1]:19876"));
        cluster.node(1).replies(reply.build());

        Ns ns = Ns.ask(cluster.all(), "member", "add", "4=[::1]:9876:19876");

        assertThat(ns.code()).isZero();
        assertThat(cluster.node(1).adminRequests.get(0).getAddMember())
                .isEqualTo(AddMember.newBuilder()
                        .setNodeId("4")
                        .setRemotingAddress("[::1]:9876")
                        .setRaftAddress("[::1]:19876")
                        .build());
        assertThat(ns.lines()).contains("raft.clusterId=orders", "raft.nodeId=4", "listenPort=9876");
        assertThat(ns.out())
                .contains(
                        "raft.peers=1=" + cluster.node(1).address() + ":19871,2=",
                        ",4=[::1]:9876:19876\n",
                        "joins when it starts",
                        "namesrvAddr");
        assertThat(ns.err()).hasLineCount(1).contains("4 voters");
    }

    @Test
    void aReplicaIsAddedWithoutANoteOnVoters() {
        AdminReply.Builder reply = reply(AdminResult.DONE, "added").toBuilder();
        reply.getClusterBuilder()
                .addMembers(AdminReplies.voter("4", "localhost:9876", "localhost:19876")
                        .setWantedRole("replica"));
        cluster.node(1).replies(reply.build());

        Ns ns = Ns.ask(cluster.all(), "member", "add", "4=localhost:9876:19876", "--replica", "--json");

        assertThat(cluster.node(1).adminRequests.get(0).getAddMember().getReplica())
                .isTrue();
        assertThat(ns.out()).contains("\"settings\":{\"raft.clusterId\":\"orders\",\"raft.nodeId\":\"4\"");
        assertThat(ns.err()).isEmpty();
    }

    @Test
    void removingAnUnknownMemberIsAnError() {
        cluster.node(1).replies(reply(AdminResult.DONE, ""), reply(AdminResult.NO_SUCH_MEMBER, "no member 9"));

        assertThat(Ns.ask(cluster.all(), "member", "remove", "9")).isEqualTo(new Ns(1, "", "ns: no member 9\n"));
    }

    @Test
    void removingAnUnknownMemberIsAnErrorAlsoAtALaterAttempt() {
        cluster.node(1)
                .replies(
                        reply(AdminResult.DONE, ""),
                        reply(AdminResult.UNAVAILABLE, "no leader"),
                        reply(AdminResult.NO_SUCH_MEMBER, "no member 9"));

        Ns ns = Ns.ask(List.of(cluster.node(1)), "member", "remove", "9");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).contains("no member 9");
    }

    @Test
    void theOtherMembersDoNotConfirmTheRemovalOfAnIdThatWasNeverListed() {
        AdminReply members = reply(AdminResult.DONE, "");
        FakeNode asked = cluster.node(3);
        asked.admin = request -> request.hasListMembers() ? members : asked.exit();

        Ns ns = Ns.ask(List.of(asked), "member", "remove", "9", "--wait", "1ms");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.out()).isEmpty();
    }

    @Test
    void aMemberThatIsGoneAfterAPendingReplyIsRemoved() {
        cluster.node(1)
                .replies(
                        reply(AdminResult.DONE, ""),
                        reply(AdminResult.PENDING, "leaving"),
                        reply(AdminResult.NO_SUCH_MEMBER, "no member 3"));

        assertThat(Ns.ask(cluster.all(), "member", "remove", "3"))
                .isEqualTo(new Ns(0, "node 3 is no longer a member\n", "ns: leaving\n"));
    }

    @Test
    void theOtherMembersConfirmTheRemovalOfTheOnlyNodeThatAcceptedTheCaller() {
        cluster.node(1).members(cluster.node(1), cluster.node(2));
        cluster.node(1).apply(11, "f".repeat(32));

        Ns ns = removeNodeThreeWhichExitsWithoutAReply("60s");

        assertThat(ns).isEqualTo(new Ns(0, "node 3 is no longer a member\n", ""));
    }

    @Test
    void aRemovalIsNotConfirmedWhileTheOtherMembersListTheNode() {
        Ns ns = removeNodeThreeWhichExitsWithoutAReply("1ms");

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).contains("may still take effect");
    }

    @Test
    void theUpgradeStatusSaysWhetherFinalizingIsDue() {
        assertThat(upgradeStatus(0).out()).contains("while a member does not answer");
        assertThat(upgradeStatus(1).out()).contains("1.2", "feature level: 1", "finalizing is not due");
        assertThat(upgradeStatus(2).out()).contains("finalizing is due", "ns upgrade finalize");
        assertThat(Ns.ask(cluster.all(), "upgrade", "status", "--json").out())
                .startsWith("{\"featureLevel\":1,\"supportedFeatureLevel\":2,\"finalizeDue\":true");
    }

    private Ns upgradeStatus(int supportedLevel) {
        AdminReply.Builder reply = reply(AdminResult.DONE, "").toBuilder();
        reply.getClusterBuilder().setSupportedFeatureLevel(supportedLevel);
        cluster.node(1).replies(reply.build());
        return Ns.ask(cluster.all(), "upgrade", "status");
    }

    private Ns removeNodeThreeWhichExitsWithoutAReply(String wait) {
        AdminReply members = reply(AdminResult.DONE, "");
        FakeNode removed = cluster.node(3);
        removed.admin = request -> request.hasListMembers() ? members : removed.exit();
        return Ns.ask(List.of(removed), "member", "remove", "3", "--wait", wait);
    }

    private AdminReply reply(AdminResult result, String message) {
        return AdminReplies.reply(cluster, result, message);
    }
}
