package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.tls.ServerTls;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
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
        assertThat(unread.fellBehind(connection, 40, List.of())).isEmpty();
        assertThat(unread.fellBehind(other, 40, List.of())).isEmpty();
        assertThat(unread.fellBehind(connection, 60, List.of())).isEmpty();

        assertThat(unread.fellBehind(other, 50, List.of())).containsExactly(connection);
        assertThat(unread.fellBehind(other, 100, List.of())).isEmpty();
    }

    @Test
    void aConnectionWithALargeShareIsClosedBeforeOlderOnes() {
        UnreadReplies unread = new UnreadReplies(100);
        assertThat(unread.fellBehind(connection, 10, List.of())).isEmpty();

        assertThat(unread.fellBehind(other, 95, List.of())).containsExactly(other);
        assertThat(unread.fellBehind(other, 90, List.of())).isEmpty();
    }

    @Test
    void aBodyCountsOnceWhileAnyConnectionWaitsForIt() {
        UnreadReplies unread = new UnreadReplies(100);
        List<EncodedBody> shared = List.of(EncodedBody.owning(new byte[80]));
        assertThat(unread.fellBehind(connection, 5, shared)).isEmpty();
        assertThat(unread.fellBehind(other, 5, shared)).isEmpty();

        unread.caughtUp(connection);

        assertThat(unread.fellBehind(connection, 5, List.of(EncodedBody.owning(new byte[80]))))
                .containsExactly(other);
    }

    @Test
    void aConnectionIsClosedAtOnceWhenAnotherOfItsEventLoopFallsBehind() {
        EmbeddedChannel picked = new EmbeddedChannel();
        ServerConnection first =
                new ServerConnection(2, picked, connections, new RecordingHandler(), limits, ServerTls.disabled());
        assertThat(connections.unread().fellBehind(first, limits.unreadBytesMax() + 1, List.of()))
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
        assertThat(connections.unread().fellBehind(other, limits.unreadBytesMax(), List.of()))
                .isEmpty();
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
