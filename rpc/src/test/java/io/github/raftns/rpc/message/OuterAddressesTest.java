package io.github.raftns.rpc.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.HostPort;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OuterAddressesTest {
    private static final BrokerName A = new BrokerName("a");
    private static final BrokerAddress INNER = new BrokerAddress("in:1");

    @ParameterizedTest
    @ValueSource(
            strings = {"mq.example.com:30911", "my_host-1:3", "1e100.net.:9", "203.0.113.9:65535", "[2001:db8::5]:30911"
            })
    void clientsGetAHostNameOrAnAddressAsItWasWritten(String outer) {
        assertThat(new OuterAddresses(Map.of("a@in:1", outer)).find(A, INNER))
                .map(HostPort::toString)
                .contains(outer);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "mq",
                "mq:",
                ":1",
                "mq:0",
                "mq:65536",
                "a b:1",
                "a..b:1",
                "*:1",
                "tcp://mq:1",
                "a:1;b:2",
                "a\":1",
                "1.2.3:1",
                "1.2.3.256:1",
                "01.2.3.4:1",
                "2001:db8::5:1",
                "[1:2]:1",
                "[fe80::1%eth0]:1",
                "0.0.0.0:1",
                "[::]:1",
                "${HOST}:1"
            })
    void anAddressThatNoClientCanDialIsIgnored(String outer) {
        OuterAddresses addresses = new OuterAddresses(Map.of("a@in:1", outer));

        assertThat(addresses.find(A, INNER)).isEmpty();
        assertThat(addresses.ignored().get("a@in:1")).contains("the outer address");
    }

    @Test
    void aVeryLongAddressIsIgnoredWithAShortReason() {
        assertThat(new OuterAddresses(Map.of("a@in:1", "a.".repeat(30_000) + "a:1"))
                        .ignored()
                        .get("a@in:1"))
                .hasSizeLessThan(400);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a@", "@in:1", "a@in", "a@in:1 "})
    void aMappingWithAMalformedKeyIsIgnored(String key) {
        assertThat(new OuterAddresses(Map.of(key, "mq:1")).ignored()).containsOnlyKeys(key);
    }

    @ParameterizedTest
    @CsvSource({
        "mq:11, mq:11",
        "mq:11, MQ.:011",
        "mq:11, mq:9",
        "mq:11, mq:13",
        "[::1]:11, [0:0::0001]:11",
        "localhost:11, 127.0.0.1:11",
        "[::ffff:10.0.0.1]:11, 10.0.0.1:11"
    })
    void bothMappingsOfAClashAreIgnoredAndNoOther(String one, String other) {
        OuterAddresses addresses =
                new OuterAddresses(Map.of("a@in:1", one, "b@in:2", other, "c@in:3", "mq:12", "d@in:4", "mq2:11"));

        assertThat(addresses.ignored()).containsOnlyKeys("a@in:1", "b@in:2");
        assertThat(addresses.ignored().get("a@in:1")).contains("b at in:2");
        assertThat(addresses.find(A, INNER)).isEmpty();
    }

    @Test
    void withoutTheVipChannelOnlyEqualAddressesClash() {
        OuterAddresses addresses = new OuterAddresses(
                Map.of("a@in:1", "mq:11", "b@in:2", "mq:13", "c@in:3", "mq:9", "d@in:4", "MQ:9"), false);

        assertThat(addresses.ignored()).containsOnlyKeys("c@in:3", "d@in:4");
        assertThat(addresses.takerOf(new BrokerName("e"), new BrokerAddress("mq:15")))
                .isEmpty();
    }

    /** The port 0 is malformed, and the others often clash. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void changesOneAfterAnotherGiveTheSameAsReadingAllItems(boolean vipChannel) {
        Random random = new Random(1);
        Map<String, String> stored = new HashMap<>();
        OuterAddresses stepwise = new OuterAddresses(stored, vipChannel);
        for (int step = 0; step < 2_000; step++) {
            Set<String> removed = Set.of("b" + random.nextInt(6) + "@in:1");
            Map<String, String> put = Map.of("b" + random.nextInt(6) + "@in:1", "mq:" + random.nextInt(8));
            OuterAddresses before = stepwise;
            OuterAddresses sameAsBefore = new OuterAddresses(stored, vipChannel);
            stored.keySet().removeAll(removed);
            stored.putAll(put);

            stepwise = before.with(put, removed);

            assertSame(new OuterAddresses(stored, vipChannel), stepwise);
            assertSame(sameAsBefore, before);
        }
    }

    private static void assertSame(OuterAddresses expected, OuterAddresses actual) {
        assertThat(actual.mappings()).isEqualTo(expected.mappings());
        assertThat(actual.ignored()).isEqualTo(expected.ignored());
        expected.mappings()
                .values()
                .forEach(mapping -> assertThat(actual.clashesOf(mapping).toList())
                        .isEqualTo(expected.clashesOf(mapping).toList()));
    }

    @Test
    void bothTheNameAndTheRegisteredAddressMustMatch() {
        OuterAddresses addresses = new OuterAddresses(Map.of("b@in:1", "mq:1", "a@in:2", "mq:2"));

        assertThat(addresses.find(A, INNER)).isEmpty();
        assertThat(addresses.lacks(A, INNER)).isTrue();
        assertThat(OuterAddresses.NONE.lacks(A, INNER)).isFalse();
    }
}
