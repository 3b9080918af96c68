package io.github.raftns.rpc.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicTable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** A table read along a former one: what is left out is as before, and the rest is as the whole table says. */
class ChangedRegistrationTest {
    private static final int VERSION = 493;
    private static final int TOPICS = 200;

    private final RegistrationBodyDecoder decoder = new RegistrationBodyDecoder(BodyLimits.defaults());
    private int counter;

    @Property(tries = 2_000)
    void whatIsLeftOutIsAsBefore(@ForAll long seed) throws BodyException {
        Random random = new Random(seed);
        List<ReportedTopic> topics = new ArrayList<>(
                IntStream.range(0, TOPICS).mapToObj(i -> topic("t" + i, random)).toList());
        RegistrationBody former = whole(body(topics));
        for (int change = random.nextInt(8); change > 0; change--) {
            int place = random.nextInt(topics.size());
            switch (random.nextInt(3)) {
                case 0 -> topics.add(topic("new" + change, random));
                case 1 -> topics.remove(place);
                default -> topics.set(place, topic(topics.get(place).name().value(), random));
            }
        }
        ByteBuffer body = body(topics);
        RegistrationBody whole = whole(body);

        Optional<RegistrationBody> changes = decoder.decodeChanges(body, VERSION, 0, former.imprint(), bytes -> true);

        assertThat(changes).isPresent();
        Map<TopicName, ReportedTopic> together = new HashMap<>();
        former.table().topics().forEach(topic -> together.put(topic.name(), topic));
        changes.get().table().topics().forEach(topic -> together.put(topic.name(), topic));
        assertThat(whole.table().topics())
                .allSatisfy(topic -> assertThat(together).containsEntry(topic.name(), topic));
        assertThat(changes.get().table().topics()).hasSizeLessThanOrEqualTo(8);
        assertThat(changes.get().table().version()).isEqualTo(whole.table().version());
        // what follows is read along this one
        assertThat(decoder.decodeChanges(body, VERSION, 0, changes.get().imprint(), bytes -> true)
                        .orElseThrow()
                        .table()
                        .topics())
                .isEmpty();
    }

    @Example
    void anotherTableIsReadAsAWhole() throws BodyException {
        Random random = new Random(1);
        TopicChecksums former = whole(body(IntStream.range(0, TOPICS)
                        .mapToObj(i -> topic("t" + i, random))
                        .toList()))
                .imprint();
        ByteBuffer other = body(
                IntStream.range(0, TOPICS).mapToObj(i -> topic("u" + i, random)).toList());

        assertThat(decoder.decodeChanges(other, VERSION, 0, former, bytes -> true))
                .isEmpty();
    }

    private RegistrationBody whole(ByteBuffer body) throws BodyException {
        return decoder.decode(body, false, VERSION, 0, bytes -> true);
    }

    private ByteBuffer body(List<ReportedTopic> topics) {
        return RegistrationBodyEncoder.encode(
                        new TopicTable(new DataVersion(0, 1, ++counter), topics, FilterServers.of(List.of())))
                .buffer();
    }

    private static ReportedTopic topic(String name, Random random) {
        int queues = 1 + random.nextInt(16);
        return ReportedTopic.of(new TopicConfig(new TopicName(name), queues, queues, new Permission(6), 0));
    }
}
