package io.github.raftns.agent;

import io.github.raftns.agent.stock.BusyRetry;
import io.github.raftns.agent.stock.ClientInstance;
import io.github.raftns.agent.stock.InitialConsumeOffset;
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
        storeInitialOffsets();
        subscribedTopics = instance.subscribedTopics();
        subscribedTopics.removeIf(agent.options()::excludes);
    }

    private void storeInitialOffsets() {
        if (!offsetTask.isIdle()) {
            return;
        }
        List<InitialConsumeOffset> missing = instance.missingInitialOffsets();
        if (!missing.isEmpty()) {
            // A failure does not end the loop, or one hung broker would leave the queues of all others without offsets.
            offsetTask.start(() ->
                    missing.stream().map(InitialConsumeOffset::fetchAndStore).reduce(true, Boolean::logicalAnd));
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
