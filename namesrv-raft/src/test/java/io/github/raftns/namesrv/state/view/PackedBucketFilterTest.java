package io.github.raftns.namesrv.state.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackedBucketFilterTest {
    /** The hashes of the upper buckets are negative. */
    @ParameterizedTest
    @ValueSource(ints = {0, 63, 64, 127})
    void theFilterNamesExactlyTheSlotsOfTheChunksThatHaveATopic(int bucket) {
        List<TopicName> names = namesOf(bucket);
        Random random = new Random(bucket);
        List<PackedBucket> packedBuckets = new ArrayList<>();
        PackedBucketFilter filter = new PackedBucketFilter(packedBuckets);

        for (int step = 0; step < 100; step++) {
            PackedBucket added = someOf(names, random);
            packedBuckets.add(added);
            if (!filter.tryAdd(added)) {
                filter = new PackedBucketFilter(packedBuckets);
            }

            for (TopicName name : names) {
                long slots = packedBuckets.stream()
                        .filter(packed -> packed.get(name) != null)
                        .mapToLong(PackedBucketFilter::slotOf)
                        .reduce(0, (some, other) -> some | other);
                assertThat(filter.slotsFor(PackedBucket.hash(name))).isEqualTo(slots);
            }
        }
    }

    @Test
    void aBucketIsNotChangedByTheSuccessorsThatShareItsFilter() {
        List<TopicName> names = namesOf(0);
        BrokerName first = new BrokerName("first");
        PackedBucket own = chunkOf(names.subList(0, 10));
        TopicBucket bucket = new TopicBucket(new RouteCache(0)).with(first, own);

        TopicBucket successor = bucket.with(new BrokerName("second"), chunkOf(names.subList(8, 12)))
                .without(first, own);

        assertThat(names.stream().filter(name -> bucket.has(name, any -> true))).isEqualTo(names.subList(0, 10));
        assertThat(names.stream().filter(name -> successor.has(name, any -> true)))
                .isEqualTo(names.subList(8, 12));
        assertThat(successor.with(first, own).topicCount()).isEqualTo(12);
    }

    @Test
    void aBucketHasExactlyTheTopicsOfItsChunksWhileTheyComeAndGo() {
        List<TopicName> names = namesOf(0);
        Random random = new Random(1);
        Map<BrokerName, PackedBucket> packedBuckets = new HashMap<>();
        TopicBucket bucket = new TopicBucket(new RouteCache(0));
        for (int step = 0; step < 500; step++) {
            BrokerName broker = new BrokerName("b" + random.nextInt(20));
            PackedBucket former = packedBuckets.remove(broker);
            if (former == null) {
                packedBuckets.put(broker, someOf(names, random));
            }
            bucket = former == null ? bucket.with(broker, packedBuckets.get(broker)) : bucket.without(broker, former);
            for (TopicName name : names) {
                assertThat(bucket.has(name, any -> true))
                        .isEqualTo(packedBuckets.values().stream().anyMatch(packed -> packed.get(name) != null));
            }
        }
    }

    private static List<TopicName> namesOf(int bucket) {
        return IntStream.range(0, 20_000)
                .mapToObj(number -> new TopicName("t" + number))
                .filter(name -> PackedBucket.bucketOf(name) == bucket)
                .toList();
    }

    private static PackedBucket someOf(List<TopicName> names, Random random) {
        return chunkOf(
                random.ints(5, 0, names.size()).distinct().mapToObj(names::get).toList());
    }

    private static PackedBucket chunkOf(List<TopicName> names) {
        List<ReportedTopic> topics = names.stream()
                .map(name -> ReportedTopic.of(new TopicConfig(name, 8, 8, Permission.of(6), 0)))
                .toList();
        return TopicSet.of(topics).packedBuckets().get(0);
    }
}
