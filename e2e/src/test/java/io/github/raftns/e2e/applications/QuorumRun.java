package io.github.raftns.e2e.applications;

import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.applications.QuorumSide.Servers;
import io.github.raftns.lab.comparison.Counts;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.PacketFilter;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.PlannedClient;
import io.github.raftns.lab.rocketmq.PlannedClient.Interval;
import io.github.raftns.lab.rocketmq.PlannedClient.Role;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plays a part of the comparison in which the third of three servers loses its quorum, under stock, under the default
 * of {@code raft.withoutQuorum} and under {@code follow-brokers}. All clients have their default timers, and begin at
 * that server.
 *
 * <p>Once the node has noticed, the broker moves to another port. Then new producers and consumer groups start, and
 * the fault lasts for four more of their polls.
 */
final class QuorumRun {
    /** Lists the faults. */
    enum Fault {
        /** The other two servers are killed. */
        LOST_MAJORITY,
        /** The other two servers cannot exchange packets with it. Brokers and clients reach all three. */
        CUT_OFF_NODE
    }

    private enum Kind {
        /** Runs from before the fault. Its consumer also subscribes to a topic that does not exist. */
        RUNNING(Role.CONSUMER_WITH_MISSING_TOPIC),
        /** Starts during the fault. Its consumer fails each message once, so only retries count as read. */
        NEW(Role.RETRYING_CONSUMER);

        private final Role consumer;

        Kind(Role consumer) {
            this.consumer = consumer;
        }
    }

    /** Names one producer and one consumer group, which have a topic of their own. */
    private record Application(Kind kind, Client client, Servers servers) {
        /** A client polls its topics in the order of a hash set. This name comes after those that have no route. */
        String topic() {
            String stem = kind + "-" + client + "-" + servers + "-";
            return IntStream.iterate(0, number -> number + 1)
                    .mapToObj(number -> stem + number)
                    .filter(name -> List.copyOf(new HashSet<>(List.of("TBW102", PlannedClient.MISSING_TOPIC, name)))
                                    .indexOf(name)
                            == 2)
                    .findFirst()
                    .orElseThrow();
        }

        /** The applications of one JVM share this topic. */
        String warmUpTopic() {
            return "warm-up-" + kind + "-" + client;
        }

        Application underStock() {
            return new Application(kind, client, Servers.STOCK);
        }
    }

    private static final List<Client> CLIENTS = List.of(Client.V4_7_1, Client.V4_9_7, Client.V5_5_1);
    private static final long POLL_PERIOD_MILLIS = 30_000;
    private static final long MARGIN_MILLIS = 10_000;
    private static final long FAULT_AFTER_MOVE_MILLIS = 4 * POLL_PERIOD_MILLIS;

    private final Lab lab;
    private final Fault fault;
    private final List<LabNetwork.Host> hosts;
    private final Map<Servers, QuorumSide> sides = new EnumMap<>(Servers.class);
    private final Map<Path, StockApplication> jvmByPlan = new HashMap<>();
    private final List<Application> applications = Stream.of(Kind.values())
            .flatMap(kind -> CLIENTS.stream()
                    .flatMap(client ->
                            Stream.of(Servers.values()).map(servers -> new Application(kind, client, servers))))
            .toList();
    private long movedMillis;
    private long faultEndMillis = Long.MAX_VALUE;

    /** @param secondLab is for the second cluster, since a lab has directories for one */
    QuorumRun(Lab lab, Lab secondLab, LabNetwork network, Fault fault) throws InterruptedException {
        this.lab = lab;
        this.fault = fault;
        hosts = List.of(network.host(), network.host(), network.host());
        List<String> topics = Stream.concat(
                        applications.stream().map(Application::topic),
                        applications.stream().map(Application::warmUpTopic).distinct())
                .toList();
        for (Servers servers : Servers.values()) {
            Lab own = servers == Servers.RAFTNS_FOLLOWING_BROKERS ? secondLab : lab;
            sides.put(servers, new QuorumSide(own, servers, hosts, network.ownAddress(), topics));
        }
        for (Kind kind : Kind.values()) {
            for (Client client : CLIENTS) {
                // With the subscription in each pull, a restarted broker need not wait for the consumer's next
                // heartbeat.
                ApplicationSpec spec = ApplicationSpec.of(client.label(), "")
                        .withFlags("-Dlab.postSubscription=true")
                        .following(warmUpPlan(kind, client), plan(kind, client));
                jvmByPlan.put(
                        plan(kind, client),
                        StockApplication.start(lab, spec, network.host().wrapper()));
            }
        }
    }

