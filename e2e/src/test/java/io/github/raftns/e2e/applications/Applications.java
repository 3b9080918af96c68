package io.github.raftns.e2e.applications;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.PlannedClient;
import io.github.raftns.lab.rocketmq.PlannedClient.Interval;
import io.github.raftns.lab.rocketmq.PlannedClient.Role;
import io.github.raftns.lab.rocketmq.ProxySpec;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockHome;
import io.github.raftns.lab.rocketmq.StockProxy;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the clients of all cells. The remoting clients of one release and one agent share a JVM, whichever NameServer
 * they use. All gRPC clients share one, since their agent is in the proxy.
 */
final class Applications {
    private static final String PROXY_RELEASE = "5.5.1";

    private static final long MEMBER_GAP_MILLIS = 700;
    private static final long START_DIFFERENCE_MAX_MILLIS = 3_000;

    /** These save processor time while a JVM starts and its heap grows. */
    private static final String[] QUICK_START = {
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:-BytecodeVerificationRemote",
        "-Xms256m",
        "-XX:MetaspaceSize=128m",
        "-XX:+UseTransparentHugePages",
        "-XX:-UsePerfData",
        "-Dtls.server.mode=disabled"
    };

    private record Jvm(Client client, Side.Agent agent) {
        static Jvm of(Client client, Side side) {
            return new Jvm(client, client == Client.GRPC ? Side.Agent.NONE : side.agent());
        }
    }

    private final Lab lab;
    private final Part part;
    private final Deployment deployment;
    private final Map<Side, StockProxy> proxies = new LinkedHashMap<>();
    private final Map<Jvm, StockApplication> jvms = new LinkedHashMap<>();

    /** Starts the processes, and waits until a message has passed through each, so that later clients start on time. */
    Applications(Lab lab, Part part, Deployment deployment) throws InterruptedException, IOException {
        this.lab = lab;
        this.part = part;
        this.deployment = deployment;
        if (part.clients().contains(Client.GRPC)) {
            startProxies();
        }
        for (Jvm jvm : writePlans("warm-up", this::warmUpClients)) {
            ApplicationSpec spec = jvm.client() == Client.GRPC
                    ? proxies.get(Side.STOCK).grpcApplicationWithLiteTopics()
                    : ApplicationSpec.of(
                            jvm.client().label(),
                            deployment.address(Side.Server.STOCK).toString());
            spec = configured(spec, jvm.agent()).following(plan("warm-up", jvm), plan("cells", jvm));
            jvms.put(jvm, StockApplication.start(lab, spec));
        }
        part.clients().forEach(client -> part.sides().forEach(side -> awaitWarm(client, side)));
    }

    private void startProxies() throws InterruptedException {
        for (Side side : part.sides()) {
            proxies.put(side, StockProxy.start(lab, proxySpec(side)));
        }
        for (Side side : part.sides()) {
            proxies.put(side, proxies.get(side).readyOrReplaced(lab, proxySpec(side)));
        }
    }

    private ProxySpec proxySpec(Side side) throws InterruptedException {
        ProxySpec spec = ProxySpec.of(
                        PROXY_RELEASE, deployment.address(side.server()).toString())
                .with("rocketmqMQClientNum", 1);
        if (part.event() == Event.PAUSE_PAST_LEASE && !part.hasDefaults()) {
            // The resumed broker gives messages to pops that a proxy has given up. Those messages stay invisible, by
            // default for a minute.
            spec = spec.with("grpcClientConsumerMaxLongPollingTimeoutMillis", 5_000)
                    .with("defaultInvisibleTimeMills", 3_000)
                    .with("renewAheadTimeMillis", 1_000);
            // By default a proxy would refresh its routes just as the lease ends, which the servers notice seconds
            // apart.
            spec = spec.with("topicRouteServiceCacheRefreshSeconds", 32);
        }
        if (part.event() == Event.RESTART) {
            spec = spec.with("topicRouteServiceCacheRefreshSeconds", Timeline.RESTART_PROXY_REFRESH_SECONDS);
        }
        return new ProxySpec(configured(spec.process(), side.agent()), spec.settings());
    }

    private ApplicationSpec configured(ApplicationSpec spec, Side.Agent agent) throws InterruptedException {
        ApplicationSpec quick = agent.addTo(spec.withFlags(QUICK_START));
        return part.hasDefaults() ? quick : withoutRaces(quick, agent);
    }

    /**
     * Takes away races of RocketMQ that delay a consumer by 20 s or more with either server, and so would decide cells by
     * chance. A client closes its connection after a timeout, and the resumed broker may then list it twice or not at all.
     * Where queues change hands, a consumer that asks too early waits for its next rebalance or lock. Its pulls are also
     * refused if it skips a heartbeat because another is under way, which the agent must prevent by itself.
     */
    private ApplicationSpec withoutRaces(ApplicationSpec spec, Side.Agent agent) {
        ApplicationSpec connected = spec.withFlags(StockHome.KEEP_CONNECTION_AFTER_TIMEOUT);
        if (!part.event().changesReadableQueues()) {
            return connected;
        }
        return connected.withFlags(
                "-Drocketmq.client.rebalance.waitInterval=4000",
                "-Drocketmq.client.rebalance.lockInterval=4000",
                "-Dlab.distinctMembers=true",
                "-Dlab.postSubscription=" + (agent == Side.Agent.NONE));
    }

    static List<String> warmUpTopics(Part part) {
        return part.clients().stream()
                .flatMap(client -> part.sides().stream().map(side -> warmUpName(client, side)))
                .toList();
    }

