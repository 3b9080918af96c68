package io.github.raftns.bench.cluster;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.store.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs one side of a comparison: several stock servers, or the nodes of a raftns cluster. Main thread. */
public abstract sealed class Server implements AutoCloseable permits RaftnsServer, StockServer {
    static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    /**
     * Holds what a raftns cluster has counted since its start.
     *
     * @param term the newest that a node knows; each election begins a new one
     * @param fences brokers that were fenced or removed
     * @param logBytes of all applied log entries
     */
    public record Counters(long term, long fences, long logBytes) {}

    private final Lab lab;

    Server(Lab lab) {
        this.lab = lab;
    }

    /** Returns the address of each process. That of the leader comes first. */
    public abstract List<HostPort> addresses();

    /** Returns the processes in the order of their addresses. */
    abstract List<RestartableProcess> processes();

    /** Returns the directories in which the processes keep their files. */
    abstract List<Path> homes();

    /** Returns the counters, which stock does not have. */
    public abstract Optional<Counters> counters() throws InterruptedException;

    /** Tells whether a process still has its routes after a restart. */
    public abstract boolean keepsRoutes();

    /** Kills the last process, starts it again, and returns the time until it answers a lookup as well as it can. */
    public abstract Duration restart(String topic) throws InterruptedException;

    /** Takes the write permission of a broker name on all processes. */
    public final void drain(String brokerName) {
        drain(brokerName, addresses());
    }

    /** Does the same as far as it can be done through these processes. */
    public abstract void drain(String brokerName, List<HostPort> reachable);

    /** Tells whether another process than the first leads now. Stock has no leader. */
    public abstract boolean hasNewLeader();

    /** Returns the controller ports in the order of the addresses, if the processes were started with any. */
    public abstract List<HostPort> controllers();

    /** Returns the position of the process that elects the masters of brokers now. */
    public abstract int leadingController();

    public final RestartableProcess process(int position) {
        return processes().get(position);
    }

    /** Waits until the brokers have started and every process knows them. */
    public final void awaitRegistered(Collection<StockBroker> brokers) throws InterruptedException {
        for (StockBroker broker : brokers) {
            broker.awaitReady();
            addresses().forEach(broker::awaitKnownTo);
        }
    }

    /** Stops the first process with SIGSTOP, so that it keeps its connections and answers nothing. */
    public final void pauseFirst() {
        processes().get(0).pause();
    }

    /** Returns the lab of the servers. Other processes that are started in it end with them. */
    public final Lab lab() {
        return lab;
    }

    /** Returns the user and system time of all processes so far, which the kernel counts in steps of 10 ms. Any thread. */
    public final Duration cpu() {
        return processes().stream()
                .map(RestartableProcess::current)
                .map(child -> ProcessHandle.of(child.pid())
                        .flatMap(process -> process.info().totalCpuDuration())
                        .orElseThrow(() -> new IllegalStateException("a server has ended: " + child)))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Reads the CPU time of the threads of all processes. Any thread. */
    public final ThreadTimes threadTimes() {
        return new ThreadTimes(
                processes().stream().map(process -> process.current().pid()).toList());
    }

    /**
     * Returns the body of the reply that a process gives to a lookup.
     *
     * @throws IllegalStateException if it gives no route
     */
    public static String route(HostPort address, String topic) {
        try {
            RawResponse answer = RawClient.route(address, topic, READY_TIMEOUT);
            if (answer.code() != ResponseCode.SUCCESS) {
                throw new IllegalStateException(address + " has no route for " + topic + ": " + answer.header());
            }
            return answer.body();
        } catch (IOException failure) {
            throw new IllegalStateException(address + " did not answer a lookup of " + topic, failure);
        }
    }

    /**
     * Sends one request to a NameServer or a broker.
     *
     * @throws IllegalStateException if it does not succeed
     */
    public static void request(HostPort address, int code, Map<String, String> fields, byte[] body) {
        try {
            RawResponse answer = RawClient.ask(address, code, fields, body, READY_TIMEOUT);
            if (answer.code() != ResponseCode.SUCCESS) {
                throw new IllegalStateException(address + " refused request " + code + ": " + answer.header());
            }
        } catch (IOException failure) {
            throw new IllegalStateException(address + " did not answer request " + code, failure);
        }
    }

    /** Returns the bytes that the first process has on its heap after a full collection. */
    public final long liveHeapBytes() throws InterruptedException {
        return LiveHeap.of(processes().get(0).current().pid());
    }

    /** Returns the resident memory of all processes together. */
    public final long residentBytes() {
        return processes().stream()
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
        close(lab);
        homes().stream().filter(Files::exists).forEach(Disk::deleteTree);
    }

    static void close(Lab lab) {
        try {
            lab.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