    /** Writes the table of the applications to that file, and returns what has failed. */
    List<String> play(Path table) throws IOException, InterruptedException {
        warmUp();
        start(Kind.RUNNING);
        awaitAll(
                "traffic before the fault",
                each -> each.kind() == Kind.NEW || firstReadMillis(each).isPresent());
        List<PacketFilter> filters = new ArrayList<>();
        if (fault == Fault.CUT_OFF_NODE) {
            filters.add(PacketFilter.dropBetween(hosts.subList(0, 2), hosts.subList(2, 3)));
        } else {
            for (QuorumSide side : sides.values()) {
                side.killMajority();
            }
        }
        moveBrokers();
        start(Kind.NEW);
        DueTime.await(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(FAULT_AFTER_MOVE_MILLIS));

        faultEndMillis = System.currentTimeMillis();
        for (PacketFilter filter : filters) {
            filter.remove();
        }
        sides.values().forEach(QuorumSide::restartServers);
        awaitAll("all messages of the fault", each -> traffic(each).lost().isEmpty());

        Files.createDirectories(table.getParent());
        Files.write(table, table());
        return applications.stream().flatMap(each -> failures(each).stream()).toList();
    }

    /**
     * This is worse than stock, and docs/reference/guarantees.md says so: the node sends its clients away, and they try
     * the lost nodes before they return.
     */
    private long detourMillis(Application application) {
        return fault == Fault.LOST_MAJORITY && application.servers() == Servers.RAFTNS ? 2 * POLL_PERIOD_MILLIS : 0;
    }

    private void moveBrokers() throws InterruptedException {
        sides.values().forEach(QuorumSide::awaitThirdServerWithoutLeader);
        for (QuorumSide side : sides.values()) {
            side.moveBroker();
        }
        for (QuorumSide side : sides.values()) {
            side.awaitBrokerAt(2);
        }
        movedMillis = System.currentTimeMillis();
    }

    /**
     * Passes a message through each JVM, by way of the stock servers. On a busy machine, a JVM that has yet to load its
     * classes starts clients many seconds late, and their first requests time out under any server.
     */
    private void warmUp() throws IOException {
        List<HostPort> stock = sides.get(Servers.STOCK).addressesFromTheThird();
        for (Application each : applications) {
            if (each.servers() == Servers.STOCK) {
                PlannedClient.write(
                        warmUpPlan(each.kind(), each.client()), PlannedClient.warmingUp(each.warmUpTopic(), stock));
            }
        }
        awaitAll(
                "a first message in each JVM",
                each -> jvmOf(each).receipts().stream()
                        .anyMatch(receipt -> receipt.topic().equals(each.warmUpTopic())));
    }

    private void start(Kind kind) throws IOException {
        long now = System.currentTimeMillis();
        for (Client client : CLIENTS) {
            PlannedClient.write(
                    plan(kind, client),
                    Stream.of(Servers.values())
                            .map(servers -> new Application(kind, client, servers))
                            .flatMap(each -> clients(each, now).stream())
                            .toList());
        }
    }

    private List<PlannedClient> clients(Application application, long startMillis) {
        String topic = application.topic();
        return Stream.of(application.kind().consumer, Role.FREE_PRODUCER)
                .map(role -> new PlannedClient(
                        startMillis,
                        role,
                        topic,
                        topic + "-" + role,
                        sides.get(application.servers()).addressesFromTheThird(),
                        topic,
                        Interval.NEVER,
                        Long.MAX_VALUE))
                .toList();
    }

    private Path plan(Kind kind, Client client) {
        return lab.directory("plans").resolve(kind + "-" + client + ".log");
    }

