package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Wraps the {@code NettyRemotingClient} of an instance: its choice of NameServer, its connections and its hooks. */
public final class RemotingClient {
    private final ClientMembers members;
    private final Object client;
    private final Map<String, String> extensions;
    private final AtomicReference<String> chosen;
    private final ConcurrentMap<String, Connection> connections = new ConcurrentHashMap<>();

    RemotingClient(ClientMembers members, Object client, Map<String, String> extensions) {
        this.members = members;
        this.client = client;
        this.extensions = extensions;
        this.chosen = get(members.namesrvAddrChoosed, client);
    }

    public boolean usesTls() {
        return call(members.isUseTLS, get(members.nettyClientConfig, client));
    }

    /** Returns a copy of the list of NameServers. */
    public List<String> servers() {
        AtomicReference<List<String>> list = get(members.namesrvAddrList, client);
        List<String> servers = list.get();
        return servers == null ? new ArrayList<>() : new ArrayList<>(servers);
    }

    /** Returns the NameServer to which lookups go. There is none before the first lookup. */
    public Optional<String> chosenServer() {
        return Optional.ofNullable(chosen.get());
    }

    /**
     * Sends further lookups to another server, unless the client has made a new choice itself. Connect first, because the
     * client ignores a choice without a connection. The former connection stays open, so lookups on it can still succeed.
     */
    public boolean chooseServer(Optional<String> expected, String address) {
        return chosen.compareAndSet(expected.orElse(null), address);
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
                (key, known) ->
                        known != null && known.uses(channel) ? known : new Connection(members, this, address, channel));
        return Optional.of(connection).filter(Connection::isOpen);
    }

    public boolean isConnected(String address) {
        return channel(address)
                .map(channel -> Reflection.<Boolean>call(members.isActive, channel))
                .orElse(false);
    }

    /** Returns the address that the client has dialled for this channel. */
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

    /** Passes the bodies of NameServers' requests with this code to the receiver, and answers them with success. */
    public void receive(int code, ExecutorService executor, BiConsumer<Connection, byte[]> receiver) {
        Object processor = Reflection.implement(members.requestProcessorType, (proxy, method, arguments) -> {
            if (method.getName().equals("rejectRequest")) {
                return false;
            }
            Object channel = call(members.channelOfContext, arguments[0]);
            byte[] body = call(members.getBody, arguments[1]);
            for (Connection connection : connections.values()) {
                if (connection.uses(channel)) {
                    receiver.accept(connection, body == null ? new byte[0] : body);
                }
            }
            return call(members.createResponseCommand, null, Reply.SUCCESS, null);
        });
        call(members.registerProcessor, client, code, processor, executor);
    }

    /** The listener gets each request, also those that the client receives. */
    void beforeEachRequest(Consumer<Object> listener) {
        addHook("doBeforeRequest", arguments -> listener.accept(arguments[1]));
    }

    /** The listener gets the request, and the response or null. */
    void afterEachResponse(BiConsumer<Object, Object> listener) {
        addHook("doAfterResponse", arguments -> listener.accept(arguments[1], arguments[2]));
    }

    /** Adds a hook behind those of the application. */
    private void addHook(String methodName, Consumer<Object[]> listener) {
        Object present = get(members.rpcHooks, client);
        boolean isList = present instanceof List;
        Object hook = Reflection.implement(members.rpcHookType, (proxy, method, arguments) -> {
            if (!isList && present != null) {
                Reflection.forward(method, present, arguments);
            }
            if (method.getName().equals(methodName)) {
                listener.accept(arguments);
            }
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

    /** Adds the extensions to a request that has been signed, since nodes leave them out of a signature. */
    void addExtensions(Object request) {
        extensions.forEach((name, value) -> call(members.addExtField, request, name, value));
    }

    ConcurrentMap<Integer, Object> pendingResponses() {
        return get(members.responseTable, client);
    }

    void replacePendingResponses(ConcurrentMap<Integer, Object> table) {
        Reflection.set(members.responseTable, client, table);
    }

    /** Ends a request as one that could not be written. Its callback may run on this thread. */
    public void failRequest(int opaque) {
        call(members.sends.requestFail, client, opaque);
    }

    /** Returns the opaques of the requests that wait for a response which can no longer come. */
    public List<Integer> requestsOnClosedConnections() {
        return pendingResponses().entrySet().stream()
                .filter(request -> !canReceive(get(members.sends.channelOfFuture, request.getValue())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toList());
    }

    /** Netty removes the handlers of a closed channel only after they have processed the responses that it had read. */
    private boolean canReceive(Object channel) {
        return call(members.firstHandler, call(members.pipeline, channel)) != null;
    }

    private List<?> hooks() {
        Object hooks = get(members.rpcHooks, client);
        if (hooks == null) {
            return Collections.emptyList();
        }
        return hooks instanceof List ? (List<?>) hooks : Collections.singletonList(hooks);
    }
}
