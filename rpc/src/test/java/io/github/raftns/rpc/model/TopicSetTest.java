package io.github.raftns.rpc.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopicSetTest {
    /** The first six have two hash codes among them. The others are not ASCII, and the last is as long as can be. */
    private static final List<String> ODD_NAMES =
            List.of("AaAa", "AaBB", "BBAa", "BBBB", "Aa", "BB", "订单", "😀", "单".repeat(Names.LENGTH_MAX));

    private static ReportedTopic topic(String name, int queues) {
        return ReportedTopic.of(new TopicConfig(new TopicName(name), queues, queues, Permission.of(6), 0));
    }

    private static ReportedTopic mapped(String name, int queues, String scope) {
        TopicMapping mapping = new TopicMapping(
                new TopicName(name), new BrokerName("b"), scope, 4, 7, true, new TreeMap<>(Map.of(0, 1, 2, 3)));
        return new ReportedTopic(topic(name, queues).config(), mapping);
    }

    private static SortedMap<TopicName, ReportedTopic> randomTopics(Random random, TopicSetBuilder builder) {
        SortedMap<TopicName, ReportedTopic> model = new TreeMap<>();
        for (int left = random.nextInt(600); left > 0; left--) {
            int number = random.nextInt(500);
            String name = number < 5 * ODD_NAMES.size() ? ODD_NAMES.get(number / 5) : "topic-" + number;
            int queues = random.nextInt(3) - 1;
            ReportedTopic topic =
                    random.nextInt(8) == 0 ? mapped(name, queues, number % 2 == 0 ? null : "s") : topic(name, queues);
            model.put(topic.name(), topic);
            builder.add(topic);
        }
        return model;
    }

    @Test
    void everyOperationAgreesWithASortedMap() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            TopicSetBuilder first = new TopicSetBuilder();
            TopicSetBuilder second = new TopicSetBuilder();
            SortedMap<TopicName, ReportedTopic> reported = randomTopics(random, first);
            SortedMap<TopicName, ReportedTopic> known = randomTopics(random, second);
            SortedMap<TopicName, ReportedTopic> merged = new TreeMap<>(known);
            reported.forEach((name, topic) -> merged.put(name, topic.over(known.get(name))));
            TopicSet set = first.build();
            TopicSet other = second.build();

            assertThat(set.toList()).as("seed %d", seed).isEqualTo(List.copyOf(reported.values()));
            assertThat(merged.keySet()).allMatch(name -> set.contains(name) == reported.containsKey(name));
            assertThat(set.over(other).packedBuckets())
                    .isEqualTo(TopicSet.of(merged.values()).packedBuckets());
            assertThat(set.differenceFrom(other).toList())
                    .isEqualTo(reported.values().stream()
                            .filter(topic -> !merged.get(topic.name()).equals(known.get(topic.name())))
                            .toList());
            assertThat(set.missingFrom(other).names())
                    .isEqualTo(reported.keySet().stream()
                            .filter(name -> !known.containsKey(name))
                            .toList());
            assertThat(set.without(known.keySet()).packedBuckets())
                    .isEqualTo(set.missingFrom(other).packedBuckets());
            assertThat(set.packedBuckets())
                    .allMatch(packed -> PackedBucket.parse(packed.toByteArray()).equals(packed));
        }
    }

    @Test
    void tablesThatDifferInOneTopicDifferInOneChunkWhateverTheirOrder() {
        List<ReportedTopic> topics = new ArrayList<>(
                IntStream.range(0, 10_000).mapToObj(i -> topic("topic-" + i, 8)).toList());
        TopicSet one = TopicSet.of(topics);
        topics.add(topic("broker-b", 1));
        Collections.shuffle(topics, new Random(1));
        TopicSet other = TopicSet.of(topics);

        assertThat(IntStream.range(0, PackedBucket.BUCKETS)
                        .filter(i -> !one.packed(i).equals(other.packed(i))))
                .containsExactly(PackedBucket.bucketOf(new TopicName("broker-b")));
        assertThat(one.packedBuckets()).hasSize(PackedBucket.BUCKETS).allMatch(packed -> packed.size() < 120);
    }

    @Test
    void theBucketsAndTheBytesAreThoseOfTheStoredFormat() {
        assertThat(PackedBucket.hash(new TopicName("a"))).isEqualTo(0xF3051F19);
        assertThat(PackedBucket.bucketOf(new TopicName("a"))).isEqualTo(121);
        assertThat(hex(topic("a", 8))).isEqualTo("0161" + "10100c00" + "00");
        assertThat(hex(mapped("a", 8, "s")))
                .isEqualTo("016110100c0001" + "0161" + "0162" + "010173" + "080e01" + "0200020406");
    }

    private static String hex(ReportedTopic topic) {
        return HexFormat.of().formatHex(bytes(topic));
    }

    private static byte[] bytes(ReportedTopic topic) {
        return TopicSet.of(topic).packedBuckets().get(0).toByteArray();
    }

    @Test
    void aChunkThatIsEmptyCutOffRepeatedUnorderedOrOfTwoBucketsIsRefused() {
        byte[] whole = bytes(mapped("a", 8, "s"));
        List<byte[]> damaged = new ArrayList<>();
        IntStream.range(0, whole.length).forEach(length -> damaged.add(Arrays.copyOf(whole, length)));
        for (String records : List.of(
                hex(topic("a", 1)) + hex(topic("a", 2)),
                hex(topic("BB", 1)) + hex(topic("Aa", 1)),
                hex(topic("a", 1)) + hex(topic("c", 1)),
                "01ff10100c0000",
                "012010100c0000")) {
            damaged.add(HexFormat.of().parseHex(records));
        }

        assertThat(damaged)
                .allSatisfy(bytes -> assertThatThrownBy(() -> PackedBucket.parse(bytes))
                        .isInstanceOf(IllegalArgumentException.class));
    }

    @Test
    void aNameThatIsGivenTwiceIsRefused() {
        assertThatThrownBy(() -> TopicSet.of(List.of(topic("a", 1), topic("b", 1), topic("a", 2))))
                .hasMessage("topic a occurs twice in one table");
    }

    @Test
    void aPinIsStoredWithItsTopicAndEndsWithAReportOfTheSameValues() {
        TopicName name = new TopicName("é".repeat(100));
        TopicConfig config = new TopicConfig(name, 1_000, -1, new Permission(6), 0);
        TopicMapping mapping = new TopicMapping(name, new BrokerName("b"), null, 1, 1, false, new TreeMap<>());
        TopicSet reported = TopicSet.of(ReportedTopic.of(config));
        TopicSet mapped = TopicSet.of(new ReportedTopic(config, mapping));

        TopicSet stored = TopicSet.ofPacked(List.of(PackedBucket.parse(
                reported.pinned().over(mapped).packedBuckets().get(0).toByteArray())));

        assertThat(stored.get(name)).isEqualTo(mapped.get(name));
        assertThat(stored.withoutPinned()).isEmpty();
        assertThat(reported.pinned().differenceFrom(stored)).isEmpty();
        assertThat(reported.differenceFrom(stored).over(stored).withoutPinned()).isEqualTo(mapped);
    }
}
