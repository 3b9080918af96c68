package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.ClusterInfoRequest;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.TopicName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that absurd values which stock RocketMQ accepts are accepted, served as sent, and affect no other broker. */
class AbsurdRegistrationsTest {
    private static final Brokers SANE = broker("sane").with("t1");

    private final TestNode node = new TestNode();
    private Response saneRoute;

    /** @param shown the text that routes must show for the absurd value, unchanged */
    private record Absurd(Brokers broker, String shown) {
        @Override
        public String toString() {
            return shown;
        }
    }

    static List<Absurd> absurd() {
        return List.of(
                new Absurd(broker("b", -1), "-1:b--1:10911"),
                new Absurd(broker("b", Long.MAX_VALUE), "9223372036854775807:"),
                new Absurd(broker("b", Long.MIN_VALUE), "-9223372036854775808:"),
                new Absurd(broker("b").at("10.0.0.1:99999"), "0:10.0.0.1:99999"),
                new Absurd(broker("b").at("10.0.0.1:-1"), "0:10.0.0.1:-1"),
                new Absurd(broker("b").at("no address at all"), "0:no address at all"),
                // replicas whose ids sort before and after those of normal ones
                new Absurd(broker("sane", -1).versioned(7), "-1:sane--1:10911"),
                new Absurd(broker("sane", Long.MAX_VALUE).versioned(7), "9223372036854775807:"));
    }

    @BeforeEach
    void aSaneBrokerIsThere() {
        assertThat(node.register(SANE).answer().code()).isZero();
        saneRoute = route("t1");
    }

    @ParameterizedTest
    @MethodSource("absurd")
    void anAbsurdBrokerIsShownAsItCameRepeatsWriteNothingAndItCanLeave(Absurd absurd) {
        Brokers broker = absurd.broker();
        assertThat(node.register(broker).answer().code()).isZero();

        // keys are bare numbers or in quotes, by the asker's version
        assertThat(text(node.ask(new ClusterInfoRequest()).answer()).replace("\"", ""))
                .contains(absurd.shown());
        int entries = node.log.entries().size();
        for (int repeat = 0; repeat < 3; repeat++) {
            assertThat(node.register(broker).answer().code()).isZero();
        }
        assertThat(node.log.entries()).hasSize(entries);
        assertThat(text(route("t1"))).contains("\"0\":\"sane-0:10911\"", "\"readQueueNums\":4", "\"perm\":6");

        assertThat(node.ask(new UnregisterBrokerRequest(broker.identity()))
                        .answer()
                        .code())
                .isZero();
        assertThat(node.log.views().view().replica(broker.identity().key())).isNull();
        assertThat(route("t1")).isEqualTo(saneRoute);
    }

    @Test
    void queueCountsAndPermissionsAreShownAsTheyCame() {
        Brokers broker = broker("b").with("odd");
        String body = TestNode.body(broker, 0)
                .replace("\"perm\":6", "\"perm\":-1")
                .replace("\"readQueueNums\":4", "\"readQueueNums\":-2147483648")
                .replace("\"writeQueueNums\":4", "\"writeQueueNums\":2147483647");

        assertThat(node.ask(TestNode.request(broker, body, 0)).answer().code()).isZero();

        assertThat(text(route("odd")))
                .contains("\"perm\":-1", "\"readQueueNums\":-2147483648", "\"writeQueueNums\":2147483647");
        assertThat(route("t1")).isEqualTo(saneRoute);
    }

    @Test
    void aTimeoutOfAnyLengthIsTaken() {
        assertThat(node.register(broker("b").timeout(Long.MAX_VALUE).with("t2"))
                        .answer()
                        .code())
                .isZero();
        node.time.advance(Duration.ofSeconds(1));

        assertThat(text(route("t2"))).contains("b-0:10911");
        assertThat(route("t1")).isEqualTo(saneRoute);
    }

    private Response route(String topic) {
        Request lookup = new LookupRouteRequest(new TopicName(topic), true, null);
        return node.ask(lookup).answer();
    }

    private static String text(Response response) {
        assertThat(response.code()).isZero();
        return new String(response.body().toByteArray(), StandardCharsets.UTF_8);
    }
}
