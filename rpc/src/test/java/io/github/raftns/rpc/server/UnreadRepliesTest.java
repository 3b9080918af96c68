package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.tls.ServerTls;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class UnreadRepliesTest {
    private final ServerLimits limits = ServerLimits.defaults();
    private final ServerConnections connections =
            new ServerConnections(limits, ConnectionBound.byOpenFiles("the port", limits::connectionsMax));
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ServerConnection connection = connection(channel);
    private final ServerConnection other = connection(new EmbeddedChannel());

    private ServerConnection connection(EmbeddedChannel under) {
        return new ServerConnection(1, under, connections, new RecordingHandler(), limits, ServerTls.disabled());
    }

    @Test
    void theConnectionThatFellBehindFirstIsClosedFirst() {
        UnreadReplies unread = new UnreadReplies(100);
        assertThat(unread.fellBehind(connection, 40)).isEmpty();
        assertThat(unread.fellBehind(other, 40)).isEmpty();
        assertThat(unread.fellBehind(connection, 60)).isEmpty();

        assertThat(unread.fellBehind(other, 50)).containsExactly(connection);
        assertThat(unread.fellBehind(other, 100)).isEmpty();
    }

    @Test
    void aConnectionWithALargeShareIsClosedBeforeOlderOnes() {
        UnreadReplies unread = new UnreadReplies(100);
        assertThat(unread.fellBehind(connection, 10)).isEmpty();

        assertThat(unread.fellBehind(other, 95)).containsExactly(other);
        assertThat(unread.fellBehind(other, 90)).isEmpty();
    }

    @Test
    void aConnectionThatResumesReadingNoLongerCountsAgainstTheLimit() {
        channel.pipeline().addLast(connection);
        channel.pipeline().fireChannelActive();
        writable(false);
        answer(1);
        writable(true);
        answer(2); // finds the first one still waiting
        channel.runPendingTasks();

        assertThat(channel.outboundMessages()).hasSize(2);
        assertThat(connections.unread().fellBehind(other, limits.unreadBytesMax()))
                .isEmpty();
    }

    private void writable(boolean now) {
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, now);
    }

    private void answer(int opaque) {
        connection.answer(
                new RequestHeader(105, 1, opaque, false, HeaderForm.JSON, null),
                Response.ok(EncodedBody.owning(new byte[100_000])));
    }
}
