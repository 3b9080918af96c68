package io.github.raftns.e2e.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.traffic.ManyWatchers;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RegistrationRequests;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that ten thousand watchers of one node are notified of every change, and soon. The time counts from when the
 * broker sends its registration, so it includes the commit and the CPU time of the watchers themselves.
 */
@Tag(Group.SCALE)
@Timeout(180)
final class WatchersE2E {
    private static final Logger LOG = LoggerFactory.getLogger(WatchersE2E.class);

    private static final int WATCHERS = 10_000;
    private static final Changes FIRST =
            new Changes("the first 20 changes of a new process", 20, Duration.ofSeconds(4));
    private static final Changes FOLLOWING = new Changes("the next 30", 30, Duration.ofSeconds(2));
    private static final String TOPIC = "Watched";
    /** The node is measured as it is shipped, not as the lab has its many small ones. */
    private static final List<String> SHIPPED = List.of("-XX:TieredStopAtLevel=4", "-XX:-UseSerialGC", "-Xmx1g");

    /** Time for what follows a change: some answers, and the work of collectors. */
    private static final Duration PERIOD = Duration.ofMillis(500);

    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);

    /** @param medianMax about ten times what two cores need, so that only a change for the worse fails */
    private record Changes(String name, int count, Duration medianMax) {}

    @Test
    void tenThousandWatchersOfOneNodeHearOfEveryChange() throws Exception {
        try (Lab lab = Lab.open("watchers")) {
            measure(startNode(lab));
        }
    }

    static RaftnsNode startNode(Lab lab) {
        // alone, so that a machine too busy for elections does not end the watches meanwhile
        RaftnsNode.Ports ports = new RaftnsNode.Ports(1, lab.freePort(), lab.freePort(), lab.freePort());
        RaftnsNode node = RaftnsNode.start(lab, UUID.randomUUID(), ports, List.of(ports), Map.of(), SHIPPED);
        await("readiness").atMost(START_TIMEOUT).until(node::isReady);
        return node;
    }

    private static void measure(RaftnsNode node) throws IOException, InterruptedException {
        // one in a hundred watches everything, the others this topic and some that nobody changes
        try (ManyWatchers watchers = ManyWatchers.of(
                        node.address(),
                        WATCHERS,
                        TOPIC,
                        i -> i % 100 == 0 ? List.of() : List.of("A" + i % 50, "B" + i));
                Socket broker = new Socket(node.address().host(), node.address().port())) {
            broker.setSoTimeout((int) ASK_TIMEOUT.toMillis());
            int changes = 0;
            long due = System.nanoTime();
            for (Changes some : List.of(FIRST, FOLLOWING)) {
                List<Long> slowest = new ArrayList<>();
                for (int i = 0; i < some.count(); i++) {
                    changes++;
                    due = Math.max(due + PERIOD.toNanos(), System.nanoTime());
                    DueTime.await(due);
                    watchers.listen();
                    register(broker, changes);
                    watchers.awaitAll();
                    slowest.add(part(watchers.heardAfter(due), 0.99));
                }
                LOG.info(
                        "99 of 100 of {} watchers heard of a change within {} ms (median of {}), {} ms at most",
                        WATCHERS,
                        part(slowest, 0.5),
                        some.name(),
                        part(slowest, 1));
                assertThat(Duration.ofMillis(part(slowest, 0.5)))
                        .as("time until 99 of 100 watchers are notified, median of %s", some.name())
                        .isLessThan(some.medianMax());
            }
            assertThat(watchers.begunAnew()).as("watches that began anew").isZero();
        }
    }

    /** The broker's topic has so many queues from now on. Its connection stays: without one it would soon be taken for dead. */
    private static void register(Socket connection, int queues) throws IOException {
        register(connection, Brokers.broker("b").versioned(queues).with(List.of(Brokers.topic(TOPIC, queues))));
    }

    static void register(Socket connection, Brokers broker) throws IOException {
        Map<String, String> fields = Map.of(
                "clusterName", broker.cluster(),
                "brokerName", broker.name(),
                "brokerId", "0",
                "brokerAddr", broker.address());
        connection
                .getOutputStream()
                .write(RawClient.frame(
                        RequestCode.REGISTER_BROKER,
                        fields,
                        RegistrationRequests.body(broker, 0).getBytes(StandardCharsets.UTF_8)));
        RawResponse answer = RawClient.read(connection);
        assertThat(answer.code()).as("%s", answer).isZero();
    }

    /** So many of them are no higher. */
    private static long part(List<Long> millis, double part) {
        return millis.stream().sorted().toList().get((int) Math.ceil(part * millis.size()) - 1);
    }
}
