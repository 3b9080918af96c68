package io.github.raftns.cli.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BrokerTest {
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(30);

    /** The broker waits for two offsets and refuses them, so it gets only those that were sent before any reply. */
    @Test
    void onlyOneOffsetOfEachSubscriptionIsSentUntilTheBrokerHasStoredIt() throws IOException {
        Map<Broker.Queue, Long> offsets = new HashMap<>();
        for (int id = 0; id < 4; id++) {
            offsets.put(new Broker.Queue(new Subscription("orders", "billing"), id), 0L);
            offsets.put(new Broker.Queue(new Subscription("refunds", "billing"), id), 0L);
        }
        List<String> received = new ArrayList<>();
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                BrokerConnector connector = new BrokerConnector(WAIT_LIMIT, Optional.empty(), Optional.empty())) {
            Broker broker =
                    new Broker(connector, new BrokerName("a"), new BrokerAddress("127.0.0.1:" + port.getLocalPort()));
            CompletableFuture<Void> done = CompletableFuture.runAsync(() -> {
                broker.requireAlive();
                assertThatThrownBy(() -> broker.storeOffsets(offsets)).isInstanceOf(TopicsFailure.class);
                broker.requireAlive();
            });
            try (RawPeer peer = new RawPeer(port.accept(), WAIT_LIMIT)) {
                peer.send(peer.read().reply(ResponseCode.SUCCESS));
                List<RawFrame> first = List.of(peer.read(), peer.read());
                for (RawFrame offset : first) {
                    received.add(offset.headerText().contains("orders") ? "orders" : "refunds");
                    peer.send(offset.reply(ResponseCode.SYSTEM_ERROR));
                }
                RawFrame request = peer.read();
                assertThat(request.headerText()).doesNotContain("commitOffset");
                peer.send(request.reply(ResponseCode.SUCCESS));
                done.join();
            }
        }

        assertThat(received).containsExactlyInAnyOrder("orders", "refunds");
    }
}
