package io.github.raftns.agent;

import io.github.raftns.agent.stock.Client;
import io.github.raftns.agent.stock.ClientLibrary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Polls the running instances of one copy of RocketMQ's client. Its threads are daemons and exist only while there are
 * instances, so they keep neither the JVM nor a class loader alive.
 */
final class InstanceTracker {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** How often the state of all instances is logged, counted and reported to the nodes, if it has changed. */
    private static final Duration REPORT_INTERVAL = Duration.ofMillis(500);

    /** How long an instance may take to start. One that never starts stays in RocketMQ's table for ever. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** How long a thread without work lives on. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(2);

    private final Agent agent;
    private final ClientLibrary library;
    private final ClassLoader loader;
    private final ExecutorService workers;
    private final Map<Client, ManagedInstance> managed = new HashMap<>();
    private final Map<Set<String>, ClusterReporter> clusters = new HashMap<>();
    private final Deadline nextReport;

    private boolean hasThread; // guarded by this
    private long wokenAtNanos; // guarded by this

    InstanceTracker(Agent agent, ClientLibrary library, ClassLoader loader) {
        this.agent = agent;
        this.library = library;
        this.loader = loader;
        this.nextReport = new Deadline(agent.nanoClock);
        // No limit is needed, as an instance has few tasks. With one, calls to a hung server would hold up all others.
        this.workers = new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                KEEP_ALIVE.toMillis(),
                TimeUnit.MILLISECONDS,
                new SynchronousQueue<>(),
                work -> Agent.newThread("raftns-agent-worker", loader, work));
    }

    /** Starts the thread unless it runs. The application's threads call this, so it never throws. */
    synchronized void wake() {
        wokenAtNanos = agent.nanoClock.getAsLong();
        if (!hasThread && agent.options().isEnabled()) {
            agent.log.guard("start its thread", () -> {
                Agent.newThread("raftns-agent", loader, this::run).start();
                hasThread = true;
            });
        }
    }

    private void run() {
        AtomicReference<AgentLog> found = new AtomicReference<>(agent.log);
        agent.log.guard("find the application's SLF4J", () -> found.set(agent.log.throughSlf4j(loader)));
        AgentLog log = found.get();
        agent.threadStarted();
        AtomicBoolean needed = new AtomicBoolean(true);
        while (needed.get()) {
            log.guard("list the client instances", () -> needed.set(poll(log)));
            awaitNextPoll();
        }
        agent.threadEnded();
    }

    static void awaitNextPoll() {
        Thread.interrupted(); // an interrupt ends no polling, and an interrupted thread cannot park
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }

    /** Returns whether the thread must go on. */
    private boolean poll(AgentLog log) {
        for (Client instance : new ArrayList<>(managed.keySet())) {
            if (!isServed(instance)) {
                managed.remove(instance).close();
            }
        }
        for (Client instance : library.instances()) {
            if (isServed(instance)) {
                log.guard(
                        "serve a client instance",
                        () -> managed.computeIfAbsent(
                                        instance, started -> new ManagedInstance(agent, log, started, workers))
                                .observe(POLL_INTERVAL));
            }
        }
        agent.brokers.poll(POLL_INTERVAL, log);
        managed.values().forEach(instance -> log.guard("serve a client instance", instance::act));
        if (nextReport.hasPassed() || managed.isEmpty()) {
            nextReport.reset(REPORT_INTERVAL);
            report(log);
        }
        return !managed.isEmpty() || keepsThread();
    }

    private boolean isServed(Client instance) {
        return instance.isRunning() && agent.options().isEnabled();
    }

    private void report(AgentLog log) {
        Map<Set<String>, List<ManagedInstance>> byServers =
                managed.values().stream().collect(Collectors.groupingBy(ManagedInstance::nameServers));
        for (Set<String> servers : new ArrayList<>(clusters.keySet())) {
            if (!byServers.containsKey(servers)) {
                clusters.remove(servers).close();
            }
        }
        byServers.forEach((servers, instances) -> clusters.computeIfAbsent(servers, first -> newReporter(servers, log))
                .poll(instances));

        Map<Metric, Long> gauges = new EnumMap<>(Metric.class);
        gauges.put(Metric.INSTANCES, (long) managed.size());
        gauges.put(Metric.INSTANCES_WITH_PUSHES, count(ManagedInstance::isPushed));
        gauges.put(Metric.INSTANCES_WITHOUT_NAMESERVER, count(ManagedInstance::hasNoNameServer));
        agent.status.setGauges(this, gauges);
    }

    private ClusterReporter newReporter(Set<String> servers, AgentLog log) {
        Executor reporter = work -> workers.execute(() -> log.guard("report to a node", work));
        BrokerReport report = new BrokerReport(new BackgroundTask(reporter, agent.nanoClock), reporter);
        return new ClusterReporter(servers, log, report, agent.nanoClock);
    }

    private long count(Predicate<ManagedInstance> condition) {
        return managed.values().stream().filter(condition).count();
    }

    private synchronized boolean keepsThread() {
        Duration limit = library.instances().isEmpty() ? KEEP_ALIVE : START_TIMEOUT;
        hasThread = agent.nanoClock.getAsLong() - wokenAtNanos < limit.toNanos();
        return hasThread;
    }
}
