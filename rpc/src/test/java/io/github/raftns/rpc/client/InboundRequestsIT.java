package io.github.raftns.rpc.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks how a client answers the requests that the server sends over its connection. */
class InboundRequestsIT {
    private static final int KNOWN = 29032;

    private static EventLoops loops;
    private static SystemTime time;

    private ServerSocket listener;
    private RpcClient client;
    private RpcConnection connection;
    private RawPeer server;

    @BeforeAll
    static void start() {
        loops = EventLoops.start("asked-test", 1);
        time = new SystemTime("asked-test-timers");
    }

    @AfterAll
    static void stop() {
        loops.close();
        time.close();
    }

    @BeforeEach
    void connect() throws Exception {
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        client = new RpcClient(loops, time, ClientLimits.defaults());
        connection = client.connect(new HostPort("127.0.0.1", listener.getLocalPort()), Duration.ofSeconds(10))
                .get(10, TimeUnit.SECONDS);
        server = new RawPeer(listener.accept());
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
        listener.close();
    }

    @Test
    void aRequestIsAnsweredWhenItsAnswererHasTheAnswerAndOthersAreNotServed() throws Exception {
        BlockingQueue<IncomingRequest> asked = new LinkedBlockingQueue<>();
        CompletableFuture<Response> answer = new CompletableFuture<>();
        answerBy(KNOWN, request -> {
            asked.add(request);
            return answer;
        });
        server.send(ask(KNOWN, 7, 0), ask(20001, 8, 0));

        assertThat(server.read().headerText()).contains("\"code\":3", "\"opaque\":8");
        assertThat(asked.poll(10, TimeUnit.SECONDS).body()).isEqualTo(EncodedBody.utf8("body"));
        answer.complete(Response.ok(EncodedBody.utf8("said")));
        RawFrame said = server.read();
        assertThat(said.headerText()).contains("\"code\":0", "\"opaque\":7", "\"flag\":1");
        assertThat(said.bodyText()).isEqualTo("said");
    }

    @Test
    void anAnswererThatFailsNowOrLaterIsAnErrorToTheOtherEndAlone() throws Exception {
        answerBy(KNOWN, request -> {
            throw new IllegalStateException("at once");
        });
        answerBy(KNOWN + 1, request -> CompletableFuture.failedFuture(new IOException("later")));
        server.send(ask(KNOWN, 1, 0), ask(KNOWN + 1, 2, 0));

        assertThat(server.read().headerText()).contains("\"code\":1", "\"opaque\":1", "at once");
        assertThat(server.read().headerText()).contains("\"code\":1", "\"opaque\":2", "later");
        assertThat(connection.isOpen()).isTrue();
    }

    @Test
    void aOnewayRequestReachesItsAnswererAndIsNotAnswered() throws Exception {
        BlockingQueue<IncomingRequest> asked = new LinkedBlockingQueue<>();
        answerBy(KNOWN, request -> {
            asked.add(request);
            return CompletableFuture.completedFuture(Response.ok());
        });
        server.send(ask(KNOWN, 1, 2), ask(KNOWN, 2, 0));

        assertThat(server.read().headerText()).contains("\"opaque\":2");
        assertThat(asked).hasSize(2);
    }

    @Test
    void requestsBeyondTheUnansweredLimitGetSystemBusy() throws Exception {
        List<CompletableFuture<Response>> answers = new ArrayList<>(); // event loop alone, until it is known to be full
        answerBy(KNOWN, request -> {
            answers.add(new CompletableFuture<>());
            return answers.get(answers.size() - 1);
        });
        for (int opaque = 1; opaque <= InboundRequests.UNANSWERED_MAX + 1; opaque++) {
            server.send(ask(KNOWN, opaque, 0));
        }

        assertThat(server.read().headerText())
                .contains("\"code\":2", "\"opaque\":" + (InboundRequests.UNANSWERED_MAX + 1));
        assertThat(answers).hasSize(InboundRequests.UNANSWERED_MAX);
        answers.get(0).complete(Response.ok());
        assertThat(server.read().headerText()).contains("\"code\":0", "\"opaque\":1");
    }

    /** What is asked after a request that was sent later finds the answerer. */
    private void answerBy(int code, RequestAnswerer answerer) throws Exception {
        connection.answerBy(code, answerer);
        connection.sendOneway(OutgoingRequest.of(105, new TreeMap<>())).get(10, TimeUnit.SECONDS);
        server.read();
    }

    private static RawFrame ask(int code, int opaque, int flag) {
        return RawFrame.request(code, opaque, flag, "{}", "body");
    }
}
