package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;

/** Keeps a {@link ManagedInstance} for each running instance of one copy of RocketMQ's client. */
public final class ManagedInstances {
    public static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** How often the state of all instances is logged and reported to the nodes, if it has changed. */
    private static final Duration REPORT_INTERVAL = Duration.ofMillis(500);

    private final AgentState agent;
    private final AgentLog log;
    private final ExecutorService workers;
    private final Map<Client, ManagedInstance> managed = new HashMap<>();
    private final Map<Set<String>, ClusterReporter> clusters = new HashMap<>();
    private final Deadline nextReport;

    public ManagedInstances(AgentState agent, AgentLog log, ExecutorService workers) {
        this.agent = agent;
        this.log = log;
        this.workers = workers;
        this.nextReport = new Deadline(agent.nanoClock);
    }

    /** Returns whether it serves any instance. */
    public boolean poll(List<Client> instances) {
        for (Client instance : new ArrayList<>(managed.keySet())) {
            if (!isServed(instance)) {
                agent.instances.remove(managed.get(instance));
                managed.remove(instance).close();
            }
        }
        for (Client instance : instances) {
            if (isServed(instance)) {
                managed.computeIfAbsent(instance, started -> new ManagedInstance(agent, log, started, workers))
                        .observe();
            }
        }
        agent.instances.addAll(managed.values());
        agent.brokers.poll(POLL_INTERVAL, log);
        managed.values().forEach(instance -> log.guard("serve a client instance", instance::act));
        if (nextReport.hasPassed() || managed.isEmpty()) {
            nextReport.reset(REPORT_INTERVAL);
            report();
        }
        return !managed.isEmpty();
    }

    private boolean isServed(Client instance) {
        return instance.isRunning() && agent.options().isEnabled();
    }

    private void report() {
        Map<Set<String>, List<ManagedInstance>> byServers =
                managed.values().stream().collect(Collectors.groupingBy(ManagedInstance::nameServers));
        for (Set<String> servers : new ArrayList<>(clusters.keySet())) {
            if (!byServers.containsKey(servers)) {
                clusters.remove(servers).close();
            }
        }
        byServers.forEach((servers, instances) -> clusters.computeIfAbsent(
                        servers, first -> new ClusterReporter(servers, log, workers, agent.nanoClock))
                .poll(instances));
    }
}
