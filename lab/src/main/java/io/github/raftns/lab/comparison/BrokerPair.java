package io.github.raftns.lab.comparison;

import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.rpc.model.HostPort;
import java.util.List;

/** Runs two real masters: one that stays healthy, and one that an event affects. */
public record BrokerPair(StockBroker healthy, StockBroker affected) {
    public static final String HEALTHY = "broker-a";
    public static final String AFFECTED = "broker-b";

    /** Starts the broker of a name, and does not wait. */
    public interface Starter {
        StockBroker start(String name) throws InterruptedException;
    }

    /** Starts the healthy one first, and does not wait. */
    public static BrokerPair start(Starter starter) throws InterruptedException {
        return new BrokerPair(starter.start(HEALTHY), starter.start(AFFECTED));
    }

    /** Waits until both have started, and these NameServers know them. */
    public BrokerPair awaitRegistered(List<HostPort> nameServers) throws InterruptedException {
        for (StockBroker broker : both()) {
            broker.awaitRegistered(nameServers);
        }
        return this;
    }

    public List<StockBroker> both() {
        return List.of(healthy, affected);
    }
}
