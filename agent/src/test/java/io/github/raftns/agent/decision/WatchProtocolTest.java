package io.github.raftns.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.UnknownFieldSet;
import io.github.raftns.rpc.model.Names;
import io.github.raftns.rpc.wire.RoutesChanged;
import io.github.raftns.rpc.wire.TopicChange;
import io.github.raftns.rpc.wire.WatchEnd;
import io.github.raftns.rpc.wire.WatchRequest;
import java.io.IOException;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the agent's encoding with the classes that protoc generates for the nodes. */
final class WatchProtocolTest {
    private static final RoutesChanged CHANGES = RoutesChanged.newBuilder()
            .setWatch(1)
            .setIndex(1L << 40)
            .setReset(true)
            .addChanges(TopicChange.newBuilder().setTopic("gone"))
            .addChanges(TopicChange.newBuilder().setTopic("订单").setTag("t"))
            .build();

    @Test
    void aNodeReadsItsRequests() throws IOException {
        Set<String> topics = Set.of("订单", "x".repeat(200));

        WatchRequest watch = WatchRequest.parseFrom(WatchProtocol.encodeWatch(topics, 1L << 40));

        assertThat(watch.getTopicsList()).hasSameElementsAs(topics);
        assertThat(watch.getAfterIndex()).isEqualTo(1L << 40);
        assertThat(WatchEnd.parseFrom(WatchProtocol.encodeEnd()).getWatch()).isEqualTo(watch.getWatch());
    }

    @Test
    void namesThatANodeRefusesAreLeftOut() throws IOException {
        String longest = "x".repeat(Names.LENGTH_MAX);

        byte[] watch = WatchProtocol.encodeWatch(Set.of("", " \t", longest, longest + "x"), 0);

        assertThat(WatchRequest.parseFrom(watch).getTopicsList()).containsExactly(longest);
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 1", "1024, 1, 1024", "1025, 1, 0", "1000, 200, 0"})
    void theAgentWatchesAllTopicsOnlyBeyondTheLimitsOfANode(int count, int length, int named) throws IOException {
        Set<String> topics = IntStream.range(0, count)
                .mapToObj(number -> "x".repeat(length) + number)
                .collect(Collectors.toSet());

        assertThat(WatchRequest.parseFrom(WatchProtocol.encodeWatch(topics, 0)).getTopicsCount())
                .isEqualTo(named);
    }

    @Test
    void routedTopicsAreReadBesideFieldsOfALaterRelease() {
        UnknownFieldSet.Field later = UnknownFieldSet.Field.newBuilder()
                .addVarint(-1)
                .addFixed32(1)
                .addFixed64(1)
                .addLengthDelimited(CHANGES.toByteString())
                .build();
        byte[] body = CHANGES.toBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(99, later).build())
                .build()
                .toByteArray();

        WatchProtocol.Changes changes = WatchProtocol.decodeChanges(body);

        assertThat(changes.index).isEqualTo(1L << 40);
        assertThat(changes.routedTopics).containsExactly("订单");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 15})
    void aTruncatedMessageIsRejected(int length) {
        assertThatThrownBy(() -> WatchProtocol.decodeChanges(Arrays.copyOf(CHANGES.toByteArray(), length)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
