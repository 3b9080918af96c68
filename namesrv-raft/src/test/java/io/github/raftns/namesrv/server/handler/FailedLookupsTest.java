package io.github.raftns.namesrv.server.handler;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.FailedLookup;
import io.github.raftns.rpc.wire.FailedLookupList;
import io.github.raftns.rpc.wire.FailedLookupQuery;
import io.github.raftns.rpc.wire.LookupTopics;
import io.github.raftns.rpc.wire.TopicQuestion;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailedLookupsTest {
    private long nanos;
    private final FailedLookups failed = new FailedLookups(() -> nanos);

    @Test
    void everyKindOfLookupCountsUntilTheNameHasARoute() throws InvalidProtocolBufferException {
        TestNode node = new TestNode();
        node.register(broker("b").with("orders"));
        node.ask(lookup("orders"));
        node.ask(lookup("ordres"));
        node.askExtended(lookup("ordres"));
        node.askExtended(request(
                RequestCode.LOOKUP_TOPICS,
                LookupTopics.newBuilder()
                        .addTopics(TopicQuestion.newBuilder().setTopic("ordres"))
                        .addTopics(TopicQuestion.newBuilder().setTopic(" "))
                        .build()));
        assertThat(listAt(node).getNamesList()).singleElement().satisfies(name -> {
            assertThat(name.getTopic()).isEqualTo("ordres");
            assertThat(name.getLookups()).isEqualTo(3);
            assertThat(name.getCallersList()).containsExactly("127.0.0.1");
        });

        node.register(broker("c").with("ordres"));
        assertThat(listAt(node).getNamesList()).isEmpty();
    }

    @Test
    void aLookupThatANodeWithoutALeaderHoldsAndClosesCountsOnce() throws InvalidProtocolBufferException {
        TestNode node = new TestNode();
        node.leaderAgeMillis = -1;
        node.ask(lookup("orders"));
        node.time.advance(Duration.ofSeconds(3));

        assertThat(node.count("raftns.lookups", "result", "closed")).isEqualTo(1);
        assertThat(listAt(node).getNamesList()).map(FailedLookup::getLookups).containsExactly(1L);
    }

    @ParameterizedTest
    @CsvSource({
        "prod%orders, orders",
        "billing, prod%billing",
        "staging%billing, prod%billing",
        "Ordrs, orders",
        "prod%audit, ''"
    })
    void theLikelyTopicMayDifferByItsNamespace(String asked, String likely) throws InvalidProtocolBufferException {
        TestNode node = new TestNode();
        node.register(broker("b").with("orders", "dev%orders", "prod%billing", "%RETRY%billing"));
        node.ask(lookup(asked));

        assertThat(listAt(node).getNames(0).getLikelyTopic()).isEqualTo(likely);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TBW102",
                "%RETRY%billing",
                "%RETRY%prod%billing_orders",
                "%DLQ%billing",
                "prod%%RETRY%billing",
                "prod%TBW102",
                "RMQ_SYS_TRACE_TOPIC",
                "rmq_sys_TRACE_DATA_DefaultRegion",
                "rmq_sys_SYNC_BROKER_MEMBER_broker-a",
                "DefaultHeartBeatSyncerTopic"
            })
    void theNamesThatClientsAlwaysTryAreLeftOut(String topic) {
        add(topic, "10.0.0.1");

        assertThat(names()).isEmpty();
    }

    @Test
    void aSystemTopicThatApplicationsSendToIsListed() {
        add("prod%BenchmarkTest", "10.0.0.1");

        assertThat(names()).containsExactly("prod%BenchmarkTest");
    }

    @Test
    void aNameIsForgottenAnHourAfterItsLastLookupAndThenCountsAnew() {
        add("orders", "10.0.0.1");
        nanos += FailedLookups.KEPT_FOR.toNanos() - 1;
        add("orders", "10.0.0.1");
        nanos += FailedLookups.KEPT_FOR.toNanos() - 1;
        assertThat(failed.list().getNames(0).getLookups()).isEqualTo(2);

        nanos++;
        assertThat(names()).isEmpty();
        add("orders", "10.0.0.2");
        assertThat(failed.list().getNames(0).getCallersList()).containsExactly("10.0.0.2");
    }

    @Test
    void aFloodFromOneHostDisplacesNotEvenThatHostsEarlierNames() {
        add("of-another", "10.0.0.1");
        add("of-the-same", "10.0.0.2");
        assertThat(failed.list().getOverflowed()).isFalse();

        for (int i = 0; i < 5_000; i++) {
            add("random-" + i, "10.0.0.2");
        }

        assertThat(names()).hasSize(1 + FailedLookups.NAMES_OF_HOST_MAX).contains("of-another", "of-the-same");
        assertThat(failed.list().getOverflowed()).isTrue();
        nanos += FailedLookups.KEPT_FOR.toNanos();
        assertThat(failed.list().getOverflowed()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100, 5_000})
    void aRepeatedNameGetsInDuringAFloodAndStaysWithinTheBound(int hosts) {
        for (int i = 0; i < 10_000; i++) {
            add("random-" + i, "host-" + i % hosts);
            if (i == 5_000 || i == 5_005) {
                add("orders", hosts == 1 ? "host-0" : "another");
            }
        }

        assertThat(names()).contains("orders").hasSizeLessThanOrEqualTo(FailedLookups.NAMES_MAX);
    }

    @Test
    void announcedAddressesAreShownButGiveNoFurtherShare() {
        for (int i = 0; i < 100; i++) {
            String announced = "10.0.0." + i;
            TestPeer balancer = new TestPeer() {
                @Override
                public String announcedHost() {
                    return announced;
                }
            };
            failed.add(new TopicName("orders"), balancer);
            failed.add(new TopicName("random-" + i), balancer);
        }

        assertThat(names()).hasSize(FailedLookups.NAMES_OF_HOST_MAX);
        FailedLookup orders = failed.list().getNames(0);
        assertThat(orders.getLookups()).isEqualTo(100);
        assertThat(orders.getCallersList()).hasSize(FailedLookups.CALLERS_MAX).contains("10.0.0.99");
        assertThat(orders.getMoreCallers()).isTrue();
    }

    private void add(String topic, String host) {
        failed.add(new TopicName(topic), new TestPeer(1, host));
    }

    private List<String> names() {
        return failed.list().getNamesList().stream().map(FailedLookup::getTopic).toList();
    }

    private static LookupRouteRequest lookup(String topic) {
        return new LookupRouteRequest(new TopicName(topic), true, null);
    }

    private static NativeRequest request(int code, MessageLite body) {
        return new NativeRequest(code, EncodedBody.owning(body.toByteArray()));
    }

    private static FailedLookupList listAt(TestNode node) throws InvalidProtocolBufferException {
        RecordedCall call = node.askAsAdmin(request(
                RequestCode.LIST_FAILED_LOOKUPS,
                FailedLookupQuery.newBuilder().setSuggestions(10).build()));
        return FailedLookupList.parseFrom(call.answer().body().buffer());
    }
}
