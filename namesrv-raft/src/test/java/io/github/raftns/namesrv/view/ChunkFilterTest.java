package io.github.raftns.namesrv.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicChunk;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkFilterTest {
    /** The hashes of the upper buckets are negative. */
    @ParameterizedTest
    @ValueSource(ints = {0, 63, 64, 127})
    void itNamesExactlyTheSlotsOfTheChunksThatHaveATopic(int bucket) {
        List<TopicName> names = IntStream.range(0, 20_000)
                .mapToObj(number -> new TopicName("t" + number))
                .filter(name -> TopicChunk.bucketOf(name) == bucket)
                .toList();
        Random random = new Random(bucket);
        List<TopicChunk> chunks = new ArrayList<>();
        ChunkFilter filter = ChunkFilter.EMPTY;

        for (int step = 0; step < 100; step++) {
            if (!chunks.isEmpty() && random.nextInt(5) == 0) {
                filter = filter.without(chunks.remove(random.nextInt(chunks.size())));
            } else {
                chunks.add(someOf(names, random));
                filter = filter.with(chunks.get(chunks.size() - 1));
            }

            for (TopicName name : names) {
                long slots = chunks.stream()
                        .filter(chunk -> chunk.get(name) != null)
                        .mapToLong(ChunkFilter::slotOf)
                        .reduce(0, (some, other) -> some | other);
                assertThat(filter.slotsFor(TopicChunk.hash(name))).isEqualTo(slots);
            }
        }
    }

    private static TopicChunk someOf(List<TopicName> names, Random random) {
        List<ReportedTopic> topics = random.ints(5, 0, names.size())
                .distinct()
                .mapToObj(at -> ReportedTopic.of(new TopicConfig(names.get(at), 8, 8, Permission.of(6), 0)))
                .toList();
        return TopicSet.of(topics).chunks().get(0);
    }
}
