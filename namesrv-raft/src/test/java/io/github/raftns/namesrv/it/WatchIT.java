package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.api.RouteListener;
import io.github.raftns.client.api.RouteUpdate;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.rpc.wire.RoutesChanged;
import io.github.raftns.rpc.wire.WatchRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks route watches while nodes are stopped, killed and cut off. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WatchIT {
    private static final Duration MAX_STALENESS = Duration.ofSeconds(4);
    private static final String WATCHED = "raftns_watched_topics";

    @AutoClose
    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        // The writer stops at the first node that takes a topic, so a node that is cut off must take none.
        cluster = Cluster.start(
                directory,
                Map.of("raft.maxStaleness", MAX_STALENESS.toMillis() + "ms", "raft.withoutQuorum", "keep-routes"));
    }

    /** A broker's topics grow in number, one after the other, while every node is lost once, in one way or another. */
    @Test
    void changesAreHeardInTheirOrderThroughTheLossOfEveryNode() throws Exception {
        AtomicBoolean enough = new AtomicBoolean();
        try (NameServerClient client = NameServerClient.connect(addresses())) {
            Diary one = new Diary();
            Diary all = new Diary();
            client.watch(List.of("Steps-0", "Steps-5"), one);
            client.watchAll(all);
            Future<Integer> writer = cluster.later(() -> write(enough));
            all.awaitTopic("Steps-3");

            int leader = cluster.leader();
            cluster.stop(leader);
            all.awaitMore();
            cluster.start(leader);
            cluster.awaitServing(leader);

            int watched = watchedNode();
            cluster.kill(watched);
            all.awaitMore();
            cluster.start(watched);
            cluster.awaitServing(watched);

            cluster.isolate(watchedNode());
            all.awaitMore();
            cluster.heal();
            all.awaitMore();
            enough.set(true);

            int last = writer.get();
            all.awaitTopic("Steps-" + last);
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(one.routes).containsOnlyKeys("Steps-0", "Steps-5"));
            assertThat(all.problems).isEmpty();
            assertThat(all.routes.keySet()).hasSize(last + 1);
        }
        cluster.healAndVerify();
    }

    private int write(AtomicBoolean enough) {
        Broker broker = cluster.broker("steps");
        List<String> topics = new ArrayList<>();
        while (!enough.get()) {
            topics.add("Steps-" + topics.size());
            broker.withTopics(topics.toArray(String[]::new));
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> registered(broker));
        }
        return topics.size() - 1;
    }

    /** With whichever node takes it. */
    private boolean registered(Broker broker) {
        for (int node : cluster.numbers()) {
            try {
                if (broker.register(node).isSuccess()) {
                    return true;
                }
            } catch (IOException gone) {
                // the next one
            }
        }
        return false;
    }

    /** Where the client's watch is. */
    private int watchedNode() {
        return Cluster.await(Cluster.WAIT_LIMIT)
                .until(
                        () -> cluster.numbers().stream()
                                .filter(node -> cluster.counter(node, WATCHED) > 0)
                                .toList(),
                        found -> found.size() == 1)
                .get(0);
    }

    /** A node that hears no leader spares the connections of brokers, and ends the watches on them. */
    @Test
    void aNodeThatIsCutOffEndsTheWatchesOfBrokersAsWell() throws Exception {
        int node = cluster.followers().get(0);
        EventLoops loops = EventLoops.start("watch-test", 1);
        try (SystemTime time = new SystemTime("watch-test-timer");
                RpcClient client = new RpcClient(loops, time, ClientLimits.defaults())) {
            RpcConnection connection = client.connect(cluster.member(node).remoting(), Cluster.WAIT_LIMIT)
                    .get();
            BlockingQueue<RoutesChanged> told = new LinkedBlockingQueue<>();
            connection.answerBy(RequestCode.ROUTES_CHANGED, request -> {
                try {
                    told.add(RoutesChanged.parseFrom(request.body().buffer()));
                } catch (IOException unreadable) {
                    return CompletableFuture.failedFuture(unreadable);
                }
                return CompletableFuture.completedFuture(Response.ok());
            });
            assertThat(ask(connection, RequestCode.REGISTER_BROKER, brokerFields(), EncodedBody.EMPTY)
                            .code())
                    .isZero();
            EncodedBody watch = EncodedBody.owning(
                    WatchRequest.newBuilder().setWatch(5).build().toByteArray());
            assertThat(ask(connection, RequestCode.WATCH, new TreeMap<>(), watch)
                            .code())
                    .isZero();
            assertThat(told.take().getReset()).isTrue();

            cluster.isolate(node);
            RoutesChanged last = told.take();
            while (!last.getEnded()) {
                last = told.take();
            }
            assertThat(last.getWatch()).isEqualTo(5);
            assertThat(connection.isOpen()).isTrue();
            assertThat(ask(connection, RequestCode.WATCH, new TreeMap<>(), watch)
                            .code())
                    .isEqualTo(ResponseCode.BEHIND);
        } finally {
            loops.close();
        }
        cluster.healAndVerify();
        assertThat(cluster.counter(node, "raftns_isolated")).isZero();
    }

    private static SortedMap<String, String> brokerFields() {
        return new TreeMap<>(Map.of(
                "clusterName", "LabCluster", "brokerName", "watcher", "brokerId", "0", "brokerAddr", "watcher:10911"));
    }

    private static IncomingResponse ask(
            RpcConnection connection, int code, SortedMap<String, String> fields, EncodedBody body) throws Exception {
        return connection
                .send(OutgoingRequest.of(code, fields, body), Cluster.WAIT_LIMIT)
                .get();
    }

    private String addresses() {
        return cluster.numbers().stream()
                .map(node -> cluster.member(node).remoting().toString())
                .collect(Collectors.joining(";"));
    }

    /** Knows the routes by what it was told, and what was wrong with that. */
    private static final class Diary implements RouteListener {
        private final ConcurrentSkipListMap<String, Route> routes = new ConcurrentSkipListMap<>();
        private final List<String> problems = new ArrayList<>(); // of the listener's thread, until the end
        private long index;
        private volatile int newest = -1;

        @Override
        public void changed(RouteUpdate update) {
            if (update.index().value() < index) {
                problems.add("index " + update.index() + " after " + index);
            }
            index = update.index().value();
            update.routes().forEach((topic, route) -> {
                if (route.isPresent()) {
                    routes.put(topic, route.get());
                } else {
                    routes.remove(topic);
                }
            });
            int steps = 0;
            while (routes.containsKey("Steps-" + steps)) {
                steps++;
            }
            if (steps < routes.size()) {
                problems.add("there is no Steps-" + steps + " among " + routes.keySet());
            }
            newest = steps - 1;
        }

        private void awaitTopic(String topic) {
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> routes.containsKey(topic));
        }

        private void awaitMore() {
            int now = newest;
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> newest > now + 3);
        }
    }
}
