package io.github.raftns.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.server.ServerLimits;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks when a mass shutdown counts as over, against a scripted server on a real socket. */
@Timeout(60)
final class ServerIT {
    @Test
    void aRouteIsGoneOnlyWhenTheServerSaysThatItsTopicDoesNotExist() throws IOException {
        Queue<Response> replies = new ConcurrentLinkedQueue<>(List.of(
                Response.ok(),
                Response.error(ResponseCode.SYSTEM_BUSY, "later"),
                Response.error(ResponseCode.TOPIC_NOT_EXIST, "no route")));
        try (EventLoops loops = EventLoops.start("server-test", 1);
                RpcServer server = RpcServer.bind(
                        new InetSocketAddress("127.0.0.1", 0),
                        call -> call.reply(replies.remove()),
                        ServerLimits.defaults(),
                        loops)) {
            Server.awaitNoRoute(new HostPort("127.0.0.1", server.port()), "orders");
        }

        assertThat(replies).isEmpty();
    }
}
