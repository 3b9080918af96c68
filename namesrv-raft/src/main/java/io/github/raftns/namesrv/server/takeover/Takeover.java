package io.github.raftns.namesrv.server.takeover;

import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.server.handler.RequestRelay;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.KvTableBody;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.StockTiming;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.time.DaemonThreads;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.time.WallClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a stock NameServer's place: copies the key-value items of the remaining ones, has the {@link StockRelay} answer
 * for this node, and ends that for good at the first of these events.
 *
 * <ul>
 *   <li>Every broker and every route that they list has been registered here. Their wipes are copied first.
 *   <li>Time is up, so what is still missing would be missing on a restarted stock server too.
 *   <li>None of them has answered for 5 s.
 * </ul>
 *
 * <p>Any thread may call it. The work runs on a thread of its own.
 */
public final class Takeover implements RequestRelay, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Takeover.class);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** A master may need one period to register, its slave a second, and a whole table a third. */
    private static final Duration DURATION_MAX = StockTiming.LONGEST_PERIOD.multipliedBy(3);

    private static final int WRITES_IN_FLIGHT_MAX = 256;
    private static final int NAMES_SHOWN_MAX = 3;

    /**
     * Holds the components that a takeover uses.
     *
     * @param clients reach the stock servers, in the order in which they are tried; the takeover closes them
     * @param tlsPrepared completes once a client after the first one can connect
     * @param proposer completes with the outcome of a command, once this node has applied it
     * @param recordEnd keeps the node from taking over again after a restart
     */
    public record Ports(
            List<RpcClient> clients,
            Supplier<CompletableFuture<Void>> tlsPrepared,
            Supplier<RouteView> views,
            Function<Command, CompletionStage<Outcome>> proposer,
            Runnable recordEnd,
            Timers timers,
            MonotonicClock clock,
            WallClock wallClock) {}

    private final Ports ports;
    private final StockServers servers;
    private final StockRelay relay;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** Names what has not been registered yet, and is empty unless the node relays. */
    private volatile Optional<String> waitingFor = Optional.empty();

    private SortedSet<TopicName> missingTopics = new TreeSet<>(); // owned by the takeover's thread

    public Takeover(List<HostPort> stockServers, Ports ports) {
        this.ports = ports;
        this.servers = new StockServers(stockServers, ports.clients(), ports.tlsPrepared(), ports.clock());
        this.relay = new StockRelay(servers, ports.timers(), ports.clock());
    }

    /**
     * Begins the takeover. The node must lead its cluster.
     *
     * @param namespaces those whose items are copied beside the order configuration; stock cannot list its own
     * @param isRestart whether the node may have begun before; a first start does not wait for a stock server
     * @return completes when the port may open, and fails on a fault before that
     */
    public CompletionStage<Void> start(Set<String> namespaces, boolean isRestart) {
        CompletableFuture<Void> mayOpen = new CompletableFuture<>();
        DaemonThreads.named("raftns-takeover")
                .newThread(() -> run(namespaces, isRestart, mayOpen))
                .start();
        return mayOpen;
    }

    @Override
    public boolean answer(RequestContext context, Call call) {
        return waitingFor.isPresent() && relay.answer(context, call);
    }

    /** Returns a line for {@code ns status} while the node relays. */
    public Optional<String> trouble() {
        return waitingFor.map(
                missing -> "it takes over from a stock NameServer, and relays lookups to the others while it waits for "
                        + missing);
    }

    @Override
    public void close() {
        closed.countDown();
        servers.close();
    }

    @SuppressWarnings("IllegalCatch") // after a bug, the node must neither relay nor keep its port closed for ever
    private void run(Set<String> namespaces, boolean isRestart, CompletableFuture<Void> mayOpen) {
        try {
            Optional<String> shortfall = isRestart ? awaitAnyAnswer() : servers.refresh();
            if (shortfall.isEmpty()) {
                copyItems(namespaces);
                waitingFor = Optional.of("the brokers");
                LOG.info("event=takeover-started stock={}", Printable.field(stockAddresses()));
                mayOpen.complete(null);
                shortfall = awaitRoutes();
            }
            if (closed.getCount() > 0) { // a node that stops in the middle goes on at its next start
                ports.recordEnd().run();
                shortfall.ifPresentOrElse(Takeover::warn, () -> LOG.info("event=takeover-complete"));
            }
            mayOpen.complete(null);
        } catch (InterruptedException | RuntimeException fault) {
            if (!mayOpen.completeExceptionally(fault) && closed.getCount() > 0) {
                LOG.error("event=takeover-incomplete reason={}", Printable.quoted(fault.toString()), fault);
            }
        } finally {
            // The connections stay open for the reads in flight, until they are idle.
            if (closed.getCount() > 0) {
                waitingFor = Optional.empty();
            }
        }
    }

    /** Asks the stock servers until one answers, and returns the reasons once all have failed for their timeout. */
    private Optional<String> awaitAnyAnswer() throws InterruptedException {
        long startNanos = ports.clock().nanoTime();
        Optional<String> silence = servers.refresh();
        while (silence.isPresent()
                && ports.clock().nanoTime() - startNanos < StockServers.TIMEOUT.toNanos()
                && !closed.await(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
            silence = servers.refresh();
        }
        return silence;
    }

    private String stockAddresses() {
        return servers.answering().stream()
                .map(server -> server.connection().remote().toString())
                .collect(Collectors.joining(","));
    }

    /** Where the servers have different values, the first one's counts. */
    private void copyItems(Set<String> namespaces) {
        SortedSet<String> wanted = new TreeSet<>(namespaces);
        wanted.add(KvNamespace.ORDER_TOPIC_CONFIG.value());
        SortedMap<KvKey, KvValue> items = new TreeMap<>();
        for (StockServers.Server server : servers.answering()) {
            try {
                for (String namespace : wanted) {
                    IncomingResponse reply = server.send(RequestCode.LIST_KV, Map.of("namespace", namespace))
                            .join();
                    if (reply.isSuccess()) {
                        KvTableBody.decode(reply.body()).forEach((key, value) -> add(items, namespace, key, value));
                    }
                }
            } catch (BodyException | CompletionException failed) {
                warn("this node lacks the key-value items of " + problem(server, failed));
            }
        }
        RouteView view = ports.views().get();
        write(items.entrySet().stream()
                .filter(item -> !item.getValue().equals(view.configuration().value(item.getKey())))
                .<Command>map(item -> new PutKv(item.getKey(), item.getValue()))
                .toList());
    }

    private static void add(Map<KvKey, KvValue> items, String namespace, String key, String value) {
        try {
            items.putIfAbsent(new KvKey(new KvNamespace(namespace), key), new KvValue(value));
        } catch (IllegalArgumentException unfit) {
            warn("the item " + Printable.excerpt(namespace + "/" + key) + " is not copied: " + unfit.getMessage());
        }
    }

    /** Returns once the relaying may end, with the reason if that is before this node has everything. */
    private Optional<String> awaitRoutes() throws InterruptedException {
        long startNanos = ports.clock().nanoTime();
        long brokerMissedNanos = startNanos;
        while (!closed.await(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
            Optional<String> silence = servers.refresh();
            if (silence.isPresent()) {
                return silence;
            }
            long nowNanos = ports.clock().nanoTime();
            Optional<String> missing = missingBrokers();
            if (missing.isPresent()) {
                brokerMissedNanos = nowNanos;
            }
            // A broker that is registered here sends its whole table within one period.
            boolean isTimeUp = nowNanos - startNanos > DURATION_MAX.toNanos()
                    || nowNanos - brokerMissedNanos > StockTiming.LONGEST_GAP.toNanos();
            if (missing.isEmpty() || isTimeUp) {
                Optional<String> routes = compareRoutes(isTimeUp);
                missing = missing.or(() -> routes);
            }
            if (missing.isEmpty() || isTimeUp) {
                return missing.map(what -> "the time is up, and this node still lacks " + what);
            }
            waitingFor = missing;
        }
        return Optional.empty();
    }

    private Optional<String> missingBrokers() {
        RouteView view = ports.views().get();
        SortedSet<String> missing = new TreeSet<>();
        servers.lastListedGroups()
                .forEach(group -> group.addresses().values().stream()
                        .filter(address -> view.replicaByAddress(group.name(), address) == null)
                        .forEach(address -> missing.add(group.name() + " at " + address)));
        return listed(missing);
    }

    /**
     * Returns what is missing here, and copies the wipes if that is nothing or the time is up. A broker's first
     * registration may have only a part of its topics. All topics are compared again only once those that were
     * missing have come. A wipe is not copied if another stock server shows the broker as open.
     */
    private Optional<String> compareRoutes(boolean isTimeUp) {
        SortedSet<TopicName> missing = new TreeSet<>();
        SortedMap<BrokerName, Boolean> wiped = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        for (StockServers.Server server : servers.answering()) {
            RouteComparison known = new RouteComparison(server, ports.views());
            RouteComparison all = new RouteComparison(server, ports.views());
            try {
                known.compare(missingTopics);
                if ((known.missing().isEmpty() || isTimeUp) && !all.compareAll()) {
                    problems.add(
                            "the list of topics, which " + server.connection().remote() + " refuses");
                }
            } catch (IOException | CompletionException failed) {
                problems.add("the routes of " + problem(server, failed));
            }
            missing.addAll(known.missing());
            missing.addAll(all.missing());
            all.wiped().forEach((broker, isWiped) -> wiped.merge(broker, isWiped, Boolean::logicalAnd));
        }
        missingTopics = missing;
        Optional<String> lacking = listed(missing)
                .map(topics -> "the routes of " + topics)
                .or(() -> problems.stream().findFirst());
        if (lacking.isEmpty() || isTimeUp) {
            write(wiped.keySet().stream()
                    .filter(name -> wiped.get(name))
                    .<Command>map(broker -> new ChangePermission(
                            broker, false, ports.wallClock().millis()))
                    .toList());
        }
        return lacking;
    }

    private void write(List<Command> commands) {
        for (List<Command> batch : commands.stream()
                .gather(Gatherers.windowFixed(WRITES_IN_FLIGHT_MAX))
                .toList()) {
            List<CompletionStage<Outcome>> outcomes =
                    batch.stream().map(ports.proposer()).toList();
            for (int i = 0; i < batch.size(); i++) {
                Outcome outcome = outcomes.get(i).toCompletableFuture().join();
                if (!outcome.isSuccess()) {
                    warn("the copying stops at "
                            + Printable.excerpt(batch.get(i).toString()) + ": " + outcome);
                    return;
                }
            }
        }
    }

    private static Optional<String> listed(Collection<?> names) {
        String first =
                names.stream().limit(NAMES_SHOWN_MAX).map(Object::toString).collect(Collectors.joining(", "));
        int more = names.size() - NAMES_SHOWN_MAX;
        return names.isEmpty() ? Optional.empty() : Optional.of(first + (more > 0 ? " and " + more + " more" : ""));
    }

    private static String problem(StockServers.Server server, Exception failed) {
        return server.connection().remote() + ", which cannot be read: "
                + Futures.cause(failed).getMessage();
    }

    private static void warn(String reason) {
        LOG.warn(
                "event=takeover-incomplete reason={}",
                Printable.quoted(reason + "; to see what differs, run: ns check-takeover"));
    }
}
