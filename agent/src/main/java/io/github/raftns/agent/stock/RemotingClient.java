package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import io.github.raftns.agent.client.Connection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Wraps a {@code NettyRemotingClient}: its connections, its hooks and its awaited responses. Thread-safe. */
class RemotingClient {
    /** Several of these wrap one client, and add their hooks on different threads. */
    private static final Object HOOKS_LOCK = new Object();

    final ClientMembers members;
    final Object client;
    final Map<String, String> extensions;
    private final ConcurrentMap<String, RemotingConnection> connections = new ConcurrentHashMap<>();

    /** @param api an {@code MQClientAPIImpl} */
    RemotingClient(ClientMembers members, Object api, Map<String, String> extensions) {
        this.members = members;
        this.client = call(members.getRemotingClient, api);
        this.extensions = extensions;
    }

    /** Returns the open connection to a server. It is the same object for as long as the socket is the same. */
    public Optional<Connection> connection(String address) {
        Object channel = channel(address).orElse(null);
        if (channel == null) {
            return Optional.empty();
        }
        if (!connections.containsKey(address)) {
            connections.values().removeIf(connection -> !connection.isOpen());
        }
        Connection connection = connections.compute(
                address,
                (key, known) -> known != null && known.uses(channel)
                        ? known
                        : new RemotingConnection(members, this, address, channel));
        return Optional.of(connection).filter(Connection::isOpen);
    }

    /** Returns whether the client's routes list this NameServer as a broker. */
    boolean isAlsoBroker(String nameServer) {
        return false;
    }

    /** Returns the address that the client has dialled for this channel. */
    @SuppressWarnings("ReferenceEquality") // a channel is one connection
    Optional<String> addressOf(Object channel) {
        return channelWrappers().keySet().stream()
                .filter(address -> channel(address).orElse(null) == channel)
                .findAny();
    }

    private Optional<Object> channel(String address) {
        return Optional.ofNullable(channelWrappers().get(address)).map(wrapper -> call(members.getChannel, wrapper));
    }

    private Map<String, ?> channelWrappers() {
        return get(members.channelTables, client);
    }

    /** Returns the open connection to a server, or waits for a new one until the client's connect timeout. */
    @SuppressWarnings("LockNotBeforeTry") // nothing runs under the lock
    public Optional<Connection> connect(String address) {
        if (!connection(address).isPresent()) {
            // Old clients close a connection that another thread opened while they waited for this lock, so wait here.
            Lock lock = get(members.lockChannelTables, client);
            lock.lock();
            lock.unlock();
            call(members.getAndCreateChannel, client, address);
        }
        return connection(address);
    }

    /** Adds an {@code RPCHook} behind those of the application. The listener gets the arguments of the named method. */
    void addHook(String methodName, Consumer<Object[]> listener) {
        addHook((called, arguments) -> {
            if (called.equals(methodName)) {
                listener.accept(arguments);
            }
        });
    }

    /** Adds such a hook whose listener gets the name and the arguments of each method. */
    void addHook(BiConsumer<String, Object[]> listener) {
        synchronized (HOOKS_LOCK) {
            appendHook(listener);
        }
    }

    private void appendHook(BiConsumer<String, Object[]> listener) {
        Object present = get(members.rpcHooks, client);
        boolean isList = present instanceof List;
        Object hook = Reflection.implement(members.rpcHookType, (proxy, method, arguments) -> {
            if (!isList && present != null) {
                Reflection.forward(method, present, arguments);
            }
            listener.accept(method.getName(), arguments);
            return null;
        });
        // The list is replaced, because a send that is iterating over it would fail if it grew.
        List<Object> longer = new CopyOnWriteArrayList<>(hooks());
        longer.add(hook);
        Reflection.set(members.rpcHooks, client, isList ? longer : hook);
    }

    /** Lets the application's hooks sign a request. */
    void sign(String address, Object request) {
        for (Object hook : hooks()) {
            call(members.doBeforeRequest, hook, address, request);
        }
    }

    ConcurrentMap<Integer, Object> pendingResponses() {
        return get(members.responseTable, client);
    }

    void replacePendingResponses(ConcurrentMap<Integer, Object> table) {
        Reflection.set(members.responseTable, client, table);
    }

    private List<?> hooks() {
        Object hooks = get(members.rpcHooks, client);
        if (hooks == null) {
            return Collections.emptyList();
        }
        return hooks instanceof List ? (List<?>) hooks : Collections.singletonList(hooks);
    }
}
