package io.github.raftns.client;

import static io.github.raftns.client.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.call.CallbackDispatcher;
import io.github.raftns.client.testing.Waits;
import io.github.raftns.testkit.CapturedLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(Waits.LIMIT_SECONDS)
class ApplicationExecutorsTest {
    private static final int MANY = 1_000;

    private final ApplicationExecutors own = new ApplicationExecutors(ApplicationExecutors.DEFAULT);
    private final Queue<Thread> blocked = new ConcurrentLinkedQueue<>();
    private final AtomicInteger interrupted = new AtomicInteger();

    @AfterEach
    void close() {
        own.close();
    }

    @Test
    void anyNumberOfCallbacksMayEachJoinAnotherFutureOfTheClient() {
        CompletableFuture<String> firstReply = new CompletableFuture<>();
        CompletableFuture<String> secondReply = new CompletableFuture<>();
        AtomicInteger joining = new AtomicInteger();
        List<CompletableFuture<String>> results = Stream.generate(() -> CallbackDispatcher.on(
                                own.callbacks(), firstReply)
                        .thenApply(first -> {
                            CompletableFuture<String> second = CallbackDispatcher.on(own.callbacks(), secondReply);
                            joining.incrementAndGet();
                            return first + second.join();
                        }))
                .limit(MANY)
                .toList();

        firstReply.complete("a");
        await().until(() -> joining.get() == MANY);
        secondReply.complete("b");

        assertThat(results).map(CompletableFuture::join).containsOnly("ab");
    }

    @Test
    void blockedListenersDelayNoOtherTaskAndKeepNoJvmAlive() {
        IntStream.range(0, MANY).forEach(i -> own.listeners().execute(this::block));
        await().until(() -> blocked.size() == MANY);

        assertThat(threadOf(own.listeners())).startsWith("raftns-client-listener");
        assertThat(threadOf(own.callbacks())).startsWith("raftns-client-callback");
        assertThat(blocked).allMatch(Thread::isDaemon);
    }

    @Test
    void aTaskThatThrowsIsLoggedAndStopsNoOther() {
        try (CapturedLog log = new CapturedLog(ApplicationExecutors.class)) {
            own.listeners().execute(() -> {
                throw new AssertionError("planted");
            });

            await().until(() -> !log.messages().isEmpty());
            assertThat(log.messages()).singleElement().asString().startsWith("event=listener-failed");
            assertThat(threadOf(own.listeners())).isNotEmpty();
        }
    }

    @Test
    void aTaskHasTheContextClassLoaderOfTheThreadThatStartedTheClient() {
        ClassLoader ofStarter = Thread.currentThread().getContextClassLoader();
        CompletableFuture<ClassLoader> ofTask = new CompletableFuture<>();

        own.listeners().execute(() -> {
            Thread.currentThread().setContextClassLoader(ClassLoader.getPlatformClassLoader());
            own.callbacks().execute(() -> ofTask.complete(Thread.currentThread().getContextClassLoader()));
        });

        assertThat(ofTask.join()).isSameAs(ofStarter);
    }

    @Test
    void closingInterruptsBlockedTasksAndEndsTheirThreadsButLaterCallbacksStillRun() {
        own.listeners().execute(this::block);
        own.callbacks().execute(this::block);
        await().until(() -> blocked.size() == 2);

        own.close();

        await().until(() -> blocked.stream().noneMatch(Thread::isAlive));
        assertThat(interrupted).hasValue(2);
        assertThat(threadOf(own.callbacks())).isNotEmpty();
    }

    @Test
    void noListenerIsCalledAfterClosing() {
        own.close();

        own.listeners().execute(this::block);
        own.close(); // waits for the task

        assertThat(blocked).isEmpty();
    }

    @Test
    void aTaskThatClosesTheClientNeitherAwaitsNorInterruptsItself() {
        ApplicationExecutors.TaskThreads threads = new ApplicationExecutors.TaskThreads("test");

        CompletableFuture<Boolean> wasInterrupted = CompletableFuture.supplyAsync(
                () -> {
                    threads.awaitOthers(Duration.ofHours(1));
                    threads.interruptOthers();
                    return Thread.interrupted();
                },
                threads);

        assertThat(wasInterrupted).succeedsWithin(Waits.LIMIT).isEqualTo(false);
    }

    static Stream<Executor> rejecting() {
        return Stream.of(
                task -> {
                    throw new RejectedExecutionException("full");
                },
                task -> {
                    throw new OutOfMemoryError("no more threads");
                });
    }

    @ParameterizedTest
    @MethodSource("rejecting")
    void tasksThatTheApplicationsExecutorRejectsRunOnTheClientsThreads(Executor rejecting) {
        ApplicationExecutors executors = new ApplicationExecutors(rejecting);

        assertThat(threadOf(executors.callbacks())).startsWith("raftns-client-callback");
        assertThat(threadOf(executors.statusListeners())).startsWith("raftns-client-listener");
        executors.close();
    }

    @Test
    void aTaskThatFailsOnADirectExecutorRunsOnce() {
        ApplicationExecutors executors = new ApplicationExecutors(Runnable::run);
        AtomicInteger runs = new AtomicInteger();

        executors.callbacks().execute(() -> {
            runs.incrementAndGet();
            throw new IllegalStateException("the application's fault");
        });
        executors.close(); // waits for the client's threads

        assertThat(runs).hasValue(1);
    }

    @Test
    void theApplicationsExecutorGetsCallbacksAndStatusListenersAlone() {
        List<Runnable> given = new ArrayList<>();
        ApplicationExecutors executors = new ApplicationExecutors(given::add);

        executors.callbacks().execute(() -> {});
        executors.statusListeners().execute(() -> {});

        assertThat(threadOf(executors.listeners())).startsWith("raftns-client-listener");
        assertThat(given).hasSize(2);
        executors.close();
    }

    @Test
    void theDefaultOfTheOptionsIsAnExecutorThatWorks() {
        assertThat(threadOf(ClientOptions.of("ns:9876").callbacks())).startsWith("raftns-client-callback");
    }

    private void block() {
        blocked.add(Thread.currentThread());
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException closed) {
            interrupted.incrementAndGet();
        }
    }

    private static String threadOf(Executor executor) {
        return CompletableFuture.supplyAsync(() -> Thread.currentThread().getName(), executor)
                .join();
    }
}
