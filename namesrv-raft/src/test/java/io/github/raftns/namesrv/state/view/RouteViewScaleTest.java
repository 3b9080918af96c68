package io.github.raftns.namesrv.state.view;

import static io.github.raftns.namesrv.state.view.Rows.at;
import static io.github.raftns.namesrv.state.view.Rows.group;
import static io.github.raftns.namesrv.state.view.Rows.replica;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks what a view shares when 300 broker names have the same 10,000 topics, and one of their own. */
class RouteViewScaleTest {
    private static final int TOPICS = 10_000;
    private static final int BROKERS = 300;
    private static final TopicSet COMMON = Rows.numbered("topic-", TOPICS);

    private final RouteViewHolder views = new RouteViewHolder();

    @BeforeEach
    void register() {
        views.reset(
                at(1),
                sink -> IntStream.range(0, BROKERS).forEach(number -> {
                    String name = "broker-" + number;
                    sink.accept(group(name));
                    sink.accept(replica(name, 0, "127.0.0.1:" + number).put());
                    Rows.topics(name, copy(table(name))).forEach(sink);
                }));
    }

    private static TopicSet table(String broker) {
        return TopicSet.of(Rows.report(broker, 1, 6, null)).over(COMMON);
    }

    /** Returns equal chunks in instances of their own, as the store gives them. */
    private static TopicSet copy(TopicSet topics) {
        return TopicSet.ofPacked(topics.packedBuckets().stream()
                .map(chunk -> PackedBucket.parse(chunk.toByteArray()))
                .toList());
    }

    @Test
    void equalChunksAreHeldOnce() {
        Set<PackedBucket> instances = Collections.newSetFromMap(new IdentityHashMap<>());
        views.view().groups().forEach(group -> instances.addAll(group.topics().packedBuckets()));

        assertThat(instances).hasSizeLessThanOrEqualTo(PackedBucket.BUCKETS + BROKERS);
        assertThat(views.view().topicCount()).isEqualTo(TOPICS + BROKERS);
        assertThat(views.view().routedTopics()).hasSize(TOPICS + BROKERS);
        assertThat(views.view().brokersOf(new TopicName("topic-7")))
                .hasSize(BROKERS)
                .isSorted();
        assertThat(views.view().brokersOf(new TopicName("broker-7"))).containsExactly(new BrokerName("broker-7"));
    }

    @Test
    void aChangedTopicLeavesTheRoutesOfTheOtherBucketsCached() {
        TopicName changed = new TopicName("topic-7");
        Map<TopicName, EncodedBody> before = new HashMap<>();
        IntStream.range(0, 100)
                .mapToObj(number -> new TopicName("topic-" + number))
                .forEach(topic -> before.put(topic, route(topic)));

        TopicSet table = TopicSet.of(Rows.report(changed.value(), 8, 6, null)).over(table("broker-3"));
        views.publish(at(2), Rows.topics("broker-3", table));

        assertThat(route(changed)).isNotEqualTo(before.get(changed));
        before.keySet().removeIf(topic -> PackedBucket.bucketOf(topic) == PackedBucket.bucketOf(changed));
        assertThat(before)
                .hasSizeGreaterThan(90)
                .allSatisfy((topic, body) -> assertThat(route(topic)).isSameAs(body));
    }

    @Test
    void aTopicIsFoundInEveryChunkThatHasItHoweverOld() {
        views.publish(
                at(2), Rows.topics("broker-3", Rows.numbered("own-", TOPICS).over(table("broker-3"))));
        views.publish(at(3), Rows.topics("broker-4", Rows.numbered("own-", 1).over(table("broker-4"))));

        assertThat(views.view().brokersOf(new TopicName("topic-7"))).hasSize(BROKERS);
        assertThat(views.view().brokersOf(new TopicName("own-0")))
                .containsExactly(new BrokerName("broker-3"), new BrokerName("broker-4"));
        assertThat(IntStream.range(0, BROKERS))
                .allSatisfy(number -> assertThat(views.view().brokersOf(new TopicName("broker-" + number)))
                        .containsExactly(new BrokerName("broker-" + number)));
    }

    private EncodedBody route(TopicName topic) {
        return views.view().route(topic, true, null).orElseThrow();
    }
}
