package io.github.raftns.agent;

import io.github.raftns.agent.stock.BusyRetry;
import io.github.raftns.agent.stock.ClientInstance;
import io.github.raftns.agent.stock.RemotingClient;
import java.util.Collections;
import java.util.Set;

/** Does the part of a {@link ManagedInstance} that a proxy has no use for: producers retry, and consumers rebalance. */
final class ProducersAndConsumers {
    private final Agent agent;
    private final ClientInstance instance;
    private final BusyRetry busyRetry;
    private final Rebalancer rebalancer;

    private Set<String> subscribedTopics = Collections.emptySet();

    ProducersAndConsumers(Agent agent, ClientInstance instance, RemotingClient remoting, BackgroundTask heartbeats) {
        this.agent = agent;
        this.instance = instance;
        this.busyRetry = instance.newBusyRetry(remoting);
        this.rebalancer = new Rebalancer(instance, heartbeats, agent.nanoClock);
    }

    /** Finds new producers and subscriptions. */
    void scan() {
        if (agent.options().retriesBusy()) {
            busyRetry.enable();
        } else {
            busyRetry.disable();
        }
        subscribedTopics = instance.subscribedTopics();
        subscribedTopics.removeIf(agent.options()::excludes);
    }

    void poll() {
        rebalancer.poll(subscribedTopics);
    }

    void close() {
        rebalancer.close();
        busyRetry.disable();
    }
}
