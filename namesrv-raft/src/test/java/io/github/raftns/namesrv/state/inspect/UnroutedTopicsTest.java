package io.github.raftns.namesrv.state.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.Losses;
import io.github.raftns.rpc.wire.LostBroker;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnroutedTopicsTest {
    private static final Brokers A = Brokers.broker("a").with("orders", "audit", "a", "rmq_sys_SYNC_BROKER_MEMBER_a");
    private static final Brokers SLAVE_OF_A = Brokers.broker("a", 1).at("127.255.255.255:2");
    private static final Brokers B = Brokers.broker("b").with("orders", "b");

    private final InspectedNode cluster = new InspectedNode(500_000);
    private long nowMillis = InspectedNode.LEADER.timeMillis();
    private final LostBrokers lostBrokers = new LostBrokers(() -> cluster.node.log.events(), () -> nowMillis);

    @BeforeEach
    void registerTwoMasters() {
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
    void topicsThatNoEventNamesAreCountedByTheirHashes() {
        Brokers large = Brokers.broker("large").with(InspectedNode.topics(100));
        cluster.register(large);
        cluster.register(Brokers.broker("small").with("Orders1000", "Orders1099"));
        cluster.expire(large);

        assertThat(unrouted().countWithoutRoute()).isEqualTo(98);
        assertThat(unrouted().names()).hasSize(Event.TOPICS_NAMED_MAX - 1);
        assertThat(unrouted().countUnnamed()).isEqualTo(99 - Event.TOPICS_NAMED_MAX);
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

    @Test
    void theLossesNameLostBrokersAndTheFirstTopicsWithoutARoute() {
        Brokers large = Brokers.broker("large").with(InspectedNode.topics(100));
        cluster.register(large);
        cluster.expire(large);
        cluster.fence(A);

        Losses losses = new LostBrokers(cluster.node.log::events, () -> nowMillis)
                .losses(cluster.node.log.views().view());

        assertThat(losses.getBrokersList()).map(LostBroker::getName).containsExactly("large");
        assertThat(losses.getTopicCount()).isEqualTo(100);
        assertThat(losses.getTopicsList()).hasSize(10).allMatch(topic -> topic.startsWith("Orders"));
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
        return lostBrokers.unroutedTopics(cluster.node.log.views().view());
    }
}
