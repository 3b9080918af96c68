package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;

/** Finds the client instances of one loaded copy of RocketMQ's client, in the table of its {@code MQClientManager}. */
public final class ClientLibrary {
    /** The package of a client that has not been relocated. */
    public static final String STOCK_PACKAGE = "org.apache.rocketmq";

    /** Follows the package in the name of the class that every producer and consumer uses when it starts. */
    public static final String MANAGER_CLASS = ".client.impl.MQClientManager";

    private final ClientVersion version;
    private final ClientMembers members;
    private final Object manager;
    private final Map<?, ?> instances;

    private Optional<ProxyInstance> proxy = Optional.empty();

    /** @param loader the class loader that defined {@link #MANAGER_CLASS} */
    public ClientLibrary(ClassLoader loader, String rootPackage) throws UnsupportedClientException {
        try {
            ClientClasses classes = new ClientClasses(loader, rootPackage);
            version = ClientVersion.of(classes);
            members = new ClientMembers(classes);
        } catch (ReflectiveOperationException missing) {
            throw UnsupportedClientException.differs("client", missing);
        }
        manager = call(members.getInstance, null);
        instances = get(members.factoryTable, manager);
    }

    /**
     * Adds a proxy that has started on this copy of the client. Call it before {@link #listen}.
     *
     * @param guard runs the work of a named action, and logs what that throws
     */
    public void addProxy(ProxyParts parts, BiConsumer<String, Runnable> guard) {
        proxy = Optional.of(new ProxyInstance(members, version, parts, guard));
    }

    /** Returns a text such as "RocketMQ client 4.7.1". */
    public String describe() {
        return proxy.map(found -> "RocketMQ proxy " + version + " in " + found.mode() + " mode")
                .orElse("RocketMQ client " + version);
    }

    public boolean isTested() {
        return version.isTested();
    }

    /** Returns the instances that have been created and not shut down, and the proxy. */
    public List<Client> instances() {
        List<Client> all = new ArrayList<>();
        proxy.ifPresent(all::add);
        instances.values().forEach(instance -> all.add(new ClientInstance(members, version, instance)));
        return all;
    }

    /**
     * Has the listener called, on the application's thread, whenever a client asks for an instance or gives one up.
     * RocketMQ then holds the agent and not the other way round, and no thread needs to wait for the next instance.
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
