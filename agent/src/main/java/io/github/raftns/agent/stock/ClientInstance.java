package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import io.github.raftns.agent.client.Client;
import io.github.raftns.agent.client.Consumers;
import io.github.raftns.agent.client.NameServers;
import io.github.raftns.agent.client.Part;
import io.github.raftns.agent.client.RouteSummary;
import io.github.raftns.agent.client.Routes;
import io.github.raftns.agent.client.Sends;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** Wraps an {@code MQClientInstance}, which holds the routes and connections of some producers and consumers. */
final class ClientInstance implements Client {
    /** The producer by which consumers return messages. */
    private static final String INNER_PRODUCER = "CLIENT_INNER_PRODUCER";

    final ClientMembers members;
    final Object instance;
    private final BoundParts bound;

    ClientInstance(BoundParts bound, Object instance) {
        this.bound = bound;
        this.members = bound.members;
        this.instance = instance;
    }

    @Override
    public boolean isRunning() {
        return Reflection.<Enum<?>>get(members.serviceState, instance).name().equals("RUNNING");
    }

    @Override
    public Set<Part> parts() {
        return bound.active();
    }

    @Override
    public NameServers nameServers(Map<String, String> extensions) {
        return new StockNameServers(members, call(members.getMQClientAPIImpl, instance), extensions, this::isBroker);
    }

    @Override
    public Routes routes(BiConsumer<String, Runnable> guard) {
        return new ClientRoutes(this, work -> guard.accept("judge a route", work));
    }

    @Override
    public Sends sends(LongSupplier nanoClock, Executor guard) {
        return new ClientSends(this, nanoClock, guard);
    }

    @Override
    public Consumers consumers(Executor guard) {
        return new ClientConsumers(this, guard);
    }

    RemotingClient newRemotingClient() {
        return new RemotingClient(members, call(members.getMQClientAPIImpl, instance), Collections.emptyMap());
    }

    <T> Map<String, T> table(Field field) {
        return get(field, instance);
    }

    /** Returns the address to which the client sends for a broker name. It is that of the latest route with the name. */
    Optional<String> masterAddress(String brokerName) {
        return Optional.ofNullable(brokers().get(brokerName)).map(byId -> byId.get(RouteSummary.MASTER_ID));
    }

    private boolean isBroker(String address) {
        return brokers().values().stream().anyMatch(byId -> byId.containsValue(address));
    }

    /** Returns the addresses of the brokers, by name and id. */
    Map<String, Map<Long, String>> brokers() {
        return table(members.brokerAddrTable);
    }

    /** Returns a new map of the producers that send the application's messages, by group. */
    Map<String, Object> applicationProducers(Field producerTable) {
        Map<String, Object> byGroup = new HashMap<>(table(producerTable));
        byGroup.remove(INNER_PRODUCER);
        return byGroup;
    }
}
