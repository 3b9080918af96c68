package io.github.raftns.namesrv.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.remoting.Connection;
import com.alipay.remoting.ConnectionPool;
import com.alipay.remoting.DefaultConnectionManager;
import com.alipay.remoting.RandomSelectStrategy;
import com.alipay.remoting.TimerHolder;
import com.alipay.remoting.rpc.RpcClient;
import com.alipay.remoting.util.RunStateRecordedFutureTask;
import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.namesrv.replication.config.JvmSettings;
import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how the client dials a peer and sends to it, against a socket that accepts and never answers. */
class PeerClientIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final RpcClient bolt = new RpcClient();
    private final AddressResolver resolver = new AddressResolver(System::nanoTime);
    private final PeerClient client = new PeerClient(
            bolt,
            endpoint -> Optional.of(new HostPort(endpoint.getIp(), endpoint.getPort())),
            resolver,
            LinkFilter.OPEN);
    private ServerSocket listening;
    private Endpoint peer;

    @BeforeAll
    static void asInANode(@TempDir Path dumps) {
        JvmSettings.apply(dumps);
        EnvelopeSerializer.install();
    }

    @BeforeEach
    void open() throws IOException {
        listening = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        peer = new Endpoint(listening.getInetAddress().getHostAddress(), listening.getLocalPort());
        client.start();
    }

    @AfterEach
    void close() throws IOException {
        if (bolt.isStarted()) {
            client.shutdown();
        }
        resolver.close();
        listening.close();
    }

    /** @param scanned whether bolt has taken the connection out since, and left the pool empty */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConnectionThatEndedBeforeItWasPooledIsReplaced(boolean scanned) throws Exception {
        Connection dead = bolt.createStandaloneConnection(peer.toString(), (int) TIMEOUT.toMillis());
        dead.getPoolKeys().forEach(dead::removePoolKey); // its end finds no pool, as in the race
        dead.getChannel().close().sync();
        bolt.getConnectionManager().add(dead, peer.toString());
        if (scanned) {
            bolt.getConnectionManager().scan();
        }

        awaitConnection();
    }

    @Test
    void aDialThatMeetsTheShutdownFindsNoConnection() {
        client.shutdown();

        assertThat(client.dial(peer, TIMEOUT)).isFalse();
    }

    @Test
    void oneThatLivesIsKept() {
        awaitConnection();
        Connection first = bolt.getConnectionManager().get(peer.toString());

        assertThat(client.checkConnection(peer, false)).isTrue();
        assertThat(bolt.getConnectionManager().getAll(peer.toString())).containsExactly(first);
    }

    @Test
    void anEmptyPoolThatIsBeingFilledIsKept() {
        ConnectionPool filling = new ConnectionPool(new RandomSelectStrategy(null));
        filling.markAsyncCreationStart();
        var made = new RunStateRecordedFutureTask<>(() -> filling);
        made.run();
        var pools = ((DefaultConnectionManager) bolt.getConnectionManager()).getConnPools();
        pools.put(peer.toString(), made);

        assertThat(client.checkConnection(peer, false)).isFalse();
        assertThat(pools).containsEntry(peer.toString(), made);
    }

    @Test
    void aCallWithoutAConnectionFailsInsteadOfDiallingAndTheDialGoesOn() {
        assertThatThrownBy(() -> client.invokeSync(peer, "ping", null, TIMEOUT.toMillis()))
                .hasMessageContaining("no connection to");

        await().atMost(TIMEOUT).until(() -> client.checkConnection(peer, false));
    }

    @Test
    void aStartedClientHasLengthenedTheTickOfBoltsTimer() {
        assertThat(TimerHolder.getTimer())
                .hasFieldOrPropertyWithValue("tickDuration", BoltThreads.TIMER_TICK.toNanos());
    }

    @Test
    void aNameIsResolvedInTheBackgroundAndOneThatDoesNotResolveIsAnUnreachablePeer() {
        Endpoint named = new Endpoint("localhost", peer.getPort());
        await().atMost(TIMEOUT).until(() -> client.checkConnection(named, true));

        assertThat(resolver.soon(new HostPort("unknown.invalid", peer.getPort()))
                        .join())
                .isEmpty();
        assertThat(client.checkConnection(new Endpoint("unknown.invalid", peer.getPort()), true))
                .isFalse();
    }

    /** The peer reads nothing, so what the socket's buffers cannot take stays unsent. */
    @Test
    void aCallDoesNotFailWhileManyRegistrationsAreUnsent(@TempDir Path dumps) throws Exception {
        try (PeerNetwork network = new PeerNetwork(
                dumps,
                ReplicationTiming.DEFAULT,
                ReplicationLimits.DEFAULT,
                LinkFilter.OPEN,
                PeerTls.disabled(),
                System::nanoTime)) {
            try (PeerSender sender = network.newSender(TIMEOUT)) {
                HostPort address = new HostPort(peer.getIp(), peer.getPort());
                await().atMost(TIMEOUT).until(() -> sender.isConnected(address));
                ForwardRequest registration = new ForwardRequest("history", new byte[300_000]);
                for (int i = 0; i < 100; i++) {
                    assertThat(sender.send(address, registration, TIMEOUT)).isNotDone();
                }
            }
        }
    }

    private void awaitConnection() {
        await().atMost(TIMEOUT).until(() -> client.checkConnection(peer, true));
    }
}
