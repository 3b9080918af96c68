package io.github.raftns.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.Freshness;
import io.github.raftns.rpc.message.RequestCode;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CallDescriptionTest {
    @Test
    void messagesDoNotShowTheSignatureOfARelayedRequest() {
        Call relayed = Call.read(RequestCode.LOOKUP_ROUTE, Freshness.local(), Duration.ofSeconds(1))
                .with(new TreeMap<>(Map.of(
                        "topic", "orders", "AccessKey", "ops", "Signature", "replayable", "SecurityToken", "token")));

        assertThat(relayed.describe()).isEqualTo("a request to look up a route (105) {AccessKey=ops, topic=orders}");
    }
}
