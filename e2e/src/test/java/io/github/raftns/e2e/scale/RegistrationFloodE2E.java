package io.github.raftns.e2e.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ScrapedMetrics;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.testkit.Group;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Floods a node that has a small heap with compressed registrations that inflate to many times their size, as anyone
 * who reaches the port could. The node must not run out of memory, and other clients must not notice. Without the
 * storage quota and the limit on registrations in flight it ends with an out-of-memory error.
 */
@Tag(Group.SCALE)
@Timeout(420)
final class RegistrationFloodE2E {
    private static final String HEAP = "256m";
    private static final int ATTACKERS = 4;
    private static final int ROUNDS = 12;
    private static final int REGISTER = 103;
    private static final int GOODBYE = 104;
    private static final int ALL_TOPICS = 206;
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(60);

    /** The senders close their connections. If the node removed their brokers after 2 s, the table might never fill. */
    private static final Map<String, String> SETTINGS = Map.of("raft.disconnectGrace", "60s");

    private final ConcurrentLinkedQueue<RawResponse> hostileAnswers = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<RawResponse> honestAnswers = new ConcurrentLinkedQueue<>();
    private RaftnsNode node;

    @Test
    void aNodeWithASmallHeapOutlivesTablesThatUnpackToMoreThanItHas() throws Exception {
        try (Lab lab = Lab.open("registration-flood")) {
            RaftnsNode.Ports ports = new RaftnsNode.Ports(1, lab.freePort(), lab.freePort(), lab.freePort());
            node = RaftnsNode.start(lab, UUID.randomUUID(), ports, List.of(ports), SETTINGS, List.of("-Xmx" + HEAP));
            await("readiness").atMost(READY_TIMEOUT).until(node::isReady);
            assertThat(register("honest", table("honest-", 8, 10)).code()).isZero();
            byte[] huge = table("h", 500, 60_000);
            assertThat(register("hostile", huge).header()).contains("refused", "too large");

            try (Socket honest =
                    new Socket(node.address().host(), node.address().port())) {
                honest.setSoTimeout((int) ASK_TIMEOUT.toMillis());
                // found to add nothing, and remembered: from now on its repeats on this connection need no permit
                assertThat(repeat(honest).code()).isZero();
                flood(huge, honest);
            }

            assertThat(node.process().current().isAlive())
                    .as("%s", node.process().current())
                    .isTrue();
            assertThat(node.process().current().output().lines())
                    .noneMatch(line -> line.contains("OutOfMemoryError"))
                    .anyMatch(line -> line.contains("event=table-full"))
                    .anyMatch(
                            line -> line.contains("event=topic-skipped") && line.contains("at most 512 are accepted"));
            assertThat(honestAnswers).hasSizeGreaterThan(10).allMatch(answer -> answer.code() == 0);
            assertThat(hostileAnswers)
                    .filteredOn(answer -> !isClear(answer))
                    .as("answers that do not say clearly what became of a table")
                    .isEmpty();
            assertThat(hostileAnswers)
                    .hasSize(ATTACKERS * ROUNDS * 3)
                    .anyMatch(answer -> answer.header().contains("refused, the table is full"));
            ScrapedMetrics meters = node.meters();
            assertThat(meters.of("raftns_table_bytes"))
                    .isBetween(meters.of("raftns_table_limit_bytes") / 2, meters.of("raftns_table_limit_bytes"));
            assertThat(meters.of("raftns_table_refusals_total")).isPositive();
            assertThat(ask(ALL_TOPICS, Map.of(), new byte[0]).code()).isZero();

            // a full route table takes what does not make it heavier, and what leaves it makes room
            assertThat(register("honest", table("honest-", 8, 10, 2)).code()).isZero();
            for (int attacker = 0; attacker < ATTACKERS; attacker++) {
                for (int round = 0; round < ROUNDS; round++) {
                    assertThat(ask(GOODBYE, fields(name(attacker, round)), new byte[0])
                                    .code())
                            .isZero();
                }
            }
            assertThat(register("honest", table("honest-", 8, 20, 3)).code()).isZero();
            assertThat(RawClient.route(node.address(), "honest-aaaaaaaa19", ASK_TIMEOUT)
                            .code())
                    .isZero();
        }
    }

