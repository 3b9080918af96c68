package io.github.raftns.client.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.call.Reply;
import io.github.raftns.client.testing.Scene;
import io.github.raftns.client.testing.ScriptedNode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.LogIndex;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MembershipTest {
    private final Scene scene = new Scene();

    @Test
    void oneAddressIsEnoughToFindAllMembers() {
        scene.start(scene.second.address);
        assertThat(scene.addresses())
                .containsExactlyInAnyOrder(scene.first.address, scene.second.address, scene.third.address);
        assertThat(scene.by(scene.write())).isSameAs(scene.first);
    }

    @Test
    void discoveredMembersAreProbedAtOnceIncludingTheLeader() {
        scene.start(scene.second.address);
        scene.advance(1_000);
        scene.nodes.forEach(node -> assertThat(scene.health(node)).isEqualTo(NodeHealth.HEALTHY));
    }

    /** A change is with one node at a time, so the first one must not go to whoever is named first. */
    @Test
    void firstChangeWaitsForNoNodeThatHangsFromTheStart() {
        for (int i = 0; i < 20; i++) { // whom a client asks first is chance
            Scene fresh = new Scene();
            fresh.second.silent = true;
            fresh.start(fresh.second.address, fresh.first.address, fresh.third.address);
            CompletableFuture<Reply> write = fresh.write();
            fresh.advance(100);
            assertThat(fresh.by(write)).isSameAs(fresh.first);
        }
    }

    @Test
    void removedMemberIsForgottenAndANewOneUsedWithoutARestart() {
        scene.start(scene.first.address, scene.second.address, scene.third.address);
        ScriptedNode fourth = scene.net.node("4");
        List<ScriptedNode> now = List.of(scene.first, scene.second, fourth);
        fourth.term = 3;
        fourth.follow(scene.first);
        now.forEach(node -> {
            node.members = now;
            node.index = 11;
        });
        scene.advance(10_000);
        assertThat(scene.addresses())
                .containsExactlyInAnyOrder(scene.first.address, scene.second.address, fourth.address);
        int asked = scene.third.probes.size();
        scene.advance(120_000);
        assertThat(scene.third.probes).hasSize(asked);
        assertThat(scene.health(fourth)).isEqualTo(NodeHealth.HEALTHY);
    }

    @Test
    void removedMemberStaysForgottenWhileAnotherIsAwayThoughItsAddressIsConfigured() {
        removedMemberIsForgottenAndANewOneUsedWithoutARestart();
        scene.second.refusing = true;
        scene.net.cut(scene.second);
        scene.advance(60_000);
        int asked = scene.third.probes.size();
        scene.advance(600_000);
        assertThat(scene.third.probes.size() - asked).isLessThan(3);
        assertThat(scene.addresses()).doesNotContain(scene.third.address);
    }

    /** It was removed without hearing of it. */
    @Test
    void theMemberListOfANodeWithoutALeaderIsIgnored() {
        scene.start(scene.first.address, scene.second.address, scene.third.address);
        scene.third.loseLeader();
        scene.third.members = List.of(scene.third);
        scene.third.index = 1_000;
        scene.advance(60_000);
        assertThat(scene.addresses()).hasSize(3);
    }

    @Test
    void addressThatWorksIsKeptThoughTheMemberNamesAnother() {
        HostPort mapped = scene.net.alias(scene.first, "10.0.0.1");
        scene.first.blackHole = false;
        scene.start(mapped);
        assertThat(scene.addresses()).containsExactlyInAnyOrder(mapped, scene.second.address, scene.third.address);
        assertThat(scene.by(scene.write())).isSameAs(scene.first);
    }

    @Test
    void membersWhoseOwnAddressesCannotBeReachedAreReachedByThoseOfTheSource() {
        HostPort one = scene.net.alias(scene.first, "mapped-1");
        HostPort two = scene.net.alias(scene.second, "mapped-2");
        HostPort three = scene.net.alias(scene.third, "mapped-3");
        scene.net.unreachable(scene.first.address, scene.second.address, scene.third.address);
        scene.start(one, two, three);
        scene.advance(10_000);
        assertThat(scene.addresses()).containsExactlyInAnyOrder(one, two, three);
        assertThat(scene.by(scene.write())).isSameAs(scene.first);
    }

    @Test
    void aLearnerThatIsListedBeforeItStartsServesReadsOnceItRuns() {
        scene.start(scene.first.address);
        ScriptedNode learner = scene.net.node("4");
        learner.learner = true;
        learner.refusing = true;
        ScriptedNode.cluster(scene.first, scene.second, scene.third, learner);
        scene.advance(20_000);
        assertThat(scene.health(learner)).isEqualTo(NodeHealth.LEFT);

        learner.refusing = false;
        scene.advance(10_000);
        assertThat(scene.health(learner)).isEqualTo(NodeHealth.HEALTHY);
        assertThat(scene.by(scene.write())).isSameAs(scene.first);

        scene.nodes.forEach(voter -> voter.refusing = true);
        scene.nodes.forEach(scene.net::cut);
        assertThat(scene.read().join().stamp().node()).isEqualTo("4");
    }

    @Test
    void aLeaderThatComesBackUnderAnotherAddressIsFollowed() {
        scene.start(scene.first.address, scene.second.address, scene.third.address);
        ScriptedNode moved = new ScriptedNode("1", new HostPort("moved", 9876));
        scene.net.alias(moved, "moved");
        scene.net.unreachable(scene.first.address);
        scene.net.cut(scene.first);
        ScriptedNode.cluster(moved, scene.second, scene.third);

        scene.advance(30_000);

        assertThat(scene.addresses())
                .containsExactlyInAnyOrder(moved.address, scene.second.address, scene.third.address);
        assertThat(scene.write()).isCompleted();
        assertThat(moved.requests).hasSize(1);
    }

    @Test
    void aMemberThatIsAddedAgainIsReachedByTheAddressOfTheSource() {
        HostPort mapped = scene.net.alias(scene.third, "mapped");
        scene.net.unreachable(scene.third.address);
        ScriptedNode.cluster(scene.first, scene.second);
        scene.third.members = scene.first.members;
        scene.start(scene.first.address, mapped);
        scene.advance(10_000);
        assertThat(scene.addresses()).doesNotContain(mapped);

        ScriptedNode.cluster(scene.first, scene.second, scene.third);
        scene.advance(10_000);

        assertThat(scene.addresses()).contains(mapped);
    }

    // --- other clusters

    @Test
    void nodeOfAnotherClusterIsNotAsked() {
        scene.third.clusterId = "cluster-b";
        scene.third.members = List.of(scene.third);
        scene.third.follow(scene.third);
        scene.start(scene.first.address, scene.second.address, scene.third.address);
        scene.advance(10_000);
        assertThat(scene.events).anySatisfy(event -> assertThat(event).contains("belongs to cluster"));
    }

    /** As when a container's address is given to one of another cluster. */
    @Test
    void nodeThatTookTheAddressOfOursIsNeitherBelievedNorChanged() {
        scene.start(scene.first.address, scene.second.address, scene.third.address);
        for (ScriptedNode lost : List.of(scene.home(), scene.first)) {
            scene.net.cut(lost);
            lost.clusterId = "cluster-b";
            lost.index = 1_000;
            lost.term = 9;
            lost.requests.clear();

            assertThat(scene.by(scene.read())).isNotSameAs(lost);
            CompletableFuture<Reply> write = scene.write();
            scene.advance(10_000);

            assertThat(write).isDone();
            assertThat(lost.requests).isEmpty();
            assertThat(scene.cluster.history().seen().value()).isLessThan(1_000);
            assertThat(scene.health(lost)).isEqualTo(NodeHealth.LEFT);
        }
    }

    @Test
    void anotherClusterIsNotTakenForOursWhileAllOfOursAreAwayForAMoment() {
        scene.start(scene.first.address, scene.second.address, scene.third.address);
        scene.home();
        scene.net.cut(scene.first);
        scene.first.clusterId = "cluster-b";
        scene.first.term = 9;
        scene.first.requests.clear();
        scene.advance(10_000);
        List.of(scene.second, scene.third).forEach(node -> node.silent = true);
        CompletableFuture<Reply> write = scene.write();
        scene.advance(20_000);
        assertThat(scene.events).noneMatch(event -> event.startsWith("cluster "));
        assertThat(write).isCompletedExceptionally();

        List.of(scene.second, scene.third).forEach(node -> node.silent = false);
        List.of(scene.second, scene.third).forEach(node -> {
            node.term = 4;
            node.follow(scene.second);
        });
        scene.advance(10_000);

        assertThat(scene.by(scene.write())).isSameAs(scene.second);
        assertThat(scene.first.requests).isEmpty();
    }

    /** The one that answers first when the link is back may be another cluster's. */
    @Test
    void longSilenceOfAllSaysNothingOfOurs() {
        scene.start(scene.first.address, scene.second.address, scene.third.address);
        scene.home();
        scene.net.cut(scene.first);
        scene.first.clusterId = "cluster-b";
        List.of(scene.second, scene.third).forEach(node -> node.silent = true);
        scene.advance(10_000);
        scene.first.silent = true;
        scene.advance(60_000);

        scene.first.silent = false;
        scene.advance(15_000);
        assertThat(scene.events).noneMatch(event -> event.startsWith("cluster "));
    }

    @Test
    void clusterThatWasReplacedAsAWholeIsTakenAsTheNewOne() {
        scene.nodes.forEach(node -> node.index = 1_000);
        scene.start(scene.first.address, scene.second.address, scene.third.address);
        scene.home();
        assertThat(scene.cluster.history().seen()).isEqualTo(new LogIndex(1_000));
        scene.nodes.forEach(node -> {
            scene.net.cut(node);
            node.clusterId = "cluster-b";
            node.index = 5;
            node.term = 1;
        });
        CompletableFuture<Reply> read = scene.read();
        scene.advance(RollbackDetector.CERTAIN_AFTER.toMillis() + 10_000);
        assertThat(scene.events).contains("cluster cluster-a > cluster-b");
        assertThat(scene.read()).isCompleted();
        assertThat(scene.by(scene.write())).isSameAs(scene.first);
        assertThat(read).isDone();
    }

    // --- the source of addresses

    @Test
    void sourceThatThrowsHangsOrFindsNothingStopsNobody() {
        int[] looks = {0};
        scene.start(() -> switch (looks[0]++ % 5) {
            case 0 -> CompletableFuture.completedFuture(List.of(scene.first.address));
            case 1 -> throw new IllegalStateException("planted");
            case 2 -> new CompletableFuture<>();
            case 3 -> CompletableFuture.completedFuture(List.of());
            default -> CompletableFuture.failedFuture(new java.net.UnknownHostException("ns"));
        });
        for (int i = 0; i < 30; i++) {
            scene.advance(30_000);
            assertThat(scene.read()).isCompleted();
        }
        assertThat(looks[0]).isGreaterThan(20);
        assertThat(scene.addresses()).hasSize(3);
    }

    @Test
    void callsWaitForTheFirstAddressAndSayWhyThereIsNone() {
        boolean[] known = {false};
        scene.start(() -> known[0]
                ? CompletableFuture.completedFuture(List.of(scene.first.address))
                : CompletableFuture.failedFuture(new java.net.UnknownHostException("ns.example")));
        CompletableFuture<Reply> read = scene.read();
        scene.advance(3_000);
        NameServerException failure = scene.failure(read);
        assertThat(failure)
                .hasMessageContaining("no address of a node is known")
                .hasMessageContaining("ns.example");

        known[0] = true;
        CompletableFuture<Reply> later = scene.read();
        scene.advance(1_500);
        assertThat(later).isCompleted();
    }

    @Test
    void addressesAreLookedUpAgainWhenNoNodeAnswers() {
        ScriptedNode moved = scene.net.node("9");
        moved.clusterId = "cluster-a";
        HostPort[] address = {scene.first.address};
        ScriptedNode.cluster(scene.first);
        scene.start(() -> CompletableFuture.completedFuture(List.of(address[0])));
        scene.home();
        scene.advance(1_000);
        address[0] = scene.net.alias(scene.first, "moved");
        scene.net.unreachable(scene.first.address);
        scene.net.cut(scene.first);
        CompletableFuture<Reply> read = scene.read();
        scene.advance(1_500);
        assertThat(scene.by(read)).isSameAs(scene.first);
    }
}
