package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.get;

import io.github.raftns.agent.client.Client;
import io.github.raftns.agent.client.Consumers;
import io.github.raftns.agent.client.NameServers;
import io.github.raftns.agent.client.Part;
import io.github.raftns.agent.client.Routes;
import io.github.raftns.agent.client.Sends;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** Wraps RocketMQ's proxy, whose services it finds in the list of those that the main class starts. */
public final class ProxyInstance implements Client {
    /** The proxy's main class. */
    public static final String STARTUP_CLASS = STOCK_PACKAGE + ".proxy.ProxyStartup";

    static final String CLUSTER_SERVICES = "proxy.service.ClusterServiceManager";

    static final class Members extends Binding {
        final Field startAndShutdown = field(type("proxy.ProxyStartup"), "PROXY_START_AND_SHUTDOWN");
        final Field startAndShutdownList = field(startAndShutdown.getType().getSuperclass(), "startAndShutdownList");
        final Field serviceManager = field(type("proxy.processor.DefaultMessagingProcessor"), "serviceManager");
        final Field producerProcessorExecutor = field(serviceManager.getDeclaringClass(), "producerProcessorExecutor");
        final Field mqClientAPIFactory = field(type("proxy.service.LocalServiceManager"), "mqClientAPIFactory");
        final Field operationClientAPIFactory = field(type(CLUSTER_SERVICES), "operationClientAPIFactory");
        final Field clients = field(mqClientAPIFactory.getType(), "clients");

        Members(Binding copy) {
            super(copy);
        }
    }

    final ClientMembers members;
    private final BoundParts bound;
    private final Members own;
    private final List<?> started;

    public ProxyInstance(BoundParts bound) {
        this.bound = bound;
        this.members = bound.members;
        this.own = new Members(members);
        this.started = get(own.startAndShutdownList, get(own.startAndShutdown, null));
    }

    /** The other methods need a started proxy. It creates its client for lookups after those for sends. */
    public boolean hasStarted() {
        return ownerOf(own.serviceManager).isPresent() && !lookupClients().isEmpty();
    }

    @Override
    public boolean isRunning() {
        return !((ExecutorService) valueOf(own.producerProcessorExecutor)).isShutdown();
    }

    @Override
    public Set<Part> parts() {
        return Part.active(part -> part != Part.CONSUMERS && bound.active().contains(part));
    }

    @Override
    public NameServers nameServers(Map<String, String> extensions) {
        Map<String, String> withMode = new HashMap<>(extensions);
        withMode.put("raftnsProxy", mode());
        return new StockNameServers(members, lookupClients().get(0), withMode, address -> false);
    }

    @Override
    public Routes routes(BiConsumer<String, Runnable> guard) {
        return new ProxyRoutes(this, guard);
    }

    @Override
    public Sends sends(LongSupplier nanoClock, Executor guard) {
        return new ProxySends(this, new ProxySends.Members(members), nanoClock, guard);
    }

    @Override
    public Consumers consumers(Executor guard) {
        throw new UnsupportedOperationException("a proxy has no consumers");
    }

    String mode() {
        return isInClusterMode() ? "cluster" : "local";
    }

    boolean isInClusterMode() {
        return own.operationClientAPIFactory.getDeclaringClass().isInstance(services());
    }

    List<Object> lookupClients() {
        return clientsOf(isInClusterMode() ? own.operationClientAPIFactory : own.mqClientAPIFactory);
    }

    /** Returns none in local mode, where the proxy hands all messages to its own broker. */
    List<RemotingClient> brokerClients(Field factory) {
        List<RemotingClient> clients = new ArrayList<>();
        if (isInClusterMode()) {
            clientsOf(factory).forEach(api -> clients.add(new RemotingClient(members, api, Collections.emptyMap())));
        }
        return clients;
    }

    Object services() {
        return valueOf(own.serviceManager);
    }

    Object valueOf(Field field) {
        return get(field, ownerOf(field).orElseThrow(() -> new IllegalStateException("the proxy lacks " + field)));
    }

    /** Returns the factory's clients, or an empty list until it has started all of them. */
    private List<Object> clientsOf(Field factory) {
        Object[] all = get(own.clients, get(factory, services()));
        return all == null || Arrays.asList(all).contains(null) ? Collections.emptyList() : Arrays.asList(all);
    }

    private Optional<?> ownerOf(Field field) {
        return started.stream().filter(field.getDeclaringClass()::isInstance).findAny();
    }
}
