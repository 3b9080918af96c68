package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.wire.SessionClose;
import io.github.raftns.rpc.wire.SessionOpened;
import io.github.raftns.rpc.wire.WatchEnd;
import io.github.raftns.rpc.wire.WatchRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Lets one loopback address use up its shares of a real node, while another is still served. */
@Timeout(120)
class HostSharesIT {
    private static final String OTHER = "127.0.0.2";

    private static Cluster cluster;

    private final List<RawConnection> connections = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = Cluster.start(directory, 1, Map.of("raft.hostSharePercent", "1"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void disconnect() throws IOException {
        for (RawConnection connection : connections) {
            connection.close();
        }
    }

    @Test
    void aHostHasAShareOfTheConnectionsAndGetsItBack() throws Exception {
        String greedy = "127.0.0.3";
        int share = (int) cluster.counter(1, "raftns_connections_limit") / 100;
        for (int i = 0; i < share; i++) {
            assertThat(connect(greedy).add(OutgoingRequest.probe()).send()).isPresent();
        }

        assertThat(connect(greedy).add(OutgoingRequest.probe()).send()).isEmpty();
        assertThat(connect(OTHER).add(OutgoingRequest.probe()).send()).isPresent();

        connections.get(0).close();
        Cluster.await(Cluster.WAIT_LIMIT)
                .until(() -> connect(greedy).add(OutgoingRequest.probe()).send().isPresent());
    }

    @Test
    void aHostHasAShareOfTheSessionsAndGetsItBack() throws Exception {
        RawConnection greedy = connect("127.0.0.4");
        long last = 0;
        for (int i = 0; i < 40; i++) {
            last = SessionOpened.parseFrom(ask(greedy, RequestCode.OPEN_SESSION, new byte[0])
                            .body()
                            .buffer())
                    .getSession();
        }
        assertThat(last).isPositive();

        assertThat(ask(greedy, RequestCode.OPEN_SESSION, new byte[0]).remark())
                .contains("127.0.0.4 has 40 sessions, which is its share");
        assertThat(ask(connect(OTHER), RequestCode.OPEN_SESSION, new byte[0]).code())
                .isZero();

        ask(
                greedy,
                RequestCode.CLOSE_SESSION,
                SessionClose.newBuilder().setSession(last).build().toByteArray());
        assertThat(ask(greedy, RequestCode.OPEN_SESSION, new byte[0]).code()).isZero();
    }

    @Test
    void aHostHasAShareOfTheWatchedTopicsAndGetsItBack() throws Exception {
        String greedy = "127.0.0.5";
        byte[] watch = WatchRequest.newBuilder()
                .setWatch(1)
                .addAllTopics(
                        IntStream.range(0, 1_000).mapToObj(i -> "topic-" + i).toList())
                .build()
                .toByteArray();
        IncomingResponse reply = ask(connect(greedy), RequestCode.WATCH, watch);
        while (reply.isSuccess()) {
            reply = ask(connect(greedy), RequestCode.WATCH, watch);
        }

        assertThat(connections).as("by the size of the heap").hasSizeBetween(3, 5);
        assertThat(reply.remark()).matches("127.0.0.5 uses its share of \\d+ bytes for watches; .*");
        assertThat(ask(connect(OTHER), RequestCode.WATCH, watch).code()).isZero();

        ask(
                connections.get(0),
                RequestCode.END_WATCH,
                WatchEnd.newBuilder().setWatch(1).build().toByteArray());
        assertThat(ask(connect(greedy), RequestCode.WATCH, watch).code()).isZero();
    }

    private RawConnection connect(String from) throws IOException {
        RawConnection connection = new RawConnection(from, cluster.member(1).remoting(), HeaderForm.JSON);
        connections.add(connection);
        return connection;
    }

    private static IncomingResponse ask(RawConnection connection, int code, byte[] body)
            throws IOException, FrameException {
        return connection
                .add(OutgoingRequest.of(
                        code, new TreeMap<>(Map.of(ExtensionFields.REQUEST, "1")), EncodedBody.owning(body)))
                .send()
                .orElseThrow();
    }
}
