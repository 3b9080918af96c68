package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.server.RequestHandler;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.server.ServerLimits;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class WarmUpIT {
    private final InMemoryLog log = new InMemoryLog();
    private final SystemTime time = new SystemTime("warm-up-test");
    private final EventLoops loops = EventLoops.start("warm-up-test", 1);
    private final RpcClient client = new RpcClient(loops, time, ClientLimits.defaults());
    private final Map<Integer, LongAdder> asked = new ConcurrentHashMap<>();

    @AfterEach
    void close() {
        client.close();
        loops.close();
        time.close();
    }

    @Test
    void manyRequestsOfEveryKindAreSent() throws Exception {
        log.append(new RegisterBroker(Brokers.broker("b").with("t1", "t2").registration(), null, true, 0));
        try (RpcServer node = node(call -> {
            asked.computeIfAbsent(call.header().code(), code -> new LongAdder()).increment();
            call.reply(Response.ok());
        })) {
            int answered = warmUp(node, Duration.ofMinutes(1)).run(log.views().view(), () -> 0);

            assertThat(answered).isPositive().isEqualTo((int)
                    asked.values().stream().mapToLong(LongAdder::sum).sum());
        }
        assertThat(asked)
                .containsOnlyKeys(
                        RequestCode.LOOKUP_ROUTE,
                        RequestCode.LOOKUP_TOPICS,
                        RequestCode.NODE_STATUS,
                        RequestCode.REGISTER_BROKER);
        assertThat(asked.get(RequestCode.LOOKUP_ROUTE).sum())
                .isEqualTo(6 * asked.get(RequestCode.NODE_STATUS).sum());
    }

    @Test
    void itEndsOnceClientsHaveSentMoreLookupsThanItself() throws Exception {
        LongAdder received = new LongAdder();
        try (RpcServer node = node(call -> {
            received.increment();
            call.reply(Response.ok());
        })) {
            WarmUp warmUp = warmUp(node, Duration.ofMinutes(1));
            int alone = warmUp.run(log.views().view(), () -> 0);

            received.reset();
            assertThat(warmUp.run(log.views().view(), () -> received.sum() / 2)).isEqualTo(alone);
            received.reset();
            assertThat(warmUp.run(log.views().view(), () -> received.sum() * 10))
                    .isBetween(1, alone / 10);
        }
    }

    @Test
    void aNodeThatDoesNotAnswerHoldsNobodyUp() throws Exception {
        try (RpcServer node = node(call -> {})) {
            assertThatThrownBy(
                            () -> warmUp(node, WarmUp.TIME_MAX).run(log.views().view(), () -> 0))
                    .isInstanceOf(ExecutionException.class);
        }
    }

    private RpcServer node(RequestHandler handler) throws IOException {
        return RpcServer.bind(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), handler, ServerLimits.defaults(), loops);
    }

    private WarmUp warmUp(RpcServer node, Duration timeMax) {
        return new WarmUp(
                client, new HostPort(InetAddress.getLoopbackAddress().getHostAddress(), node.port()), time, timeMax);
    }
}
