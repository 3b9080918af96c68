package io.github.raftns.namesrv.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.remoting.InvokeCallback;
import com.alipay.remoting.InvokeContext;
import com.alipay.remoting.rpc.RpcClient;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.ByteString;
import io.github.raftns.namesrv.replication.config.JvmSettings;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.testing.ManualTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which connection and timeout each of JRaft's requests gets. The connections are real, and carry nothing. */
class RaftClientIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(60);
    private static final AppendEntriesRequest HEARTBEAT = AppendEntriesRequest.getDefaultInstance();
    private static final AppendEntriesRequest PROBE =
            AppendEntriesRequest.newBuilder().setData(ByteString.EMPTY).buildPartial();

    private record Sent(boolean onMainConnection, Duration timeout, InvokeCallback callback) {}

    private final ManualTime time = new ManualTime();
    private final AddressResolver resolver = new AddressResolver(System::nanoTime);
    private final PeerClient smallMessages = newClient(false);
    private final RaftClient client =
            new RaftClient(newClient(true), smallMessages, RaftClientIT::addressOf, new NoListener(), time);
    private ServerSocket listening;
    private Endpoint peer;
    private Sent last;

    @BeforeAll
    static void asInANode(@TempDir Path dumps) {
        JvmSettings.apply(dumps);
        EnvelopeSerializer.install();
    }

    @BeforeEach
    void connect() throws IOException {
        listening = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        peer = new Endpoint(listening.getInetAddress().getHostAddress(), listening.getLocalPort());
        client.init(null);
        smallMessages.start();
        await().atMost(WAIT_LIMIT).until(() -> client.checkConnection(peer, true));
        await().atMost(WAIT_LIMIT).until(() -> smallMessages.checkConnection(peer, true));
    }

    @AfterEach
    void close() throws IOException {
        client.shutdown();
        smallMessages.shutdown();
        resolver.close();
        listening.close();
    }

    @Test
    void onlyCallsThatThePeerMustSyncGetALongerTimeout() throws Exception {
        assertThat(send(vote(true)).timeout()).isEqualTo(TIMEOUT);
        assertThat(send(vote(false)).timeout()).isEqualTo(TIMEOUT.plus(ReplicationTiming.VOTE_MAX));
        assertThat(send(HEARTBEAT).timeout()).isEqualTo(TIMEOUT);
        assertThat(send(entriesOfSeconds(0)).timeout()).isEqualTo(TIMEOUT.plus(ReplicationTiming.APPEND_MAX));
    }

    @Test
    void anAppendGetsTimeForItsOwnBytesAndForThoseAheadOfIt() throws Exception {
        Duration least = TIMEOUT.plus(ReplicationTiming.APPEND_MAX);
        Sent first = send(entriesOfSeconds(4));
        assertThat(first.timeout()).isEqualTo(least.plusSeconds(4));
        assertThat(send(entriesOfSeconds(1)).timeout()).isEqualTo(least.plusSeconds(5));

        answer(first);

        assertThat(send(entriesOfSeconds(1)).timeout()).isEqualTo(least.plusSeconds(2));
    }

    @Test
    void onlyHeartbeatsOvertakeEntriesAndOnlyUntilThoseAreAnswered() throws Exception {
        assertThat(send(HEARTBEAT).onMainConnection()).isTrue();
        Sent entries = send(entriesOfSeconds(4));

        assertThat(entries.onMainConnection()).isTrue();
        assertThat(send(HEARTBEAT).onMainConnection()).isFalse();
        assertThat(send(PROBE).onMainConnection()).isTrue();
        assertThat(send(vote(true)).onMainConnection()).isTrue();

        answer(entries);
        assertThat(send(HEARTBEAT).onMainConnection()).isTrue();
    }

    @Test
    void heartbeatsStopOvertakingWhenTheSlowestLinkWouldHaveDeliveredAnotherRequest() throws Exception {
        Sent first = send(entriesOfSeconds(1));
        send(entriesOfSeconds(4));
        send(entriesOfSeconds(4));
        time.advance(Duration.ofSeconds(3));
        answer(first);
        time.advance(Duration.ofMillis(3_999));
        assertThat(send(HEARTBEAT).onMainConnection()).isFalse();

        time.advance(Duration.ofMillis(1));

        assertThat(send(HEARTBEAT).onMainConnection()).isTrue();
    }

    @Test
    void aFailedAppendIsNoProgress() throws Exception {
        Sent first = send(entriesOfSeconds(1));
        send(entriesOfSeconds(4));
        time.advance(Duration.ofSeconds(4));

        first.callback().onException(new TimeoutException());

        assertThat(send(HEARTBEAT).onMainConnection()).isTrue();
    }

    @Test
    void withoutTheOtherConnectionAHeartbeatFollowsTheEntries() throws Exception {
        listening.setSoTimeout((int) WAIT_LIMIT.toMillis());
        try (var kept = listening.accept()) {
            assertThat(kept.isConnected()).isTrue();
            listening.close();
            await().atMost(WAIT_LIMIT).until(() -> !smallMessages.checkConnection(peer, false));
            send(entriesOfSeconds(4));

            assertThat(send(HEARTBEAT).onMainConnection()).isTrue();
        }
    }

    private Sent send(Object request) throws InterruptedException, RemotingException {
        client.invokeAsync(peer, request, null, (reply, failure) -> {}, TIMEOUT.toMillis());
        return last;
    }

    private static void answer(Sent append) {
        append.callback().onResponse(AppendEntriesResponse.getDefaultInstance());
    }

    private static RequestVoteRequest vote(boolean isPreVote) {
        return RequestVoteRequest.newBuilder().setPreVote(isPreVote).buildPartial();
    }

    /** Returns an append that takes this long at 1 Mbit/s. */
    private static AppendEntriesRequest entriesOfSeconds(int seconds) {
        return AppendEntriesRequest.newBuilder()
                .addEntries(EntryMeta.getDefaultInstance())
                .setData(ByteString.copyFrom(new byte[seconds * 125_000]))
                .buildPartial();
    }

    private PeerClient newClient(boolean isMain) {
        RpcClient bolt = new RpcClient() {
            @Override
            public void invokeWithCallback(
                    String address, Object request, InvokeContext context, InvokeCallback callback, int timeoutMillis) {
                last = new Sent(isMain, Duration.ofMillis(timeoutMillis), callback);
            }
        };
        return new PeerClient(bolt, RaftClientIT::addressOf, resolver, LinkFilter.OPEN);
    }

    private static Optional<HostPort> addressOf(Endpoint endpoint) {
        return Optional.of(new HostPort(endpoint.getIp(), endpoint.getPort()));
    }

    private static final class NoListener implements AppendListener {
        @Override
        public void started(ReplicatorGroup group) {}

        @Override
        public Runnable appendSent(Endpoint follower) {
            return () -> {};
        }

        @Override
        public void appendAnswered() {}
    }
}
