package io.github.raftns.agent;

import io.github.raftns.agent.stock.BusyRetry;
import io.github.raftns.agent.stock.ClientInstance;
import io.github.raftns.agent.stock.FirstOffset;
import io.github.raftns.agent.stock.RemotingClient;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Does the part of a {@link ManagedInstance} that a proxy has no use for: producers retry, and consumers rebalance. */
final class ProducersAndConsumers {
    private final Agent agent;
    private final ClientInstance instance;
    private final BusyRetry busyRetry;
    private final Rebalancer rebalancer;
    private final BackgroundTask offsetTask;

    private Set<String> subscribedTopics = Collections.emptySet();

    /** @param tasks makes a task for the action that it is given */
    ProducersAndConsumers(
            Agent agent, ClientInstance instance, RemotingClient remoting, Function<String, BackgroundTask> tasks) {
        this.agent = agent;
        this.instance = instance;
        this.busyRetry = instance.newBusyRetry(remoting);
        this.offsetTask = tasks.apply("store a queue's first offset");
        this.rebalancer = new Rebalancer(
                instance,
                tasks.apply("send a heartbeat"),
                new PopRebalancer(instance, tasks.apply("ask for a pop consumer's queues"), agent.nanoClock),
                agent.nanoClock);
    }

    /** Finds new producers and subscriptions. */
    void scan() {
        if (agent.options().retriesBusy()) {
            busyRetry.enable();
        } else {
            busyRetry.disable();
        }
        instance.keepBroadcastOffsets();
        storeFirstOffsets();
        subscribedTopics = instance.subscribedTopics();
        subscribedTopics.removeIf(agent.options()::excludes);
    }

    private void storeFirstOffsets() {
        List<FirstOffset> missing = instance.missingFirstOffsets();
        if (!missing.isEmpty() && offsetTask.isIdle()) {
            offsetTask.start(
                    () -> missing.stream().map(FirstOffset::fetchAndStore).reduce(true, Boolean::logicalAnd));
        }
    }

    /** Returns those of the last scan that are not excluded. */
    Set<String> subscribedTopics() {
        return subscribedTopics;
    }

    void poll() {
        rebalancer.poll(subscribedTopics);
    }

    void close() {
        rebalancer.close();
        busyRetry.disable();
    }
}
