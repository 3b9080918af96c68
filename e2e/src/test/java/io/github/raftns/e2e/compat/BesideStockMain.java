package io.github.raftns.e2e.compat;

import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.registration.BrokerProfile;
import io.github.raftns.client.registration.BrokerRegistration;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Uses the native client and a stock client in one JVM, and prints what each of them sees. */
@SuppressWarnings("SystemOut") // the test reads it
final class BesideStockMain {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private BesideStockMain() {}

    /**
     * @param arguments the nodes, a new name for a broker and its topic, the broker's address, and a main class that
     *     looks a topic up with the stock client
     */
    public static void main(String[] arguments) throws Exception {
        String nodes = arguments[0];
        String name = arguments[1];
        BrokerProfile broker = BrokerProfile.of(new BrokerIdentity(
                new ClusterName("C"), new BrokerName(name), BrokerId.MASTER, new BrokerAddress(arguments[2])));
        ReportedTopic topic = ReportedTopic.of(new TopicConfig(new TopicName(name), 4, 4, new Permission(6), 0));
        Method stockLookup = Class.forName(arguments[3]).getMethod("main", String[].class);

        stockLookup.invoke(null, (Object) new String[] {nodes, name}); // stock loads its Netty first
        try (NameServerClient client =
                NameServerClient.start(ClientOptions.of(nodes).withTimeout(TIMEOUT))) {
            client.putKv("shaded", name, "written");
            System.out.println("KV " + client.kv("shaded", name).value().orElseThrow());

            CompletableFuture<Route> watched = new CompletableFuture<>();
            client.watch(List.of(name), update -> update.routes().get(name).ifPresent(watched::complete));
            try (BrokerRegistration registration = client.register(broker, List.of(topic), status -> {})) {
                System.out.println("WATCH "
                        + watched.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).topic());
                Route route = client.with(Freshness.linearizable())
                        .lookup(name)
                        .value()
                        .orElseThrow();
                System.out.println("LOOKUP " + route.groups().get(0).name().value());
                stockLookup.invoke(null, (Object) new String[] {nodes, name});
                System.out.println("FAREWELL " + registration.leave(TIMEOUT).join());
            }
            System.out.println("EPOLL " + usesEpoll());
        }
    }

    /** A thread that runs a task has no transport on its stack, so this looks until the thread waits for I/O. */
    private static boolean usesEpoll() {
        return Stream.generate(Thread::getAllStackTraces)
                .flatMap(threads -> threads.entrySet().stream())
                .filter(thread -> thread.getKey().getName().startsWith("raftns-client-io"))
                .flatMap(thread -> Arrays.stream(thread.getValue()))
                .map(StackTraceElement::getClassName)
                .filter(type -> type.endsWith(".EpollIoHandler") || type.endsWith(".NioIoHandler"))
                .findFirst()
                .orElseThrow()
                .endsWith(".EpollIoHandler");
    }
}
