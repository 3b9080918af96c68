package io.github.raftns.bench.cluster;

import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.traffic.FirstAnswer;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.DaemonThreads;
import io.github.raftns.store.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Measures the {@link NameServers} of one side, and owns their lab. If nodes make flight recordings, it saves them before
 * it kills a node. Main thread.
 */
public final class Server implements AutoCloseable {
    static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    /**
     * Holds what a raftns cluster has counted since its start.
     *
     * @param term the newest that a node knows; each election begins a new one
     * @param fences brokers that were fenced or removed
     * @param logBytes of all applied log entries
     */
    public record Counters(long term, long fences, long logBytes) {}

    private final NameServers servers;
    private final boolean recording;

    Server(NameServers servers, boolean recording) {
        this.servers = servers.leaderFirst();
        this.recording = recording;
    }

    /** The node that led at the start comes first. Other processes that are started in their lab end with them. */
    public NameServers servers() {
        return servers;
    }

    public List<HostPort> addresses() {
        return servers.addresses();
    }

    /** Returns the outer port of the first node, if the nodes were started with one. */
    public HostPort outerAddress() {
        return servers.nodes().get(0).outerAddress();
    }

    /** Returns the counters, which stock does not have. */
    public Optional<Counters> counters() throws InterruptedException {
        if (servers.cluster().isEmpty()) {
            return Optional.empty();
        }
        long term = servers.cluster().get().awaitTerm(READY_TIMEOUT);
        long fences = 0;
        for (RaftnsNode node : servers.nodes()) {
            fences += node.meters().removals(); // each node counts those that it decided as the leader
        }
        return Optional.of(
                new Counters(term, fences, servers.nodes().get(0).meters().appliedBytes()));
    }

    /** Tells whether a process still has its routes after a restart. */
    public boolean keepsRoutes() {
        return servers.cluster().isPresent();
    }

    /**
     * Kills the last process, starts it again, and returns the time until it answers a lookup. A node must give its former
     * route. Of stock any answer counts, because it has forgotten its brokers.
     */
    public Duration restart(String topic) throws InterruptedException {
        return restartFrom(addresses().size() - 1, topic);
    }

    /** Does the same with all processes at once, and returns the time of the slowest. */
    public Duration restartAll(String topic) throws InterruptedException {
        return restartFrom(0, topic);
    }

    private Duration restartFrom(int first, String topic) throws InterruptedException {
        int count = addresses().size();
        Optional<String> kept = servers.cluster().map(any -> route(addresses().get(first), topic));
        Predicate<RawResponse> wanted = answer -> kept.stream().allMatch(answer.body()::equals);
        for (int position = first; position < count; position++) {
            saveRecording(position);
            servers.processes().get(position).kill();
        }
        long begun = System.nanoTime();
        servers.processes().subList(first, count).forEach(RestartableProcess::restart);
        // Each is asked on a thread of its own, because a first answer takes long and must not delay the others.
        CompletableFuture.allOf(addresses().subList(first, count).stream()
                        .map(address -> CompletableFuture.runAsync(
                                () -> FirstAnswer.of(address, topic, wanted, READY_TIMEOUT),
                                task -> DaemonThreads.named("first-answer")
                                        .newThread(task)
                                        .start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    private void saveRecording(int position) throws InterruptedException {
        if (recording && servers.processes().get(position).isRunning()) {
            RaftnsNode node = servers.nodes().get(position);
            Path file = node.home()
                    .resolveSibling((position == 0 ? "leader-" : "follower-") + node.id() + "-" + node.pid() + ".jfr");
            Command.jcmd(node.pid(), "JFR.dump", "filename=" + file);
        }
    }

    /** Returns the user and system time of all processes so far, which the kernel counts in steps of 10 ms. Any thread. */
    public Duration cpu() {
        return servers.processes().stream()
                .map(RestartableProcess::current)
                .map(child -> ProcessHandle.of(child.pid())
                        .flatMap(process -> process.info().totalCpuDuration())
                        .orElseThrow(() -> new IllegalStateException("a server has ended: " + child)))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Reads the CPU time of the threads of all processes. Any thread. */
    public ThreadTimes threadTimes() {
        return new ThreadTimes(servers.processes().stream()
                .map(process -> process.current().pid())
                .toList());
    }

    /**
     * Returns the body of the reply that a process gives to a lookup.
     *
     * @throws IllegalStateException if it gives no route
     */
    public static String route(HostPort address, String topic) {
        return RawClient.require(address, RequestCode.LOOKUP_ROUTE, Map.of("topic", topic))
                .body();
    }

    /** Waits until a process answers that the topic does not exist. */
    public static void awaitNoRoute(HostPort address, String topic) {
        Awaitility.await(address + " drops the route of " + topic)
                .atMost(READY_TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> RawClient.route(address, topic, READY_TIMEOUT).code() == ResponseCode.TOPIC_NOT_EXIST);
    }

    /** Returns the bytes that the first process has on its heap after a full collection. */
    public long liveHeapBytes() throws InterruptedException {
        return LiveHeap.of(servers.processes().get(0).current().pid());
    }

    /** Returns the resident memory of all processes together. */
    public long residentBytes() {
        return servers.processes().stream()
                .mapToLong(process -> residentBytes(process.current().pid()))
                .sum();
    }

    private static long residentBytes(long pid) {
        try (Stream<String> status = Files.lines(Path.of("/proc/" + pid + "/status"))) {
            String kibibytes =
                    status.filter(line -> line.startsWith("VmRSS:")).findFirst().orElseThrow();
            return Long.parseLong(kibibytes.replaceAll("\\D", "")) << 10;
        } catch (IOException unreadable) {
            throw new UncheckedIOException("the memory of process " + pid + " cannot be read", unreadable);
        }
    }

    /** Kills the processes and deletes their files, except for their output. */
    @Override
    public void close() {
        try {
            for (int position = 0; position < addresses().size(); position++) {
                saveRecording(position);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            close(servers.lab());
            servers.homes().stream().filter(Files::exists).forEach(Disk::deleteTree);
        }
    }

    static void close(Lab lab) {
        try {
            lab.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Measures the live heap of another JVM on this machine, by its class histogram. */
    private static final class LiveHeap {
        private static final Pattern TOTAL = Pattern.compile("^Total +\\d+ +(\\d+)$", Pattern.MULTILINE);

        private LiveHeap() {}

        /** Returns the bytes of all objects after a full collection. */
        static long of(long pid) throws InterruptedException {
            String histogram = Command.jcmd(pid, "GC.class_histogram");
            Matcher total = TOTAL.matcher(histogram);
            if (!total.find()) {
                throw new IllegalStateException("jcmd printed no heap size for process " + pid + ": " + histogram);
            }
            return Long.parseLong(total.group(1));
        }
    }
}
