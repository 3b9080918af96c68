package io.github.raftns.namesrv.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.remoting.Connection;
import com.alipay.remoting.ConnectionPool;
import com.alipay.remoting.DefaultConnectionManager;
import com.alipay.remoting.RandomSelectStrategy;
import com.alipay.remoting.rpc.RpcClient;
import com.alipay.remoting.util.RunStateRecordedFutureTask;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.namesrv.replication.config.JvmSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer that died while it was dialled is dialled again. */
class PeerClientIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final RpcClient bolt = new RpcClient();
    private final PeerClient client = new PeerClient(new BoltRpcClient(bolt), LinkFilter.OPEN);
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
        client.init(new RpcOptions());
    }

    @AfterEach
    void close() throws IOException {
        client.shutdown();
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
    void oneThatLivesIsKept() {
        awaitConnection();
        Connection first = bolt.getConnectionManager().get(peer.toString());

        assertThat(client.checkConnection(peer)).isTrue();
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

        assertThat(client.checkConnection(peer)).isFalse();
        assertThat(pools).containsEntry(peer.toString(), made);
    }

    private void awaitConnection() {
        await().atMost(TIMEOUT).until(() -> client.checkConnection(peer, true));
    }
}