    private Path warmUpPlan(Kind kind, Client client) {
        return lab.directory("plans").resolve("warm-up-" + kind + "-" + client + ".log");
    }

    private StockApplication jvmOf(Application application) {
        return jvmByPlan.get(plan(application.kind(), application.client()));
    }

    private void awaitAll(String what, Predicate<Application> condition) {
        await(what)
                .atMost(Deployment.START_TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> applications.stream().filter(condition.negate()).toList(), List::isEmpty);
    }

    /** Returns the sends that began before the fault ended. */
    private Traffic traffic(Application application) {
        return Traffic.ofTopic(jvmOf(application), application.topic()).begunBetween(0, faultEndMillis);
    }

    /** Returns how long after the broker's move a message was read that had been sent after it. */
    private OptionalLong firstReadMillis(Application application) {
        Traffic recent = traffic(application).begunBetween(movedMillis, Long.MAX_VALUE);
        Map<String, Receipt> reads = recent.firstReads();
        return recent.acknowledged().stream()
                .filter(send -> reads.containsKey(send.id()))
                .mapToLong(send -> reads.get(send.id()).millis() - movedMillis)
                .min();
    }

    /** A running application has the broker's former address until its next poll. Failed sends count from then on. */
    private int failedSends(Application application) {
        long fromMillis = application.kind() == Kind.RUNNING ? polledMillis(application) : movedMillis;
        return traffic(application)
                .begunBetween(fromMillis, Long.MAX_VALUE)
                .failed()
                .size();
    }

    private long polledMillis(Application application) {
        return movedMillis + POLL_PERIOD_MILLIS + detourMillis(application) + MARGIN_MILLIS;
    }

    /** Counts those that were sent after every client had polled again. */
    private int lateMessages(Application application) {
        Traffic traffic = traffic(application);
        Map<String, Receipt> reads = traffic.firstReads();
        return traffic.countSince(
                        polledMillis(application), send -> reads.get(send.id()).millis() - send.endMillis())
                .of(Counts.Kind.LATE);
    }

    private boolean hasStarted(Application application) {
        return clients(application, 0).stream()
                .allMatch(client -> client.startedIn(jvmOf(application))
                        .filter(millis -> millis < faultEndMillis)
                        .isPresent());
    }

    private List<String> failures(Application application) {
        List<String> failures = new ArrayList<>();
        if (!hasStarted(application)) {
            failures.add(application + " did not start");
        }
        if (failedSends(application) > failedSends(application.underStock())) {
            failures.add(application + " failed more sends than under stock");
        }
        if (application.kind() == Kind.RUNNING && lateMessages(application) > lateMessages(application.underStock())) {
            failures.add(application + " read more messages late than under stock");
        }
        long limit = firstReadMaxMillis(application);
        if (firstReadMillis(application).orElse(Long.MAX_VALUE) > limit) {
            failures.add(application + " read nothing within " + limit + " ms");
        }
        return failures;
    }

    /**
     * Under any server, an application may just miss a registration of the broker, and then waits for its next poll.
     */
    private long firstReadMaxMillis(Application application) {
        long underStock = firstReadMillis(application.underStock()).orElseThrow();
        long polls = Math.max(underStock, POLL_PERIOD_MILLIS) + detourMillis(application);
        return Math.min(polls + MARGIN_MILLIS, faultEndMillis - movedMillis);
    }

    private List<String> table() {
        List<String> lines = new ArrayList<>(List.of(
                "The fault ended %s ms after the brokers had moved.".formatted(faultEndMillis - movedMillis),
                "",
                "| application | client | servers | started | acknowledged | failed | late | first read, ms |",
                "|---|---|---|---|---|---|---|---|"));
        applications.forEach(each -> lines.add("| %s | %s | %s | %s | %s | %s | %s | %s |"
                .formatted(
                        each.kind(),
                        each.client().label(),
                        each.servers(),
                        hasStarted(each),
                        traffic(each).acknowledged().size(),
                        failedSends(each),
                        lateMessages(each),
                        firstReadMillis(each).orElse(-1))));
        return lines;
    }
}
