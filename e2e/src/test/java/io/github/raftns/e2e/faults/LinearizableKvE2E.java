package io.github.raftns.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.e2e.Figures;
import io.github.raftns.e2e.linearizability.History;
import io.github.raftns.e2e.linearizability.Violation;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the key-value operations of eight clients are linearizable while nodes are killed and paused at random.
 * Each round has 200,000 operations.
 */
@Tag(Group.FAULTS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(900)
final class LinearizableKvE2E {
    /** A million operations. */
    private static final int ROUNDS_MAX = 5;

    private static final int CLIENTS = 8;
    private static final int LANES = 32;
    private static final int ITEMS = 128;
    private static final int OPERATIONS = TestJvm.isFullForm() ? 200_000 : 60_000;
    private static final int OPERATIONS_OF_THE_CONTROL = 5_000;
    private static final Duration CONTROL_TIMEOUT = Duration.ofMinutes(2);
    /** The traffic leaves a restarted node little of a small machine, and other tests may run beside this one. */
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(4);

    private final Figures figures = new Figures("linearizability");
    private final List<NameServerClient> clients = new ArrayList<>();
    private Lab lab;
    private RaftnsCluster cluster;

    @BeforeAll
    void start() throws Exception {
        lab = Lab.open("linearizable-kv", Duration.ofHours(3));
        cluster = RaftnsCluster.start(lab, 3, new ReadyzLeaderLookup());
        cluster.awaitReady(READY_TIMEOUT);
        cluster.awaitLeader(READY_TIMEOUT);
        for (int number = 0; number < CLIENTS; number++) {
            clients.add(NameServerClient.start(
                    ClientOptions.of(cluster.nameServers()).withCallbacks(Runnable::run)));
        }
    }

    @AfterAll
    void end() throws IOException {
        clients.forEach(NameServerClient::close);
        if (lab != null) {
            lab.close();
        }
    }

    /** The control: what every node answers from its own state goes back in time, and the checker sees it. */
    @Test
    void readsOfOneNodesOwnStateAreFoundOut() {
        History history = new History(System::nanoTime);
        try (KvTraffic traffic = traffic(Freshness.local(), "control", history, 0)) {
            await("traffic").atMost(CONTROL_TIMEOUT).until(() -> traffic.done() >= OPERATIONS_OF_THE_CONTROL);
        }
        assertThat(history.violations()).isNotEmpty();
    }

    /** One in a build. */
    static IntStream rounds() {
        return IntStream.rangeClosed(1, Math.min(TestJvm.rounds(), ROUNDS_MAX));
    }

    @ParameterizedTest(name = "round {0}")
    @MethodSource("rounds")
    void writesAndReadsAreLinearizableWhileNodesAreKilledAndStopped(int round) throws Exception {
        History history = new History(System::nanoTime);
        SplittableRandom random = new SplittableRandom(round);
        int faults = 0;
        long begun = System.nanoTime();
        String said;
        try (KvTraffic traffic = traffic(Freshness.linearizable(), "round-" + round, history, round)) {
            while (history.size() < OPERATIONS) {
                hurt(random);
                faults++;
            }
            said = traffic.toString();
        }
        long ended = System.nanoTime();
        List<Violation> violations = history.violations();
        figures.round(
                "linearizability",
                round,
                history.size() + " operations in " + millis(ended - begun) + " ms, " + faults + " accidents; " + said
                        + "; checked in " + millis(System.nanoTime() - ended) + " ms: " + violations.size()
                        + " violations");
        assertThat(violations).isEmpty();
    }

    private KvTraffic traffic(Freshness freshness, String namespace, History history, long seed) {
        List<KvRegisters> registers = IntStream.range(0, CLIENTS)
                .mapToObj(number -> new KvRegisters(number, clients.get(number), freshness, namespace, history))
                .toList();
        return KvTraffic.begin(registers, LANES, ITEMS, seed);
    }

    /** Seldom before the one before is well again: then nothing can be written for a while. */
    private void hurt(SplittableRandom random) throws InterruptedException {
        RestartableProcess node = cluster.nodes().get(random.nextInt(3)).process();
        if (random.nextBoolean()) {
            node.kill();
            DueTime.after(Duration.ofMillis(random.nextInt(1_000)));
            node.restart();
        } else {
            node.pause();
            DueTime.after(Duration.ofMillis(random.nextInt(3_000)));
            node.resume();
        }
        if (random.nextInt(5) > 0) {
            cluster.awaitReady(READY_TIMEOUT);
            DueTime.after(Duration.ofMillis(random.nextInt(3_000)));
        }
    }

    private static long millis(long nanos) {
        return nanos / 1_000_000;
    }
}
