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
        assertThat(unread.count(connection, 40)).isEmpty();
        assertThat(unread.count(other, 40)).isEmpty();
        assertThat(unread.count(connection, 60)).isEmpty();

        assertThat(unread.count(other, 50)).containsExactly(connection);
        assertThat(unread.count(other, 100)).isEmpty();
    }

    @Test
    void aConnectionWithALargeShareIsClosedBeforeOlderOnes() {
        UnreadReplies unread = new UnreadReplies(100);
        assertThat(unread.count(connection, 10)).isEmpty();

        assertThat(unread.count(other, 95)).containsExactly(other);
        assertThat(unread.count(connection, 100)).isEmpty();
    }

    @Test
    void aPickedConnectionIsNotCountedAgain() {
        UnreadReplies unread = new UnreadReplies(100);
        unread.count(other, 10);
        unread.count(connection, 10);
        assertThat(unread.count(other, 91)).containsExactly(other);

        assertThat(unread.count(other, 91)).isEmpty();
    }

    @Test
    void aConnectionWhosePeerHasReadIsClosedLast() {
        UnreadReplies unread = new UnreadReplies(100);
        unread.count(connection, 40);
        unread.count(other, 40);

        unread.hasRead(connection);

        assertThat(unread.count(connection, 70)).containsExactly(other);
    }

    @Test
    void aBodyCountsOnceWhileAnyConnectionWaitsForIt() {
        UnreadReplies unread = new UnreadReplies(100);
        EncodedBody shared = EncodedBody.owning(new byte[80]);
        unread.hold(connection, shared);
        unread.hold(connection, shared);
        unread.hold(other, shared);
        assertThat(unread.count(other, 20)).isEmpty();

        unread.release(connection, shared);
        unread.release(other, shared);
        assertThat(unread.count(other, 21)).containsExactly(connection);
        assertThat(unread.count(other, 100)).isEmpty();
    }

    @Test
    void aSharedBodyIsNoLargeShareOfAnyConnection() {
        UnreadReplies unread = new UnreadReplies(100);
        ServerConnection silent = connection(new EmbeddedChannel());
        EncodedBody shared = EncodedBody.owning(new byte[80]);
        unread.count(silent, 11);
        unread.hold(connection, shared);
        unread.hold(other, shared);
        unread.count(connection, 5);

        assertThat(unread.count(other, 5)).containsExactly(silent);
    }

    @Test
    void aConnectionIsClosedAtOnceWhenAnotherOfItsEventLoopFallsBehind() {
        EmbeddedChannel picked = new EmbeddedChannel();
        ServerConnection first =
                new ServerConnection(2, picked, connections, new RecordingHandler(), limits, ServerTls.disabled());
        assertThat(connections.unread().count(first, limits.unreadBytesMax() + 1))
                .containsExactly(first);
        channel.pipeline().addLast(connection);
        picked.pipeline().addLast(first);

        writable(false);
        answer(1);

        assertThat(picked.isOpen()).isFalse();
        assertThat(connections.unread().stillToClose()).isEmpty();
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
        assertThat(connections.unread().count(other, limits.unreadBytesMax())).isEmpty();
    }

    private void writable(boolean now) {
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, now);
    }

    private void answer(int opaque) {
        connection.answer(
                new RequestHeader(105, 1, opaque, false, HeaderForm.JSON, null),
                Response.ok(EncodedBody.owning(new byte[20_000])));
    }
}
