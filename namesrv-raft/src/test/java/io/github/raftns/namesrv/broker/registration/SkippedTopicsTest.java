package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.codec.SkippedTopic;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.SkippedTopicRow;
import io.github.raftns.testkit.CapturedLog;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

class SkippedTopicsTest {
    /** Stands for a name of so many blanks as follow it, which the test's value types would refuse. */
    private static final String BLANK = "#blank#";

    private final TestNode node = new TestNode();
    private final CapturedLog log = new CapturedLog(SkippedTopics.class);
    private int counter;

    @AfterEach
    void stopListening() {
        log.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 200})
    void aSkippedTopicIsLoggedOnceAndShownUntilTheTableLacksIt(int topics) throws Exception {
        register(0, topics);
        register(0, topics + 1);
        for (int more = 2; more < 5; more++) {
            register(0, topics + more, BLANK);
            assertThat(shown()).containsExactly("");
            assertThat(node.log.views().view().topicCount()).isEqualTo(topics + more);
        }
        assertThat(log.messages())
                .isEqualTo(log.messages(Level.WARN))
                .singleElement()
                .asString()
                .contains("event=topic-skipped", "address=b-0:10911 topic=\"\" reason=\"topic is missing or blank\"");

        register(0, topics + 5);
        assertThat(shown()).isEmpty();
    }

    @Test
    void updatesOfOneTopicAndOtherChunksDoNotEndIt() throws Exception {
        for (int round = 0; round < 3; round++) {
            register(0, 20, BLANK);
            register(20, 40);
            register(0, 1);
            register(0, 0, BLANK + " ");
            assertThat(shown()).containsExactly("", " ");
        }
        assertThat(log.messages()).hasSize(2);

        for (int pass = 0; pass < 3; pass++) {
            register(0, 20);
            register(0, 0, BLANK + " ");
            register(20, 40, "b");
        }
        assertThat(shown()).containsExactly(" ");
    }

    @Test
    void aSkippedTopicIsUnlistedThoughTheTableAlsoLacksRoutedTopics() throws Exception {
        register(0, 20, BLANK);
        Brokers smaller = broker("b").versioned(2).with("b", "t2");
        List.of(smaller, smaller, smaller).forEach(node::register);

        assertThat(shown()).isEmpty();
    }

    @Test
    void aBrokerThatReturnsThroughAnotherNodeDoesNotInheritIt() throws Exception {
        register(0, 3, BLANK);
        ReplicaRecord replica =
                node.log.views().view().replica(broker("b").identity().key());
        node.log.append(new UnregisterBroker(replica.identity(), replica.epoch()));
        node.log.append(new RegisterBroker(broker("b").with("t0").registration(), null, true, 0));

        assertThat(shown()).isEmpty();
    }

    @Test
    void onlySomeOfManyAreNamed() throws Exception {
        for (int i = 0; i < 2 * SkippedTopic.NAMED_MAX; i++) {
            register(2 * i, 2 * i + 2, BLANK + " ".repeat(i));
        }

        assertThat(shown()).hasSize(SkippedTopic.NAMED_MAX);
        assertThat(log.messages()).hasSize(SkippedTopic.NAMED_MAX);
    }

    private void register(int from, int to, String... more) {
        Brokers broker = broker("b")
                .versioned(++counter)
                .with(Stream.concat(IntStream.range(from, to).mapToObj(i -> "t" + i), Stream.of(more))
                        .toArray(String[]::new));
        String body = TestNode.body(broker, 0).replace(BLANK, "");
        assertThat(node.ask(TestNode.request(broker, body, 0)).answer().code()).isZero();
    }

    private List<String> shown() throws InvalidProtocolBufferException {
        EncodedBody body = node.ask(new NativeRequest(RequestCode.BROKER_TABLE, EncodedBody.EMPTY))
                .answer()
                .body();
        return RegisteredBrokers.parseFrom(body.buffer()).getBrokers(0).getSkippedTopicsList().stream()
                .map(SkippedTopicRow::getName)
                .toList();
    }
}
