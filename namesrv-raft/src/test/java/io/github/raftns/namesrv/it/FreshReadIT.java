package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.ReadFreshness;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.wire.LookupTopics;
import io.github.raftns.rpc.wire.TopicAnswer;
import io.github.raftns.rpc.wire.TopicAnswers;
import io.github.raftns.rpc.wire.TopicQuestion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks native reads that state how fresh the reply must be. */
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FreshReadIT {
    private static final Duration MAX_STALENESS = Duration.ofSeconds(4);
    /** As long as a node waits at most. */
    private static final Duration LONG = Duration.ofSeconds(5);

    private static final Duration SHORT = Duration.ofMillis(200);
    private static final int VERSION = Release.V5_3.version();

    @AutoClose
    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.start(directory, Map.of("raft.maxStaleness", MAX_STALENESS.toMillis() + "ms"));
    }

    @AfterEach
    void verify() {
        cluster.healAndVerify();
    }

    @Test
    void aLinearizableReadShowsWhatWasWrittenThroughAnotherNodeBeforeIt() throws IOException {
        List<Integer> nodes = cluster.numbers();
        for (int write = 0; write < 60; write++) {
            int writer = nodes.get(write % 3);
            int reader = nodes.get((write + 1 + write / 3 % 2) % 3);
            String value = "v" + write;
            put(writer, "linear", value);

            IncomingResponse answer = caughtUp(reader, "linear", ReadFreshness.linearizable(LONG));

            assertThat(answer.extFields())
                    .as("written through node %d, read from node %d", writer, reader)
                    .containsEntry("value", value);
        }
    }

    @Test
    void aNodeThatLagsAnswersOnceItShowsTheIndexOrSaysThatItIsBehind() throws Exception {
        int lagging = cluster.followers().get(0);
        cluster.isolate(lagging);
        put(cluster.leader(), "late", "new");
        long index = index(get(cluster.leader(), "late", ReadFreshness.LOCAL));

        IncomingResponse behind = get(lagging, "late", ReadFreshness.atLeast(index, SHORT));
        assertThat(behind.code()).isEqualTo(ResponseCode.BEHIND);
        assertThat(index(behind)).isLessThan(index);
        assertThat(get(lagging, "late", ReadFreshness.LOCAL).code()).isEqualTo(ResponseCode.QUERY_NOT_FOUND);

        Future<IncomingResponse> waiting =
                cluster.later(() -> caughtUp(lagging, "late", ReadFreshness.atLeast(index, LONG)));
        cluster.heal();

        assertThat(waiting.get().extFields()).containsEntry("value", "new");
        assertThat(index(waiting.get())).isGreaterThanOrEqualTo(index);
    }

    @Test
    void aNodeThatIsCutOffSaysThatItIsBehindAndOfWhichTopicsItCannotBeSure() throws IOException {
        int node = cluster.followers().get(0);
        assertThat(cluster.broker("known").withTopics("Known").register(node).code())
                .isZero();
        cluster.isolate(node);
        // from then on no connection is closed to move its client
        Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.counter(node, "raftns_isolated") == 1);
        try (StockConnection client = new StockConnection(cluster.member(node).remoting())) {
            assertThat(lookup(client, "Known", ReadFreshness.LOCAL).code()).isZero();
            assertThat(lookup(client, "Known", ReadFreshness.linearizable(SHORT))
                            .code())
                    .isEqualTo(ResponseCode.BEHIND);
            assertThat(lookup(client, "Unknown", ReadFreshness.LOCAL).code()).isEqualTo(ResponseCode.BEHIND);
            assertThat(many(client, "Known", "Unknown"))
                    .extracting(TopicAnswer::getCode)
                    .containsExactly(0, ResponseCode.BEHIND);

            cluster.heal();
            Cluster.await(Cluster.WAIT_LIMIT)
                    .until(() -> lookup(client, "Unknown", ReadFreshness.LOCAL).code() == ResponseCode.TOPIC_NOT_EXIST);
        }
    }

    @Test
    void allNodesGiveARouteTheSameTag() throws IOException {
        Broker broker = cluster.broker("tagged").withTopics("Tagged");
        assertThat(broker.register(1).code()).isZero();
        cluster.stabilise();
        String tag = null;
        for (int node : cluster.numbers()) {
            try (StockConnection client =
                    new StockConnection(cluster.member(node).remoting())) {
                String here = lookup(client, "Tagged", ReadFreshness.LOCAL)
                        .extFields()
                        .get(ExtensionFields.TAG);
                assertThat(here).isNotEmpty().isEqualTo(tag == null ? here : tag);
                tag = here;
                TreeMap<String, String> fields = new TreeMap<>(Map.of("topic", "Tagged", ExtensionFields.TAG, tag));
                assertThat(ask(client, RequestCode.LOOKUP_ROUTE, fields, ReadFreshness.LOCAL, new byte[0])
                                .code())
                        .isEqualTo(ResponseCode.NOT_CHANGED);
            }
        }
    }

    private void put(int node, String key, String value) throws IOException {
        try (StockConnection client = new StockConnection(cluster.member(node).remoting())) {
            TreeMap<String, String> fields = new TreeMap<>(Map.of("namespace", "fresh", "key", key, "value", value));
            // a loaded machine may be without a leader for a moment
            Cluster.await(Cluster.WAIT_LIMIT)
                    .until(() -> client.ask(RequestCode.PUT_KV, VERSION, fields, new byte[0])
                                    .code()
                            == ResponseCode.SUCCESS);
        }
    }

    private IncomingResponse get(int node, String key, ReadFreshness freshness) throws IOException {
        try (StockConnection client = new StockConnection(cluster.member(node).remoting())) {
            TreeMap<String, String> fields = new TreeMap<>(Map.of("namespace", "fresh", "key", key));
            return ask(client, RequestCode.GET_KV, fields, freshness, new byte[0]);
        }
    }

    /** Asked again while nobody leads, or the node is behind. */
    private IncomingResponse caughtUp(int node, String key, ReadFreshness freshness) {
        return Cluster.await(Cluster.WAIT_LIMIT)
                .until(() -> get(node, key, freshness), answer -> answer.code() != ResponseCode.BEHIND);
    }

    private static IncomingResponse lookup(StockConnection client, String topic, ReadFreshness freshness)
            throws IOException {
        return ask(client, RequestCode.LOOKUP_ROUTE, new TreeMap<>(Map.of("topic", topic)), freshness, new byte[0]);
    }

    private static List<TopicAnswer> many(StockConnection client, String... topics) throws IOException {
        LookupTopics.Builder question = LookupTopics.newBuilder();
        List.of(topics)
                .forEach(topic -> question.addTopics(TopicQuestion.newBuilder().setTopic(topic)));
        IncomingResponse answer = ask(
                client,
                RequestCode.LOOKUP_TOPICS,
                new TreeMap<>(),
                ReadFreshness.LOCAL,
                question.build().toByteArray());
        assertThat(answer.code()).isZero();
        try {
            return TopicAnswers.parseFrom(answer.body().buffer()).getAnswersList();
        } catch (InvalidProtocolBufferException unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    private static IncomingResponse ask(
            StockConnection client, int code, SortedMap<String, String> fields, ReadFreshness freshness, byte[] body)
            throws IOException {
        fields.put(ExtensionFields.REQUEST, "1");
        freshness.addTo(fields);
        return client.ask(code, VERSION, fields, body);
    }

    private static long index(IncomingResponse answer) {
        return Long.parseLong(answer.extFields().get(ExtensionFields.INDEX));
    }
}
