package io.github.raftns.client.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.call.Call;
import io.github.raftns.client.call.Call.Kind;
import io.github.raftns.client.call.Caller;
import io.github.raftns.client.call.Reply;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RelayTest {
    private static final Duration TIMEOUT = Duration.ofMillis(2_400);

    private final ManualTime time = new ManualTime();
    private final Asked calls = new Asked();
    private final Asked changes = new Asked();
    private final Relay relay = new Relay(calls, changes, new LastRoutes(time, 1 << 20), TIMEOUT);

    /** What was put to the cluster, and the way to answer it. */
    private static final class Asked implements Caller {
        private final List<Call> all = new ArrayList<>();
        private final Deque<CompletableFuture<Reply>> open = new ArrayDeque<>();

        private LogIndex changed = LogIndex.NONE;

        @Override
        public LogIndex routeChanged(String topic) {
            return changed;
        }

        @Override
        public CompletableFuture<Reply> call(Call call) {
            all.add(call);
            open.add(new CompletableFuture<>());
            return open.getLast();
        }

        Call last() {
            return all.get(all.size() - 1);
        }

        void answer(int code, String remark, Map<String, String> fields, String body) {
            IncomingResponse response =
                    new IncomingResponse(code, remark, new TreeMap<>(fields), EncodedBody.utf8(body));
            open.remove()
                    .complete(new Reply(response, Stamp.NONE, new HostPort("10.0.0.1", 9876), false, 0, List.of()));
        }

        void route(String body) {
            answer(0, null, Map.of(ExtensionFields.INDEX, "7", ExtensionFields.TAG, "t"), body);
        }

        void fail(String problem) {
            open.remove().completeExceptionally(new NameServerException(Reason.NO_ANSWER, problem, false, List.of()));
        }
    }

    private StockCall handle(StockCall call) {
        relay.handle(call);
        return call;
    }

    @Test
    void requestsAndRepliesAreRelayedWithoutTheirNativeFields() {
        StockCall call = handle(StockCall.of(
                RequestCode.CLUSTER_TOPICS,
                Map.of("cluster", "C", ExtensionFields.TAG, "stray", "raftnsOfTomorrow", "x")));

        assertThat(calls.last().code()).isEqualTo(RequestCode.CLUSTER_TOPICS);
        assertThat(calls.last().kind()).isEqualTo(Kind.READ);
        assertThat(calls.last().fields())
                .containsOnly(Map.entry("cluster", "C"), Map.entry(ExtensionFields.RELAYED, "1"));
        assertThat(calls.last().body()).isEqualTo(EncodedBody.utf8("body"));
        assertThat(call.isOpen()).isTrue();

        calls.answer(
                7, "remark", Map.of("value", "v", ExtensionFields.INDEX, "7", ExtensionFields.NODE, "1"), "answer");

        assertThat(call.response)
                .isEqualTo(new Response(7, "remark", new TreeMap<>(Map.of("value", "v")), EncodedBody.utf8("answer")));
    }

    @Test
    void aCachedRouteGoesOnlyToCallersWithTheSignatureThatGotIt() {
        handle(StockCall.signedLookup("orders", "of a reader"));
        calls.route("route");

        StockCall stranger = handle(StockCall.lookup("orders"));
        calls.fail("no node answers");
        StockCall reader = handle(StockCall.signedLookup("orders", "of a reader"));
        calls.fail("no node answers");

        assertThat(stranger.closed).isTrue();
        assertThat(reader.response.body()).isEqualTo(EncodedBody.utf8("route"));
    }

    @Test
    void aRefusedLookupClosesTheConnectionAndDropsTheCachedRoute() {
        handle(StockCall.lookup("orders"));
        calls.route("route");

        StockCall refused = handle(StockCall.lookup("orders"));
        calls.answer(ResponseCode.NO_PERMISSION, "the role reader is needed", Map.of(), "");
        StockCall later = handle(StockCall.lookup("orders"));
        calls.fail("no node answers");

        assertThat(refused.closed).isTrue();
        assertThat(later.closed).isTrue();
    }

    @Test
    void anAnswerHasExtFieldsOnlyWhereStockHasThem() {
        StockCall list = handle(StockCall.of(RequestCode.ALL_TOPICS, Map.of()));
        calls.answer(0, null, Map.of(ExtensionFields.INDEX, "7"), "{}");
        StockCall item = handle(StockCall.of(RequestCode.GET_KV, Map.of()));
        calls.answer(ResponseCode.QUERY_NOT_FOUND, "No config item", Map.of(ExtensionFields.INDEX, "7"), "");

        assertThat(list.response.extFields()).isNull();
        assertThat(item.response.extFields()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 102, 205, 216, 217, 327})
    void changesAreMadeInTheSession(int code) {
        StockCall call = handle(StockCall.of(code, Map.of("key", "k")));
        assertThat(calls.all).isEmpty();
        assertThat(changes.last().kind()).isEqualTo(Kind.WRITE);
        changes.answer(0, null, Map.of(), "");
        assertThat(call.response.code()).isZero();
    }

    @Test
    void configurationIsChangedOnceOrNotAtAll() {
        handle(StockCall.of(RequestCode.UPDATE_CONFIG, Map.of()));
        assertThat(calls.last().kind()).isEqualTo(Kind.WRITE_ONCE);
    }

    @ParameterizedTest
    @ValueSource(ints = {103, 104, 322, 904})
    void brokersAreSentToTheNodes(int code) {
        Response response = handle(StockCall.of(code, Map.of())).response;
        assertThat(response.code()).isEqualTo(ResponseCode.REQUEST_CODE_NOT_SUPPORTED);
        assertThat(response.remark()).isEqualTo(Relay.NOT_FOR_BROKERS);
        assertThat(calls.all).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {105, 106, 100, 29001})
    void extendedRequestsAreRefusedSoThatNoProxyAsksItself(int code) {
        Response response = handle(StockCall.extended(code)).response;
        assertThat(response.code()).isEqualTo(ResponseCode.REQUEST_CODE_NOT_SUPPORTED);
        assertThat(response.remark()).isEqualTo(Relay.NOT_FOR_NATIVE_CLIENTS);
        assertThat(calls.all).isEmpty();
        assertThat(changes.all).isEmpty();
    }

    /** A node on the proxy's host would take the request for one from loopback, which needs no token. */
    @Test
    void clusterAdministrationIsNeverRelayed() {
        int code = RequestCode.ADMINISTER_CLUSTER;
        for (StockCall call : List.of(StockCall.of(code, Map.of()), StockCall.extended(code))) {
            assertThat(handle(call).response.code()).isEqualTo(ResponseCode.REQUEST_CODE_NOT_SUPPORTED);
        }
        assertThat(calls.all).isEmpty();
        assertThat(changes.all).isEmpty();
    }

    @Test
    void unknownAndInvalidRequestsGetTheSameRepliesAsFromANode() {
        assertThat(handle(StockCall.of(4711, Map.of())).response).isEqualTo(FrameworkReplies.notSupported(4711));
        assertThat(handle(StockCall.invalid(RequestCode.GET_KV, "key is missing")).response)
                .isEqualTo(Response.error(ResponseCode.SYSTEM_ERROR, "key is missing"));
        assertThat(handle(StockCall.invalid(RequestCode.LOOKUP_ROUTE, "topic is missing"))
                        .response
                        .code())
                .isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
    }

    @Test
    void requestsOtherThanLookupsGetSystemBusyWhenNoNodeAnswers() {
        StockCall read = handle(StockCall.of(RequestCode.CLUSTER_INFO, Map.of()));
        calls.fail("no answer within 2400 ms");
        assertThat(read.response).isEqualTo(Response.error(ResponseCode.SYSTEM_BUSY, "no answer within 2400 ms"));
        StockCall write = handle(StockCall.of(RequestCode.PUT_KV, Map.of()));
        changes.fail("no leader");
        assertThat(write.response.code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
    }

    @Test
    void bulkyRequestsBeyondTheLimitAreShedAndLookupsAreNot() {
        List<StockCall> under = new ArrayList<>();
        for (int i = 0; i < Relay.BULKY_MAX; i++) {
            under.add(handle(StockCall.of(i % 2 == 0 ? RequestCode.ALL_TOPICS : RequestCode.REGISTER_TOPIC, Map.of())));
        }
        assertThat(under).allMatch(StockCall::isOpen);
        assertThat(handle(StockCall.of(RequestCode.ALL_TOPICS, Map.of())).response)
                .isEqualTo(FrameworkReplies.busy());
        assertThat(handle(StockCall.lookup("T")).isOpen()).isTrue();

        calls.fail("planted");
        changes.answer(0, null, Map.of(), "");
        assertThat(handle(StockCall.of(RequestCode.ALL_TOPICS, Map.of())).isOpen())
                .isTrue();
        assertThat(handle(StockCall.of(RequestCode.ALL_TOPICS, Map.of())).isOpen())
                .isTrue();
        assertThat(handle(StockCall.of(RequestCode.ALL_TOPICS, Map.of())).response)
                .isEqualTo(FrameworkReplies.busy());
    }

    // --- lookups

    @Test
    void aRouteComesInTheDialectOfItsAsker() {
        handle(StockCall.lookup("T", true, null));
        assertThat(calls.last().fields()).containsOnlyKeys("topic", ExtensionFields.RELAYED);
        handle(StockCall.lookup("T", false, null));
        assertThat(calls.last().fields())
                .containsOnlyKeys("topic", ExtensionFields.RELAYED, ExtensionFields.LEGACY_JSON);
    }

    /** So any node can say it, and one that is behind needs not catch up first. */
    @Test
    void aRouteThatHasNotChangedIsAnsweredFromHereAndIsYoungAgain() {
        StockCall first = handle(StockCall.lookup("T"));
        calls.route("{route}");
        time.advance(LastRoutes.AGE_MAX);
        StockCall second = handle(StockCall.lookup("T"));
        assertThat(calls.last().fields()).containsEntry(ExtensionFields.TAG, "t");
        calls.answer(ResponseCode.NOT_CHANGED, null, Map.of(ExtensionFields.TAG, "t"), "");
        assertThat(second.response).isEqualTo(first.response);

        time.advance(LastRoutes.AGE_MAX);
        StockCall third = handle(StockCall.lookup("T"));
        calls.fail("no answer");
        assertThat(third.response).isEqualTo(first.response);
    }

    @Test
    void aLookupThatNobodyAnswersGetsTheLastRouteAndSooner() {
        StockCall first = handle(StockCall.lookup("T"));
        assertThat(calls.last().timeout()).isEqualTo(TIMEOUT);
        calls.route("{route}");
        assertThat(first.response).isEqualTo(Response.ok(EncodedBody.utf8("{route}")));

        time.advance(LastRoutes.AGE_MAX);
        StockCall second = handle(StockCall.lookup("T"));
        assertThat(calls.last().timeout()).isEqualTo(Duration.ofMillis(800));
        calls.fail("no answer within 800 ms");
        assertThat(second.response).isEqualTo(first.response);
    }

    @Test
    void aRouteFromBeforeAChangeOfAPeerIsNoAnswerAndNothingToFallBackOn() {
        handle(StockCall.lookup("T"));
        calls.route("{route}");
        calls.changed = new LogIndex(1);

        StockCall later = handle(StockCall.lookup("T"));
        assertThat(calls.last().timeout()).isEqualTo(TIMEOUT);
        calls.fail("no answer");
        assertThat(later.closed).isTrue();
    }

    @Test
    void aLookupThatNobodyAnswersAndWithoutARouteClosesTheConnection() {
        StockCall never = handle(StockCall.lookup("T"));
        calls.fail("no answer");
        assertThat(never.closed).isTrue();

        handle(StockCall.lookup("T"));
        calls.route("{route}");
        time.advance(LastRoutes.AGE_MAX.plusNanos(1));
        StockCall tooOld = handle(StockCall.lookup("T"));
        calls.fail("no answer");
        assertThat(tooOld.closed).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TBW102", "%RETRY%billing"})
    void aTopicThatClientsExpectToBeUnknownIsAnsweredAlthoughNoNodeIsSure(String topic) {
        StockCall lookup = handle(StockCall.lookup(topic));
        calls.fail("no node has a leader");

        assertThat(lookup.response).isEqualTo(FrameworkReplies.unknownTopic(topic));
    }

    @Test
    void theLastRouteIsThatOfTheSameDialectAndZone() {
        handle(StockCall.lookup("T", true, null));
        calls.route("{route}");
        StockCall legacy = handle(StockCall.lookup("T", false, null));
        calls.fail("no answer");
        assertThat(legacy.closed).isTrue();
        StockCall zone = handle(StockCall.lookup("T", true, "z"));
        calls.fail("no answer");
        assertThat(zone.closed).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {ResponseCode.SYSTEM_ERROR, ResponseCode.SYSTEM_BUSY, 3, ResponseCode.NOT_CHANGED})
    void noLookupIsEverAnsweredWithAnErrorCode(int code) {
        StockCall without = handle(StockCall.lookup("T"));
        calls.answer(code, "planted", Map.of(), "");
        assertThat(without.closed).isTrue();
        handle(StockCall.lookup("T"));
        calls.route("{route}");
        StockCall with = handle(StockCall.lookup("T"));
        calls.answer(code, "planted", Map.of(), "");
        assertThat(with.response).isEqualTo(Response.ok(EncodedBody.utf8("{route}")));
    }

    @Test
    void aTopicThatIsGoneHasNoLastRoute() {
        handle(StockCall.lookup("T"));
        calls.route("{route}");
        StockCall gone = handle(StockCall.lookup("T"));
        calls.answer(ResponseCode.TOPIC_NOT_EXIST, "No topic route info", Map.of(ExtensionFields.INDEX, "8"), "");
        assertThat(gone.response).isEqualTo(Response.error(ResponseCode.TOPIC_NOT_EXIST, "No topic route info"));
        StockCall later = handle(StockCall.lookup("T"));
        calls.fail("no answer");
        assertThat(later.closed).isTrue();
    }
}
