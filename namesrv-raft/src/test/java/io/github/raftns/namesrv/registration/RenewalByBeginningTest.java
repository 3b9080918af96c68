package io.github.raftns.namesrv.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.command.ChangeSettings;
import io.github.raftns.namesrv.command.ClusterSetting;
import io.github.raftns.namesrv.command.DropTopics;
import io.github.raftns.namesrv.command.UnregisterBroker;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.model.Epoch;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which large registrations are answered from their first bytes, and that the others have no side effect. */
class RenewalByBeginningTest {

    private static final int BEGINNING = RegistrationFingerprint.BEGINNING_BYTES;
    private static final Brokers BROKER = endingWith("last-1");

    private final TestNode node = new TestNode();
    private long stamp = 1_000;

    @BeforeEach
    void registerAndRepeat() {
        whole(BROKER);
        whole(BROKER);
    }

    @Test
    void aRepeatIsAnsweredAndIsAHeartbeat() {
        node.time.advance(Duration.ofSeconds(3));

        assertThat(beginning(BROKER).answer().code()).isZero();
        assertThat(heardAgeMillis()).isZero();
        assertThat(node.log.entries()).hasSize(1);
    }

    @Test
    void aChangeBehindTheBeginningIsWaitedFor() {
        assertThat(beginning(endingWith("last-2")).isAnswered()).isFalse();
    }

    @Test
    void aRepeatDoesNotOvertakeAChangeBeforeIt() {
        node.workers.hold();
        node.register(endingWith("last-2"));

        assertThat(beginning(BROKER).isAnswered()).isFalse();
    }

    @Test
    void aRepeatOfWhichTooLittleIsKnownIsWaitedFor() {
        String body = TestNode.body(BROKER, stamp);

        assertThat(beginning(body, BEGINNING - 1, crc32(body), node.peer).isAnswered())
                .isFalse();
        assertThat(beginning(body, BEGINNING, 0, node.peer).isAnswered()).isFalse();
        assertThat(beginning(body, BEGINNING, crc32(body), new TestPeer()).isAnswered())
                .isFalse();
        assertThat(beginning(body, BEGINNING + 99, crc32(body), node.peer).isAnswered())
                .isTrue();
    }

    @Test
    void aSuspectOneLeavesNoTrace() {
        node.time.advance(Duration.ofSeconds(3));
        node.leaderAgeMillis = 1_001;

        assertThat(beginning(BROKER).isAnswered()).isFalse();
        assertThat(heardAgeMillis()).isEqualTo(3_000);
    }

    @Test
    void aBrokerThatLeftIsReadAnew() {
        node.log.append(new UnregisterBroker(BROKER.identity(), new Epoch(1)));

        assertThat(beginning(BROKER).isAnswered()).isFalse();
    }

    @Test
    void aRepeatThatProvesATopicGoneIsRead() {
        node.log.append(new ChangeSettings(
                new TreeMap<>(Map.of(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, true)), false));
        Brokers other = endingWith("last-2").versioned(2);
        whole(other);
        whole(other);

        assertThat(beginning(other).isAnswered()).isFalse();
        whole(other);

        assertThat(node.log.entries()).last().isInstanceOf(DropTopics.class);
    }

    private static Brokers endingWith(String topic) {
        Stream<String> many = IntStream.range(0, 200).mapToObj(i -> "filler-" + i);
        return broker("b").with(Stream.concat(many, Stream.of("b", "c1", topic)).toArray(String[]::new));
    }

    private void whole(Brokers broker) {
        String body = TestNode.body(broker, stamp++);
        assertThat(node.ask(TestNode.request(broker, body, crc32(body)))
                        .answer()
                        .code())
                .isZero();
    }

    private RecordedCall beginning(Brokers broker) {
        String body = TestNode.body(broker, stamp++);
        return beginning(body, BEGINNING, crc32(body), node.peer);
    }

    private RecordedCall beginning(String body, int bytes, int crc32, TestPeer from) {
        return node.askBeginning(
                TestNode.request(BROKER, body.substring(0, bytes), crc32), body.length() - bytes, from);
    }

    private long heardAgeMillis() {
        return node.liveness.describe(BROKER.identity().key(), new Epoch(1)).contactAgeMillis();
    }

    private static int crc32(String body) {
        CRC32 sum = new CRC32();
        sum.update(body.getBytes(StandardCharsets.UTF_8));
        return (int) sum.getValue() & Integer.MAX_VALUE;
    }
}
