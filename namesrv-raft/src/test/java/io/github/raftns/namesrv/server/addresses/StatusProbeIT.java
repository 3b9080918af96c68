package io.github.raftns.namesrv.server.addresses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.server.ServerLimits;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.rpc.wire.NodeStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which connection a status request uses, over real sockets. */
@Timeout(60)
class StatusProbeIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final MemberStatus HEALTHY = new MemberStatus(true, 0);

    private final ManualTime time = new ManualTime();
    private final EventLoops loops = EventLoops.start("status-probe", 1);
    private final RpcClient client = new RpcClient(loops, time, ClientLimits.defaults());
    private final StatusProbe probe = new StatusProbe(client, time);
    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private RpcServer node;
    private Member member;

    @BeforeEach
    void listen() throws IOException {
        node = RpcServer.bind(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), calls::add, ServerLimits.defaults(), loops);
        member = new Member(Nodes.N1.id(), new HostPort("127.0.0.1", node.port()), Nodes.N1.raft());
    }

    @AfterEach
    void close() {
        client.close();
        node.close();
        loops.close();
    }

    @Test
    void aConnectionIsKeptUntilItIsTimeToDialAgain() throws Exception {
        Peer first = askWithSuccess();
        time.advance(StatusProbe.REDIAL.minusMillis(1));
        assertThat(askWithSuccess()).isSameAs(first);

        time.advance(Duration.ofMillis(1));
        assertThat(askWithSuccess()).isNotSameAs(first);
        await().until(() -> node.connectionCount() == 1);
    }

    @Test
    void aMemberThatTakesNoMoreConnectionsIsFoundOut() throws Exception {
        askWithSuccess();
        node.stopAccepting();
        time.advance(StatusProbe.REDIAL);

        assertThat(ask().get()).isEmpty();
    }

    @Test
    void aConnectionThatBringsNoAnswerIsGivenUp() throws Exception {
        Future<Optional<MemberStatus>> asked = ask();
        calls.take();
        time.advance(TIMEOUT);

        assertThat(asked.get()).isEmpty();
        await().until(() -> node.connectionCount() == 0);
    }

    @Test
    void aConnectionThatReachesAnotherNodeIsClosed() throws Exception {
        Future<Optional<MemberStatus>> asked = ask();
        answerAs(Nodes.N2);

        assertThat(asked.get()).isEmpty();
        await().until(() -> node.connectionCount() == 0);
    }

    @Test
    void twoConcurrentRequestsLeaveOneConnection() throws Exception {
        Future<Optional<MemberStatus>> one = ask();
        Future<Optional<MemberStatus>> other = ask();
        answerAs(member);
        answerAs(member);

        assertThat(one.get()).contains(HEALTHY);
        assertThat(other.get()).contains(HEALTHY);
        await().until(() -> node.connectionCount() == 1);
    }

    private Future<Optional<MemberStatus>> ask() {
        return probe.ask(member, TIMEOUT).toCompletableFuture();
    }

    private Peer askWithSuccess() throws Exception {
        Future<Optional<MemberStatus>> asked = ask();
        Peer from = answerAs(member);
        assertThat(asked.get()).contains(HEALTHY);
        return from;
    }

    private Peer answerAs(Member who) throws InterruptedException {
        NodeStatus status = NodeStatus.newBuilder()
                .setNodeId(who.id().value())
                .setReady(true)
                .build();
        Call call = calls.take();
        call.reply(Response.ok(EncodedBody.owning(status.toByteArray())));
        return call.peer();
    }
}
