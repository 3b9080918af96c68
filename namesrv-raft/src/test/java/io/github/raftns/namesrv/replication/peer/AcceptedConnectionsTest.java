package io.github.raftns.namesrv.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.ChannelHandler;
import io.netty.channel.DefaultChannelId;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class AcceptedConnectionsTest {
    private final AcceptedConnections accepted = new AcceptedConnections(1 << 20, PeerTls.disabled());

    @Test
    void closesWhatItHasAccepted() {
        EmbeddedChannel first = connection();
        EmbeddedChannel second = connection();
        assertThat(first.isOpen()).isTrue();

        accepted.close();
        await().untilAsserted(() -> {
            first.runPendingTasks();
            second.runPendingTasks();
            assertThat(first.isOpen() || second.isOpen()).isFalse();
        });
    }

    @Test
    void aConnectionThatIsAcceptedWhileTheServerStopsIsClosedToo() {
        accepted.close();
        EmbeddedChannel late = connection();
        await().untilAsserted(() -> {
            late.runPendingTasks();
            assertThat(late.isOpen()).isFalse();
        });
    }

    private EmbeddedChannel connection() {
        return new EmbeddedChannel(
                DefaultChannelId.newInstance(), accepted.frontChannelHandlers().toArray(ChannelHandler[]::new));
    }
}