    /** Several at once, while an honest broker repeats its registration and a client asks for its topic. */
    private void flood(byte[] huge, Socket honestBroker) throws Exception {
        byte[] tooLong = table("l", 1_000, 60_000);
        AtomicBoolean over = new AtomicBoolean();
        ExecutorService threads = Executors.newFixedThreadPool(ATTACKERS + 1);
        try {
            Future<?> honest = threads.submit(() -> {
                while (!over.get()) {
                    honestAnswers.add(repeat(honestBroker));
                    // as after a broken connection: that must be looked into, and finds room all the same
                    honestAnswers.add(register("honest", table("honest-", 8, 10)));
                    honestAnswers.add(RawClient.route(node.address(), "honest-aaaaaaaa1", ASK_TIMEOUT));
                }
                return null;
            });
            List<Future<?>> attacks = new ArrayList<>();
            for (int i = 0; i < ATTACKERS; i++) {
                int attacker = i;
                attacks.add(threads.submit(() -> {
                    for (int round = 0; round < ROUNDS; round++) {
                        String name = name(attacker, round);
                        hostileAnswers.add(register(name, huge));
                        hostileAnswers.add(register(name, tooLong));
                        hostileAnswers.add(register(name, table(name, 450, 5_000)));
                    }
                    return null;
                }));
            }
            for (Future<?> attack : attacks) {
                attack.get(240, TimeUnit.SECONDS);
            }
            over.set(true);
            honest.get(ASK_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            over.set(true);
            threads.shutdownNow();
        }
    }

    private static RawResponse repeat(Socket broker) throws IOException {
        broker.getOutputStream().write(RawClient.frame(REGISTER, fields("honest"), table("honest-", 8, 10)));
        return RawClient.read(broker);
    }

    private static boolean isClear(RawResponse answer) {
        return switch (answer.code()) {
            case 0 -> true;
            case 1 -> answer.header().contains("refused");
            // a loaded machine may need longer for a table than a sender is kept waiting
            case 2 -> answer.header().contains("busy") || answer.header().contains("outcome unknown");
            default -> false;
        };
    }

    private static String name(int attacker, int round) {
        return "hostile-" + attacker + "-" + round;
    }

    private RawResponse register(String broker, byte[] table) throws IOException {
        return ask(REGISTER, fields(broker), table);
    }

    private RawResponse ask(int code, Map<String, String> fields, byte[] body) throws IOException {
        return RawClient.ask(node.address(), code, fields, body, ASK_TIMEOUT);
    }

    private static Map<String, String> fields(String broker) {
        return Map.of(
                "brokerName",
                broker,
                "brokerAddr",
                broker + ".example:10911",
                "clusterName",
                "c",
                "brokerId",
                "0",
                "haServerAddr",
                broker + ".example:10912",
                "compressed",
                "true");
    }

    private static byte[] table(String prefix, int filler, int topics) {
        return table(prefix, filler, topics, 1);
    }

    /** A compressed table, as 4.9 sends it. */
    private static byte[] table(String prefix, int filler, int topics, int counter) {
        String start = prefix + "a".repeat(filler);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Deflater fast = new Deflater(Deflater.BEST_SPEED);
        try (DataOutputStream out = new DataOutputStream(new DeflaterOutputStream(bytes, fast, 1 << 16))) {
            record(out, "{\"counter\":" + counter + ",\"timestamp\":1}");
            out.writeInt(topics);
            for (int i = 0; i < topics; i++) {
                record(out, start + i + " 4 4 6 SINGLE_TAG");
            }
            record(out, "[]");
        } catch (IOException inMemory) {
            throw new UncheckedIOException(inMemory);
        } finally {
            fast.end();
        }
        return bytes.toByteArray();
    }

    private static void record(DataOutputStream out, String text) throws IOException {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(utf8.length);
        out.write(utf8);
    }
}