    private static String warmUpName(Client client, Side side) {
        return "warm-up-" + client + "-" + side;
    }

    private List<PlannedClient> warmUpClients(Client client, Side side) {
        return PlannedClient.warmingUp(warmUpName(client, side), servers(client, side));
    }

    private void awaitWarm(Client client, Side side) {
        String name = warmUpName(client, side);
        StockApplication application = jvms.get(Jvm.of(client, side));
        await("a message of " + name)
                .atMost(Deployment.START_TIMEOUT)
                .until(() -> application.receipts().stream()
                        .anyMatch(receipt -> receipt.topic().equals(name)));
        if (side.agent() != Side.Agent.NONE) {
            StockApplication host = client == Client.GRPC ? proxies.get(side).process() : application;
            await("the agent of " + name)
                    .atMost(Deployment.START_TIMEOUT)
                    .until(() -> host.agentLog().stream().anyMatch(line -> line.contains("is active")));
        }
    }

    /** Tells the processes when to start the clients of the cells. */
    void schedule(Timeline timeline) throws IOException {
        writePlans(
                "cells",
                (client, side) -> part.cells().stream()
                        .filter(cell -> cell.client() == client)
                        .flatMap(cell -> clients(cell, side, timeline).stream())
                        .toList());
    }

    private List<PlannedClient> clients(Cell cell, Side side, Timeline timeline) {
        List<Role> roles = rolesOf(cell.workload());
        long startMillis = timeline.startOf(cell, part);
        return IntStream.range(0, roles.size())
                .mapToObj(member -> new PlannedClient(
                        cell.workload().startsInTheEvent() && member > 0
                                ? timeline.lateStartMillis()
                                : startMillis + member * MEMBER_GAP_MILLIS,
                        roles.get(member),
                        cell.group(side),
                        cell.group(side) + "-" + (cell.workload().sharesClientInstance() ? 0 : member),
                        servers(cell.client(), side),
                        cell.topic(side),
                        otherRate(cell, side, timeline.eventMillis()),
                        timeline.stopMillis()))
                .toList();
    }

    /** A resumed broker can list a default consumer twice, which would hide the delay of a transaction. Broadcasts ignore that list. */
    private List<Role> rolesOf(Workload workload) {
        return workload == Workload.TRANSACTIONAL
                        && part.hasDefaults()
                        && part.event().isPause()
                ? List.of(Role.BROADCASTING_CONSUMER, Role.TRANSACTIONAL_PRODUCER)
                : workload.roles();
    }

    private Interval otherRate(Cell cell, Side side, long eventMillis) {
        if (cell.workload() == Workload.BURST || Judgement.boundsFailedSends(part.event(), cell, side.agent())) {
            return new Interval(eventMillis - 500, eventMillis + 3_500);
        }
        if (cell.workload() == Workload.TRANSACTIONAL) {
            // One transaction for each queue, so that every side has open ones on the affected broker.
            return new Interval(eventMillis - 1_800, eventMillis - 1_400);
        }
        if (cell.workload().hasOrderedTopic() && part.event() == Event.KILL) {
            // A killed broker loses its latest offsets, and would deliver old copies on one side or another by chance.
            return new Interval(eventMillis - 7_000, eventMillis);
        }
        return Interval.NEVER;
    }

    private Set<Jvm> writePlans(String name, BiFunction<Client, Side, List<PlannedClient>> clients) throws IOException {
        Map<Jvm, List<PlannedClient>> plans = new LinkedHashMap<>();
        for (Client client : part.clients()) {
            for (Side side : part.sides()) {
                plans.computeIfAbsent(Jvm.of(client, side), jvm -> new ArrayList<>())
                        .addAll(clients.apply(client, side));
            }
        }
        for (Map.Entry<Jvm, List<PlannedClient>> plan : plans.entrySet()) {
            PlannedClient.write(plan(name, plan.getKey()), plan.getValue());
        }
        return plans.keySet();
    }

    private Path plan(String name, Jvm jvm) {
        return lab.directory("plans").resolve(name + "-" + jvm.client() + "-" + jvm.agent() + ".log");
    }

    private List<HostPort> servers(Client client, Side side) {
        return List.of(client == Client.GRPC ? proxies.get(side).grpc() : deployment.address(side.server()));
    }

    /**
     * Names the clients that were due before that time and did not start, or so late that their polls are out of phase
     * with the other sides.
     */
    List<String> startFailures(Timeline timeline, long untilMillis) {
        List<String> failures = new ArrayList<>();
        for (Cell cell : part.cells()) {
            for (Side side : part.sides()) {
                for (PlannedClient client : clients(cell, side, timeline)) {
                    if (client.startMillis() >= untilMillis) {
                        continue;
                    }
                    Optional<Long> late = client.startedIn(jvms.get(Jvm.of(cell.client(), side)))
                            .map(millis -> millis - client.startMillis());
                    if (late.isEmpty()) {
                        failures.add(client.instance() + " did not start");
                    } else if (late.get() > START_DIFFERENCE_MAX_MILLIS) {
                        failures.add(client.instance() + " started " + late.get() + " ms late");
                    }
                }
            }
        }
        return failures;
    }

    Stream<Send> sends() {
        return jvms.values().stream().flatMap(jvm -> jvm.sends().stream());
    }

    Stream<Receipt> receipts() {
        return jvms.values().stream()
                .flatMap(jvm -> jvm.receipts().stream())
                .map(receipt -> receipt.withBroker(deployment.brokerOf(receipt)));
    }
}
