package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.NameServers;
import io.github.raftns.agent.client.Reply;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Adds the choice of a NameServer to the remoting client that makes the lookups of a client instance or a proxy. */
final class StockNameServers extends RemotingClient implements NameServers {
    static final class Members extends Binding {
        private final Class<?> client = type("remoting.netty.NettyRemotingClient");
        final Field namesrvAddrList = field(client, "namesrvAddrList");
        final Field namesrvAddrChoosed = field(client, "namesrvAddrChoosed");
        final Field nettyClientConfig = field(client, "nettyClientConfig");
        final Method isUseTLS = method(nettyClientConfig.getType(), "isUseTLS");
        final Class<?> processor = type("remoting.netty.NettyRequestProcessor");
        final Method registerProcessor =
                method(client, "registerProcessor", int.class, processor, ExecutorService.class);
        final Method processRequest = found(() -> Reflection.methodNamed(processor, "processRequest"));
        final Method channelOfContext = method(processRequest.getParameterTypes()[0], "channel");

        Members(Binding copy) {
            super(copy);
        }
    }

    private final Members own = members.part(Members.class, Members::new);
    private final AtomicReference<List<String>> listed = get(own.namesrvAddrList, client);
    private final AtomicReference<String> chosen = get(own.namesrvAddrChoosed, client);

    private final Predicate<String> isBroker;

    /** @param isBroker says whether the client's routes list an address */
    StockNameServers(ClientMembers members, Object api, Map<String, String> extensions, Predicate<String> isBroker) {
        super(members, api, extensions);
        this.isBroker = isBroker;
    }

    @Override
    boolean isAlsoBroker(String nameServer) {
        return isBroker.test(nameServer);
    }

    @Override
    public boolean usesTls() {
        return call(own.isUseTLS, get(own.nettyClientConfig, client));
    }

    @Override
    public List<String> listed() {
        List<String> servers = listed.get();
        return servers == null ? new ArrayList<>() : new ArrayList<>(servers);
    }

    @Override
    public Optional<String> chosen() {
        return Optional.ofNullable(chosen.get());
    }

    @Override
    public boolean choose(Optional<String> expected, String address) {
        return chosen.compareAndSet(expected.orElse(null), address);
    }

    @Override
    public void receive(int code, ExecutorService executor, BiConsumer<Connection, byte[]> receiver) {
        Object processor = Reflection.implement(own.processor, (proxy, method, arguments) -> {
            if (method.getName().equals("rejectRequest")) {
                return false;
            }
            byte[] body = call(members.getBody, arguments[1]);
            addressOf(call(own.channelOfContext, arguments[0]))
                    .flatMap(this::connection)
                    .ifPresent(connection -> receiver.accept(connection, body == null ? new byte[0] : body));
            return call(members.createResponseCommand, null, Reply.SUCCESS, null);
        });
        call(own.registerProcessor, client, code, processor, executor);
    }
}
