package io.github.raftns.namesrv.state.row;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventTest {
    /** Each of the first two pairs has one CRC-32. The others are longer than 127 bytes, or not ASCII. */
    private static final List<String> UNUSUAL = List.of(
            "plumless", "buckeroo", "codding", "gnu", "a".repeat(128), "z".repeat(200), "订单", "\uD83D\uDE00", "\uFF21");

    /** Events are rows, so every release must derive the same ones. */
    @ParameterizedTest
    @ValueSource(ints = {0, 6, 7, 8, 1_000})
    void aRemovalNamesTheFirstTopicsByNameAndKeepsTheDistinctHashesOfTheOthers(int plainTopics) {
        String[] names = Stream.concat(
                        UNUSUAL.stream(), IntStream.range(0, plainTopics).mapToObj(i -> "a-" + i))
                .toArray(String[]::new);
        TopicSet topics = Brokers.broker("b").with(names).registration().table().topics();
        List<TopicName> sorted = Stream.of(names).map(TopicName::new).sorted().toList();

        Event.Topics removed = Event.Topics.removed(topics);

        assertThat(removed.count()).isEqualTo(names.length);
        assertThat(removed.named())
                .isEqualTo(sorted.stream().limit(Event.TOPICS_NAMED_MAX).toList());
        assertThat(removed.unnamed().stream().toArray())
                .containsExactly(sorted.stream()
                        .skip(Event.TOPICS_NAMED_MAX)
                        .mapToInt(name -> TopicHashes.hash(name.value()))
                        .sorted()
                        .distinct()
                        .toArray());
    }
}
