package io.github.raftns.namesrv.state.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.DeleteTopicRequest;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.rpc.wire.Losses;
import io.github.raftns.rpc.wire.LostBroker;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnroutedTopicsTest {
    private static final Brokers A = Brokers.broker("a").with("orders", "audit", "a", "rmq_sys_SYNC_BROKER_MEMBER_a");
    private static final Brokers SLAVE_OF_A = Brokers.broker("a", 1).at("127.255.255.255:2");
    private static final Brokers B = Brokers.broker("b").with("orders", "b");

    private final InspectedNode cluster = new InspectedNode(5_000_000);
    private long nowMillis = InspectedNode.LEADER.timeMillis();
    private final TopicRemovals removals = new TopicRemovals(() -> cluster.node.log.events(), () -> nowMillis);

    @BeforeEach
    void registerTwoMasters() {
        cluster.useFeatureLevel(Membership.LOST_TOPICS_FEATURE_LEVEL);
        cluster.register(A);
        cluster.register(B);
    }

    @Test
    void aBrokerThatSharesAllTopicsButItsOwnLeavesNoneWithoutARoute() {
        cluster.fenceAsGone(B, "it has closed its connections");
        assertWithoutRoute();
        cluster.expire(B);
        assertWithoutRoute();
    }

    @Test
    void aTopicCountsFromTheFenceOfItsOnlyBrokerUntilThatReturns() {
        assertWithoutRoute();
        cluster.fenceAsGone(A, "it has closed its connections");
        assertWithoutRoute("audit");
        cluster.expire(A);
        assertWithoutRoute("audit");
        cluster.register(A);
        assertWithoutRoute();
    }

    @Test
    void aTopicOfSeveralFailedBrokersCountsOnce() {
        cluster.expire(A);
        cluster.fenceAsGone(B, "it has closed its connections");
        assertWithoutRoute("audit", "orders");
        cluster.unregister(B);
        assertWithoutRoute("audit", "orders");
    }

    @Test
    void aRouteToASilentMasterOrOnlyASlaveIsCountedApart() {
        cluster.fence(A);
        assertOnlyAuditLacksAMaster();
        cluster.register(SLAVE_OF_A);
        cluster.expire(A);
        assertOnlyAuditLacksAMaster();
    }

    @Test
    void aSlaveThatComesAndGoesWithoutTopicsChangesNothing() {
        cluster.expire(A);
        cluster.register(SLAVE_OF_A);
        assertWithoutRoute("audit");
        cluster.expire(SLAVE_OF_A);
        assertWithoutRoute("audit");
    }

    @Test
    void everyTopicOfADeadBrokerIsNamedAndExplainedAlthoughSharedOnesComeFirst() {
        List<Brokers> six = IntStream.range(0, 6)
                .mapToObj(i -> Brokers.broker("broker-" + i)
                        .with(Stream.concat(numbered("orders-", 180), numbered("own-" + i + "-", 20))
                                .toArray(String[]::new)))
                .toList();
        six.forEach(cluster::register);
        String[] ofSecond = numbered("own-1-", 20).toArray(String[]::new);
        String[] ofBoth =
                Stream.concat(Stream.of(ofSecond), numbered("own-4-", 20)).toArray(String[]::new);

        cluster.expire(six.get(1));
        cluster.fence(six.get(4));
        assertThat(losses().getTopicsList()).containsExactlyInAnyOrder(ofSecond);
        assertThat(losses().getUnwritableTopicCount()).isEqualTo(20);
        cluster.expire(six.get(4));

        assertWithoutRoute(ofBoth);
        assertThat(losses().getTopicsList()).containsExactlyInAnyOrder(ofBoth);
        assertThat(losses().getBrokersList()).map(LostBroker::getCluster).containsExactly("c1", "c1");
        assertThat(cluster.explain("own-4-19").getFindingsList())
                .extracting(Finding::getCause, Finding::getBroker)
                .containsExactly(tuple("expired", "broker-4"));

        cluster.register(six.get(4));
        assertWithoutRoute(ofSecond);
    }

    @Test
    void aSharedTopicIsNamedByItsLastBrokerEvenIfThatWasDrainedOrHasReturnedWithoutIt() {
        Brokers first = Brokers.broker("c").with(InspectedNode.topics(40));
        Brokers last = Brokers.broker("d").with(InspectedNode.topics(40));
        cluster.register(first);
        cluster.register(last);
        cluster.expire(first);
        assertWithoutRoute();

        cluster.drain("d", true);
        cluster.unregister(last);
        assertWithoutRoute(InspectedNode.topics(40));
        cluster.register(last.with("other"));
        assertWithoutRoute(InspectedNode.topics(40));
    }

    @Test
    void deletingATopicWithoutARouteEndsItsReportWithOneEntry() {
        cluster.unregister(A);
        int entries = cluster.node.log.entries().size();
        cluster.send(new DeleteTopicRequest(new TopicName("audit"), new ClusterName("another")));
        cluster.delete("never-known");
        assertWithoutRoute("audit");

        cluster.delete("audit");
        cluster.delete("audit"); // mqadmin asks every node

        assertWithoutRoute();
        assertThat(cluster.node.log.entries()).hasSize(entries + 1);
        assertThat(cluster.explain("audit").getFindingsList())
                .map(Finding::getDetail)
                .containsExactly("The topic was deleted from a.");
        cluster.register(A);
        assertThat(cluster.explain("audit").getHasRoute()).as("as under stock").isTrue();
    }

    @Test
    void belowLevelSixTopicsThatNoEventNamesAreOnlyCountedAndTheirDeletionIsNotLogged() {
        cluster.useFeatureLevel(5);
        Brokers large = Brokers.broker("large").with(InspectedNode.topics(100));
        cluster.register(large);
        cluster.register(Brokers.broker("small").with("Orders1000", "Orders1099"));
        cluster.unregister(large);

        assertThat(unrouted().countWithoutRoute()).isEqualTo(98);
        assertThat(unrouted().names()).hasSize(Event.TOPICS_NAMED_MAX - 1);
        assertThat(losses().getUnnamedTopicCount()).isEqualTo(99 - Event.TOPICS_NAMED_MAX);

        cluster.delete("Orders1001");
        assertThat(cluster.node.log.entries().getLast()).isInstanceOf(UnregisterBroker.class);
    }

    @Test
    void aTopicThatIsDeletedAfterOneOfItsBrokersLeftDoesNotCount() {
        cluster.expire(A);
        cluster.delete("orders");
        assertWithoutRoute("audit");
    }

    @Test
    void onlyTheLastTopicsOfANameCount() {
        cluster.expire(A);
        cluster.register(A.with("billing"));
        assertWithoutRoute();
        cluster.expire(A);
        assertWithoutRoute("billing");
    }

    @Test
    void theTopicsOfARetiredNameDoNotCount() {
        cluster.drain("a", true);
        cluster.unregister(A);
        assertWithoutRoute();
        cluster.drain("a", false);
        assertWithoutRoute();
    }

    @Test
    void restoringTheWritesOfANameThatStillHasASlaveKeepsItsTopicsCounted() {
        cluster.expire(A);
        cluster.register(SLAVE_OF_A);
        cluster.drain("a", true);
        cluster.drain("a", false);
        assertWithoutRoute("audit");
    }

    @Test
    void aTopicThatHasLeftCountsForADay() {
        cluster.expire(A);
        nowMillis += LostBrokers.REPORTED_FOR.toMillis();
        assertWithoutRoute("audit");
        nowMillis++;
        assertWithoutRoute();
    }

    @Test
    void aTopicIsClosedWhileNoneOfItsLiveMastersTakesMessages() {
        assertThat(unrouted().findClosed()).isEmpty();

        cluster.drain("a", true);
        assertThat(unrouted().findClosed()).map(TopicName::value).containsExactly("audit");

        cluster.fence(B);
        assertThat(unrouted().findClosed()).map(TopicName::value).containsExactlyInAnyOrder("audit", "orders");

        cluster.drain("a", false);
        cluster.register(Brokers.broker("c").with(List.of(Brokers.topic("without-queues", 0))));
        assertThat(unrouted().findClosed()).map(TopicName::value).containsExactly("without-queues");
    }

    @Test
    void aDrainDoesNotCloseAStaticTopic() {
        Brokers c = Brokers.broker("c").with("static");
        String mapping = "{\"static\":{\"topic\":\"static\",\"bname\":\"c\",\"currIdMap\":{0:0},\"totalQueues\":1}}";
        String body = TestNode.body(c, 0).replace("MappingInfoMap\":{}", "MappingInfoMap\":" + mapping);
        cluster.send(TestNode.request(c, body, 0));

        cluster.drain("c", true);

        assertThat(cluster.node.log.views().view().hasRoute(new TopicName("static")))
                .isTrue();
        assertThat(unrouted().findClosed()).isEmpty();
    }

    private static Stream<String> numbered(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i);
    }

    private Losses losses() {
        LostBrokers lost = new LostBrokers(cluster.node.log::events, () -> nowMillis);
        return unrouted().toLosses(lost.of(cluster.node.log.views().view()));
    }

    private void assertWithoutRoute(String... topics) {
        assertThat(unrouted().names().map(TopicName::value)).containsExactlyInAnyOrder(topics);
        assertThat(unrouted().countWithoutRoute()).isEqualTo(topics.length);
        assertThat(topics).noneMatch(topic -> cluster.explain(topic).getHasRoute());
    }

    private void assertOnlyAuditLacksAMaster() {
        assertThat(unrouted().names()).containsExactly(new TopicName("audit"));
        assertThat(unrouted().countWithoutMaster()).isOne();
        assertThat(unrouted().countWithoutRoute()).isZero();
    }

    private UnroutedTopics unrouted() {
        return removals.unroutedTopics(cluster.node.log.views().view());
    }
}
