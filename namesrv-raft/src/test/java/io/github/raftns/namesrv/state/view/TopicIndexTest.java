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
import org.junit.jupiter.api.Test;

/** Compares the index's lists with the brokers' tables, while those change at random. */
class TopicIndexTest {
    /** The first four have one hash. */
    private static final List<String> PREFIXES = List.of("AaAa", "BBBB", "AaBB", "BBAa", "订单", "x".repeat(130));

    private final Random random = new Random(1);
    private final Map<BrokerName, TopicSet> tables = new HashMap<>();
    private TopicIndex index = TopicIndex.empty(1 << 20);

    @Test
    void theListsFollowEveryChangeAndAnOlderIndexKeepsItsOwn() {
        for (int step = 0; step < 500; step++) {
            TopicIndex older = index;
            List<TopicName> namesOfOlder = names();
            BrokerName broker = change();

            assertThat(index.sortedNames()).isEqualTo(names());
            if (step % 10 == 0) {
                assertThat(older.sortedNames()).isEqualTo(namesOfOlder);
            }
            List<TopicName> ofBroker = new ArrayList<>();
            index.forEachName(broker::equals, ofBroker::add);
            assertThat(ofBroker.stream().sorted().toList())
                    .isEqualTo(tables.get(broker).names());
            assertThat(index.unusualTopics().toList())
                    .containsAll(tables.get(broker).stream()
                            .filter(topic -> topic.config().writeQueues() == 0
                                    || topic.config().systemFlags() != 0
                                    || !topic.config().permission().isWritable())
                            .toList());
        }
    }

    private List<TopicName> names() {
        return tables.values().stream()
                .flatMap(table -> table.names().stream())
                .distinct()
                .sorted()
                .toList();
    }

    private BrokerName change() {
        BrokerName broker = new BrokerName("b" + random.nextInt(3));
        TopicName topic = new TopicName(PREFIXES.get(random.nextInt(PREFIXES.size())) + random.nextInt(10));
        TopicConfig config = new TopicConfig(
                topic, 8, random.nextInt(3) * 40, Permission.of(random.nextInt(4) == 0 ? 4 : 6), random.nextInt(5) / 4);
        TopicSet before = tables.getOrDefault(broker, TopicSet.EMPTY);
        TopicSet after = random.nextInt(3) == 0
                ? before.without(List.of(topic))
                : TopicSet.of(ReportedTopic.of(config)).over(before);
        int bucket = PackedBucket.bucketOf(topic);
        TopicIndex.Edit edit = index.edit();
        edit.replace(broker, bucket, before.packed(bucket), after.packed(bucket));
        index = edit.freeze();
        tables.put(broker, after);
        return broker;
    }
}
