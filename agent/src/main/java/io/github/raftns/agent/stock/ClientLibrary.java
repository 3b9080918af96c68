package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import io.github.raftns.agent.client.Client;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;

/** Finds the client instances of one loaded copy of RocketMQ's client, in the table of its {@code MQClientManager}. */
public final class ClientLibrary {

    /** The class that every producer and consumer uses when it starts, relative to RocketMQ's root package. */
    public static final String MANAGER_CLASS = ".client.impl.MQClientManager";

    private final BoundParts bound;
    private final ClientMembers members;
    private final Optional<ProxyInstance> proxy;
    private final Object manager;
    private final Map<?, ?> instances;
    private final Map<Object, Client> wrappers = new HashMap<>();

    /** @param proxy one that has started on this copy of the client */
    public ClientLibrary(BoundParts bound, Optional<ProxyInstance> proxy) {
        this.bound = bound;
        this.members = bound.members;
        this.proxy = proxy;
        this.manager = call(members.getInstance, null);
        this.instances = get(members.factoryTable, manager);
    }

    /** Returns a text such as "RocketMQ client 4.7.1". */
    public String describe() {
        return proxy.map(found -> "RocketMQ proxy " + members.version + " in " + found.mode() + " mode")
                .orElse("RocketMQ client " + members.version);
    }

    public boolean isTested() {
        return members.version.isTested();
    }

    /** Returns the instances that have been created and not shut down, and the proxy. One thread calls it. */
    public List<Client> instances() {
        wrappers.keySet().retainAll(new HashSet<>(instances.values()));
        instances.values().forEach(found -> wrappers.computeIfAbsent(found, first -> new ClientInstance(bound, found)));
        List<Client> all = new ArrayList<>(wrappers.values());
        proxy.ifPresent(all::add);
        return all;
    }

    /**
     * Has the listener called, on the application's thread, whenever a client asks for an instance or gives one up.
     * RocketMQ thus references the agent rather than the reverse, and no thread has to poll for the next instance.
     *
     * @param listener must not throw
     * @return false if there is a listener already, possibly of another copy of the agent
     */
    public boolean listen(Runnable listener) {
        synchronized (manager) {
            Object table = get(members.factoryTable, manager);
            if (Proxy.isProxyClass(table.getClass())) {
                return false;
            }
            InvocationHandler notifying = (proxy, method, arguments) -> {
                Object result = Reflection.forward(method, table, arguments);
                listener.run();
                return result;
            };
            Reflection.set(
                    members.factoryTable,
                    manager,
                    Proxy.newProxyInstance(
                            manager.getClass().getClassLoader(), new Class<?>[] {ConcurrentMap.class}, notifying));
            return true;
        }
    }
}
