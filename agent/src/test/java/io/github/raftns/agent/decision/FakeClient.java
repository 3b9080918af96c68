package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Client;
import io.github.raftns.agent.client.Consumers;
import io.github.raftns.agent.client.NameServers;
import io.github.raftns.agent.client.Part;
import io.github.raftns.agent.client.Routes;
import io.github.raftns.agent.client.Sends;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** Runs all of the agent's decisions for one fake client, on the test's thread and by manual time. */
final class FakeClient implements Client {
    final AtomicLong nanos =
            new AtomicLong(Long.MAX_VALUE - Duration.ofSeconds(3).toNanos()); // it will overflow
    final FakeNameServers servers = new FakeNameServers();
    final FakeRoutes routes = new FakeRoutes();
    final FakeSends sends = new FakeSends(nanos::get);
    final FakeConsumers consumers = new FakeConsumers();
    final Set<Part> parts = EnumSet.allOf(Part.class);
    final List<String> lines = new ArrayList<>();
    boolean isRunning = true;
    Runnable duringStart = () -> {};

    private final AgentLog log = new AgentLog(lines::add, nanos::get);
    private final AgentState agent = new AgentState(nanos::get);
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final ManagedInstances managed = new ManagedInstances(agent, log, new ForkJoinPool() {
        @Override
        public void execute(Runnable task) {
            work.add(task);
        }
    });

    void addOptions(String options) {
        agent.addOptions(options, log);
    }

    Object status(String attribute) {
        return agent.describe().get(attribute);
    }

    /** Polls for this long, and runs the workers' tasks after each poll. A task that calls this takes that long. */
    void run(long millis) {
        for (long left = millis; left > 0; left -= ManagedInstances.POLL_INTERVAL.toMillis()) {
            nanos.addAndGet(ManagedInstances.POLL_INTERVAL.toNanos());
            managed.poll(List.of(this));
            while (!work.isEmpty()) {
                work.remove().run();
            }
        }
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public Set<Part> parts() {
        return parts;
    }

    @Override
    public NameServers nameServers(Map<String, String> extensions) {
        duringStart.run();
        return servers;
    }

    @Override
    public Routes routes(BiConsumer<String, Runnable> guard) {
        return routes;
    }

    @Override
    public Sends sends(LongSupplier nanoClock, Executor guard) {
        return sends;
    }

    @Override
    public Consumers consumers(Executor guard) {
        return consumers;
    }
}
