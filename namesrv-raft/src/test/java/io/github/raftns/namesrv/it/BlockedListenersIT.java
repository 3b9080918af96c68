package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.ClusterListener;
import io.github.raftns.client.api.Member;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.client.registration.BrokerProfile;
import io.github.raftns.client.registration.BrokerRegistration;
import io.github.raftns.client.registration.RegistrationStatus.Phase;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks against a real node that application code which blocks delays nothing else in the native client. */
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("FutureReturnValueIgnored") // of callbacks that never end
class BlockedListenersIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int MANY_LISTENERS = 1000;

    private final Queue<Thread> blocked = new ConcurrentLinkedQueue<>();
    private volatile CountDownLatch endOfTest = new CountDownLatch(1);

    @AutoClose
    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.start(directory, 1, Map.of());
    }

    @AfterEach
    void release() {
        endOfTest.countDown();
        endOfTest = new CountDownLatch(1);
        blocked.clear();
    }

    @Test
    void nothingNeedsTheCommonPool() {
        int threads = ForkJoinPool.getCommonPoolParallelism();
        for (int i = 1; i <= threads; i++) {
            ForkJoinPool.commonPool().execute(this::block);
            awaitBlocked(i);
        }
        CompletableFuture<Void> leaderKnown = new CompletableFuture<>();

        try (NameServerClient client =
                NameServerClient.start(options().withListener(onLeader(() -> leaderKnown.complete(null))))) {
            assertThat(leaderKnown).succeedsWithin(LIMIT);
            assertEverythingWorks(client, "common");
        }
    }

    @Test
    void blockedCodeOfEveryKindDelaysNothingElseAndEndsWithTheClient() {
        CompletableFuture<Void> leaderKnown = new CompletableFuture<>();
        ClientOptions options =
                options().withListener(onLeader(this::block)).withListener(onLeader(() -> leaderKnown.complete(null)));

        try (NameServerClient client = NameServerClient.start(options)) {
            client.watch(List.of("Blocked"), update -> block());
            BrokerRegistration registration = client.register(broker("blocked"), List.of(), status -> block());
            registration.onEnd(this::block);
            awaitBlocked(3);
            registration.close();
            Thread test = Thread.currentThread();
            CompletableFuture<Boolean> blocksAnotherThread;
            do { // a callback that is added after its future has completed runs on the caller's thread
                blocksAnotherThread = client.async()
                        .lookup("Blocked")
                        .thenApply(answer -> !Thread.currentThread().equals(test) && block());
            } while (blocksAnotherThread.isDone());
            awaitBlocked(5);

            assertThat(leaderKnown).succeedsWithin(LIMIT);
            assertEverythingWorks(client, "beside");
            assertThat(blocked).allMatch(Thread::isDaemon);
        }

        Cluster.await(LIMIT).until(() -> blocked.stream().noneMatch(Thread::isAlive));
    }

    @Test
    void callsCompleteWhileAThousandListenersAreBlocked() {
        try (NameServerClient client = NameServerClient.start(options())) {
            for (int i = 0; i < MANY_LISTENERS; i++) {
                client.watch(List.of("Blocked"), update -> block());
            }
            awaitBlocked(MANY_LISTENERS);

            assertThat(client.async().putKv("listeners", "key", "value")).succeedsWithin(LIMIT);
            assertThat(client.register(broker("full"), List.of(), status -> {}).update(topics("Full")))
                    .succeedsWithin(LIMIT);
            assertThat(blocked).hasSize(MANY_LISTENERS);
        }

        Cluster.await(LIMIT).until(() -> blocked.stream().noneMatch(Thread::isAlive));
    }

    @Test
    void anAddressSourceThatBlocksLetsCallsEndAtTheirDeadline() {
        AddressSource source = () -> {
            block();
            return CompletableFuture.completedFuture(List.of(HostPort.parse(cluster.addresses())));
        };

        try (NameServerClient client = NameServerClient.start(ClientOptions.of(source))) {
            assertThat(client.within(Duration.ofMillis(50)).async().topics())
                    .failsWithin(LIMIT)
                    .withThrowableOfType(ExecutionException.class)
                    .withCauseInstanceOf(NameServerException.class);
            endOfTest.countDown();
            assertThat(client.within(LIMIT).async().topics()).succeedsWithin(LIMIT);
        }
    }

    @Test
    void aListenerMayCallTheClientAndCloseIt() {
        NameServerClient client = NameServerClient.start(options());
        CompletableFuture<Void> closed = new CompletableFuture<>();

        client.watch(List.of("Closing"), update -> {
            client.async().topics().join();
            client.close();
            closed.complete(null);
        });

        assertThat(closed).succeedsWithin(LIMIT);
        assertThat(client.async().topics())
                .failsWithin(LIMIT)
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("closed");
    }

    /** Uses a route listener, a status listener, every kind of future and a blocking call. */
    private static void assertEverythingWorks(NameServerClient client, String name) {
        CompletableFuture<Void> routed = new CompletableFuture<>();
        client.watch(List.of(name), update -> update.routes().get(name).ifPresent(route -> routed.complete(null)));
        Queue<Phase> phases = new ConcurrentLinkedQueue<>();
        BrokerRegistration registration =
                client.register(broker(name), List.of(), status -> phases.add(status.phase()));

        assertThat(registration.update(topics(name))).succeedsWithin(LIMIT);
        assertThat(routed).succeedsWithin(LIMIT);
        assertThat(client.async().lookup(name)).succeedsWithin(LIMIT);
        assertThat(client.lookup(name).value()).isPresent();
        assertThat(registration.leave(LIMIT)).succeedsWithin(LIMIT);
        Cluster.await(LIMIT).until(() -> phases.contains(Phase.LEFT));
    }

    /** Blocks until the test ends or the thread is interrupted, and returns true. */
    private boolean block() {
        CountDownLatch end = endOfTest;
        blocked.add(Thread.currentThread());
        try {
            end.await();
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    private void awaitBlocked(int threads) {
        Cluster.await(LIMIT).until(() -> blocked.size() == threads);
    }

    private ClientOptions options() {
        return ClientOptions.of(cluster.addresses()).withTimeout(LIMIT);
    }

    private static ClusterListener onLeader(Runnable task) {
        return new ClusterListener() {
            @Override
            public void leaderChanged(Member leader, Term term) {
                task.run();
            }
        };
    }

    private static BrokerProfile broker(String name) {
        return BrokerProfile.of(new BrokerIdentity(
                new ClusterName("C"),
                new BrokerName(name),
                BrokerId.MASTER,
                new BrokerAddress("127.255.255.255:10911")));
    }

    private static List<ReportedTopic> topics(String name) {
        return List.of(ReportedTopic.of(new TopicConfig(new TopicName(name), 4, 4, new Permission(6), 0)));
    }
}
