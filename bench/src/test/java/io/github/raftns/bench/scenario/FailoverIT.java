package io.github.raftns.bench.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.cluster.LeaderLoss;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.server.ServerLimits;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the failover benchmark against a scripted server and a pretended loss of the leader. */
@Timeout(60)
final class FailoverIT {
    private static final int REFUSED = 5;

    private final EventLoops loops = EventLoops.start("failover-test", 1);
    private final List<String> told = new ArrayList<>();
    private RpcServer survivor;
    private final AtomicInteger toRefuse = new AtomicInteger();
    private final AtomicBoolean bystanderSpoke = new AtomicBoolean();
    private volatile boolean bystanderIsRefused;

    @BeforeEach
    void listen() throws IOException {
        survivor = RpcServer.bind(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                this::answer,
                ServerLimits.defaults(),
                loops);
    }

    @AfterEach
    void close() {
        survivor.close();
        loops.close();
    }

    private void answer(Call call) {
        boolean refused = call.request() instanceof RegisterBrokerRequest change && refuses(change);
        call.reply(refused ? Response.error(ResponseCode.SYSTEM_BUSY, "no leader") : Response.ok());
    }

    /** Changes of the broker that is timed are refused for a while after each loss. */
    private boolean refuses(RegisterBrokerRequest change) {
        if (change.broker().key().name().value().equals("broker-0")) {
            return toRefuse.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
        }
        bystanderSpoke.set(true);
        return bystanderIsRefused;
    }

    @Test
    void theLossOfAnIdleLeaderDoesNotCount() {
        bystanderIsRefused = true;

        assertThatIllegalStateException()
                .isThrownBy(() -> Failover.measure(new Pretended(), 1, System.out))
                .withMessageContaining("the leader was idle");
    }

    @Test
    void eachLossIsMeasuredUntilAChangeIsAcceptedAgain() throws Exception {
        Figures found = Failover.measure(new Pretended(), 2, System.out);

        assertThat(told)
                .containsExactly(
                        "look", "strike", "over?", "over?", "heal", "look", "strike", "over?", "over?", "heal");
        assertThat(toRefuse).hasValue(0);
        // it was refused that often, and each time there was a pause of 20 ms; three digits are kept
        assertThat(found.values().get(Figure.MEDIAN_WAIT).amount()).isGreaterThanOrEqualTo(REFUSED * 0.02 - 0.0001);
        assertThat(found.values()).containsKeys(Figure.LONGEST_WAIT, Figure.SLOWEST_LOOKUP);
    }

    private final class Pretended implements LeaderLoss {
        @Override
        public HostPort survivor() {
            told.add("look");
            return new HostPort("127.0.0.1", survivor.port());
        }

        @Override
        public void strike() {
            await("changes before the loss").untilTrue(bystanderSpoke);
            told.add("strike");
            toRefuse.set(REFUSED);
        }

        /** At the second look. */
        @Override
        public boolean isOver() {
            told.add("over?");
            return told.get(told.size() - 2).equals("over?");
        }

        @Override
        public void heal() {
            told.add("heal");
            bystanderSpoke.set(false);
        }
    }
}
