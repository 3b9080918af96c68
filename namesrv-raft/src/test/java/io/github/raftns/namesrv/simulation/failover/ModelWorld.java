package io.github.raftns.namesrv.simulation.failover;

import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.time.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** Holds the modelled brokers of one run. A subclass supplies the time and the nodes. For one thread. */
public abstract class ModelWorld {
    final List<ModelGroup> groups = new ArrayList<>();
    public final List<String> violations = new ArrayList<>();
    public final Random random;
    private int messages;

    protected ModelWorld(Random random) {
        this.random = random;
    }

    protected abstract Timers timers();

    public abstract long millis();

    /** Returns the committed state. */
    public abstract RouteView view();

    protected abstract NodeClient clientOf(ModelBroker broker);

    public final ModelGroup add(String name, BrokerSettings settings) {
        ModelGroup group = new ModelGroup(this, name, settings);
        groups.add(group);
        return group;
    }

    final int nextMessage() {
        return messages++;
    }

    final Stream<ModelBroker> allBrokers() {
        return groups.stream().flatMap(group -> group.brokers.stream());
    }

    final Optional<ModelBroker> listeningAt(String address) {
        return allBrokers()
                .filter(broker -> broker.listens() && broker.address.equals(address))
                .findFirst();
    }
}
