package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.Rounds.assertWithinPromise;
import static io.github.raftns.e2e.it.BrokerScenario.createTopic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.faults.LivenessLab.Role;
import io.github.raftns.lab.node.LogEvents;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.ResourceHolder;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.model.StockTiming;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that dead brokers leave the routes long before their leases end and that live ones never do, while node and stock
 * broker processes are paused, killed and cut off.
 *
 * <p>All scenarios share one cluster, because starting brokers takes most of the time. {@link LivenessLab} polls all
 * routes throughout. {@code -Draftns.rounds} sets the number of rounds. Needs root. With {@code -Draftns.full} it is
 * the benchmark of the promised times, and needs a machine that runs nothing else.
 */
@Tag(Group.FAULTS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(300)
final class LivenessE2E {
    private static final String ROUNDS = "io.github.raftns.e2e.Rounds#numbers";
    private static final String ROUND = "round {0}";

    /** The promised time in which a broker that hangs or is cut off is closed for sending in all routes. */
    private static final Duration FENCED_WITHIN = Duration.ofSeconds(12);

    private static final Duration BACK_WITHIN = Duration.ofSeconds(1);
    private static final Duration GONE_WITHIN = Duration.ofSeconds(4);
    /** The time in which a dead broker is removed after a full restart: ten seconds of refusals, and two more. */
    private static final Duration REFUSED_WITHIN = Duration.ofSeconds(12);

    /** Half a lease. If a broker was heard within this time, its lease does not end during a round. */
    private static final Duration HEARD = Duration.ofSeconds(60);

    /** Longer than the longest registration period of the test's brokers. */
    private static final Duration QUIET = Duration.ofSeconds(35);

    private static final Duration QUIET_TIMEOUT = Duration.ofMinutes(4);
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(60);

    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration STOPPED = LivenessLab.ANNOUNCED.plusSeconds(3);
    private static final Duration STUCK = Duration.ofSeconds(30);

    /** A column of {@code ss}. */
    private static final int LOCAL_ADDRESS = 2;

    private static final String PAIRS_TOPIC = "OfThePair";
    private static final Pattern PROBED = Pattern.compile(
            "^(?!.*RequestCode Distribution).*(code=|request type )(46|20001)\\b|channelActive|channelRegistered");
    /** Matches the line in which a 5.5.0 broker counts a second's requests by code. A busy broker logs it anyway. */
    private static final Pattern COUNTED = Pattern.compile("RequestCode Distribution: \\{46:\\d+\\}");

    /** Matches what a broker logs when a node probes it on its channel. */
    private static final Pattern ASKED = Pattern.compile("request type 20001 not supported");

    private final long opened = System.nanoTime();
    private LivenessLab lab;
    private RaftnsNode cut; // the node whose connections were cut last, or null
    private long registrations; // how often the undialable broker had registered with that node when that round ended
    private int topics;

    /** Waits for the log entries that the brokers' starts cause, so that any test can run first. */
    @BeforeAll
    @Timeout(1_200)
    void start() throws Exception {
        lab = LivenessLab.open();
        // A slave first copies its master's topics a minute after its start, and registers them at its next period.
        lab.broker(Role.SLAVE).awaitLogged(Pattern.compile("Update slave topic config from master"), 1, QUIET_TIMEOUT);
        awaitQuiet();
    }

    /** Clears the events, so that a round that failed early does not fail the next one too. */
    @AfterEach
    void forgetPastEvents() {
        lab.forgetPastEvents();
    }

    @AfterAll
    void end() throws Exception {
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    @Order(0)
    @Timeout(1_200)
    void steadyHeartbeatsOfEveryFormOfRegistrationWriteNothing() throws Exception {
        Duration steady = TestJvm.isFullForm() ? Duration.ofMinutes(10) : Duration.ofSeconds(10);
        List<Long> before = lab.cluster().appliedIndexes();
        long linesBefore = linesOfProbes();
        long askedBefore = lab.broker(Role.UNDIALABLE).linesLogged(ASKED);
        long countedBefore = lab.broker(Role.HUNG_5).linesLogged(COUNTED);
        // the broker has logged at least the connections of the first probes
        assertThat(linesBefore).as("what is looked for is logged").isPositive();
        lab.goOn(steady);
        List<Long> after = lab.cluster().appliedIndexes();
        long lines = linesOfProbes() - linesBefore;
        long asked = lab.broker(Role.UNDIALABLE).linesLogged(ASKED) - askedBefore;
        long counted = lab.broker(Role.HUNG_5).linesLogged(COUNTED) - countedBefore;
        String said = "log grew by " + (after.get(0) - before.get(0)) + "; lines in brokers' logs by probing: " + lines;
        lab.figures().count("steady", "entries", after.get(0) - before.get(0));
        lab.figures().value("steady", "extra log lines a day", lines * 86_400.0 / steady.toSeconds());
        lab.figures()
                .value(
                        "steady",
                        "extra lines a day in the traffic statistics of an idle 5.5.0 broker",
                        counted * 86_400.0 / steady.toSeconds());
        lab.figures().round("steady", 1, said);
        assertThat(after).as(said).isEqualTo(before);
        assertThat(asked)
                .as("probes logged by the broker that cannot be dialled")
                .isZero();
        assertThat(lines).as(said).isZero();
        lab.nobodyElseWent(Set.of());
    }

    /** Waits until the Raft log has stopped growing. */
    private void awaitQuiet() throws InterruptedException {
        AtomicLong since = new AtomicLong(System.nanoTime());
        AtomicReference<List<Long>> last = new AtomicReference<>(lab.cluster().appliedIndexes());
        await("an end of the news")
                .atMost(QUIET_TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    List<Long> now = lab.cluster().appliedIndexes();
                    if (!now.equals(last.getAndSet(now))) {
                        since.set(System.nanoTime());
                    }
                    return since(since.get()).compareTo(QUIET) > 0;
                });
    }

    /**
     * Counts the log lines that probes have caused on one broker of each version. Both register every 30 s and are
     * probed in between. The 4.9.7 broker logs as it does in a real installation.
     */
    private long linesOfProbes() throws IOException {
        long lines = 0;
        for (Role role : List.of(Role.HUNG_4, Role.HUNG_5)) {
            lines += lab.broker(role).linesLogged(PROBED);
        }
        return lines;
    }

    private boolean guardIsOff(long sinceNanos) {
        return LogEvents.isSelfPreservationOff(lab.events(sinceNanos));
    }

    /** Runs second, because brokers that later tests restart or cut off cause log entries for a while. */
    @ParameterizedTest(name = ROUND)
    @MethodSource(ROUNDS)
    @Order(2)
    void nobodyIsRemovedOrFencedAndNothingIsLoggedWhileLeadershipGoesRound(int round) throws Exception {
        lab.ready();
        List<RaftnsNode> nodes = lab.cluster().nodes();
        long changesBefore = changes();
        long before = lab.leader().meters().appliedIndex();
        int transfers = 0;
        long begun = System.nanoTime();
        for (RaftnsNode node : nodes) {
            if (node.id() == lab.leader().id()) {
                continue;
            }
            lab.cluster().transferLeadership(node, WAIT_LIMIT);
            transfers++;
            // gives the new leader time for heartbeats and reports, and to misjudge a broker that it has not heard
            lab.goOn(Duration.ofSeconds(2));
        }
        lab.goOn(Duration.ofSeconds(4));
        long grown = lab.leader().meters().appliedIndex() - before;
        lab.figures().count("leader transfer", "entries", grown);
        lab.figures()
                .round(
                        "leader transfer",
                        round,
                        transfers + " transfers in " + since(begun).toMillis() + " ms; " + grown + " entries applied");
        lab.nobodyElseWent(Set.of());
        assertThat(grown)
                .as("entries; %d registrations changed something", changes() - changesBefore)
                .isZero();
    }

    /**
     * Applies several faults at once. Brokers are paused, cut off or collecting garbage, and a slave acts for its
     * paused master. Self-preservation must protect a whole broker cluster.
     */
    @ParameterizedTest(name = ROUND)
    @MethodSource(ROUNDS)
    @Order(3)
    void hungBrokersAreFencedAndComeBackWhilePausesAndAWholeClusterAreSpared(int round) throws Exception {
        if (round == 1) {
            createTopic(lab.broker(Role.MASTER), PAIRS_TOPIC);
        }
        bothServe(WAIT_LIMIT);
        lab.allAreIn();
        await("no guard of a round before").atMost(WAIT_LIMIT).until(() -> guardIsOff(opened));
        lab.awaitHeard(List.of(Role.FAR_4, Role.FAR_5, Role.GUARDED_A, Role.GUARDED_B), HEARD);
        long begun = System.nanoTime();
        long toldBefore = lab.broker(Role.SLAVE).linesLogged(told(1));
        long changesBefore = changes();
        Set<Role> fenced = EnumSet.of(Role.HUNG_4, Role.HUNG_5);
        Set<Role> stopped = EnumSet.of(Role.HUNG_4, Role.HUNG_5, Role.UNDIALABLE, Role.MASTER);
        Set<Role> silent = EnumSet.of(Role.HUNG_4, Role.HUNG_5, Role.MASTER);
        Map<Role, Long> since = new EnumMap<>(Role.class);
        Map<Role, Long> until = new EnumMap<>(Role.class);
        try (GarbageCollections pauses =
                GarbageCollections.of(lab.broker(Role.COLLECTING_4), lab.broker(Role.COLLECTING_5))) {
            try {
                since.put(Role.FAR_4, System.nanoTime());
                since.put(Role.FAR_5, System.nanoTime());
                lab.far().cut();
                lab.guarded().cut();
                fenced.addAll(Set.of(Role.FAR_4, Role.FAR_5));
                silent.addAll(fenced);
                for (Role role : stopped) {
                    since.put(role, System.nanoTime());
                    lab.broker(role).process().pause();
                }
                lab.routes().awaitOut(lab.addresses(silent), WAIT_LIMIT);
                assertThat(RawClient.route(lab.leader().address(), LivenessLab.CLUSTER, ASK_TIMEOUT)
                                .body())
                        .as("hung masters stay readable")
                        .contains(lab.address(Role.HUNG_4), lab.address(Role.HUNG_5));
                theSlaveActs();
                lab.broker(Role.SLAVE).awaitLogged(told(1), toldBefore + 1, WAIT_LIMIT);
                await("the guard").atMost(WAIT_LIMIT).until(() -> !guardIsOff(begun));
                // the brokers stay cut off for longer than a fence would take
                lab.goOn(FENCED_WITHIN.minus(since(begun)).plusSeconds(1));
            } finally {
                until.put(Role.FAR_4, System.nanoTime());
                until.put(Role.FAR_5, System.nanoTime());
                lab.far().heal();
                lab.guarded().heal();
                for (Role role : stopped) {
                    if (since.containsKey(role)) {
                        until.put(role, System.nanoTime());
                        lab.broker(role).process().resume();
                    }
                }
            }
            lab.allAreIn();
            bothServe(WAIT_LIMIT);
            pauses.end();
            StringBuilder said = new StringBuilder();
            for (Role role : silent) {
                Duration out = lab.routes().latest(lab.address(role), false, since.get(role));
                Duration in = lab.routes().latest(lab.address(role), true, until.get(role));
                lab.figures().time("hung " + role, "closed for sending", out);
                lab.figures().time("hung " + role, "back", in);
                said.append(role)
                        .append(" out ")
                        .append(out.toMillis())
                        .append(" ms, back ")
                        .append(in.toMillis())
                        .append(" ms; ");
            }
            said.append("collections ")
                    .append(pauses.count())
                    .append(", longest ")
                    .append(pauses.longest().toMillis())
                    .append(" ms");
            lab.figures().round("hung, cut off, collecting, acting, guarded", round, said.toString());
            for (Role role : fenced) {
                String address = lab.address(role);
                assertWithinPromise(
                        role + " closed for sending",
                        lab.routes().latest(address, false, since.get(role)),
                        FENCED_WITHIN);
                assertWithinPromise(
                        role + " back in all routes",
                        lab.routes().latest(address, true, until.get(role)),
                        role == Role.FAR_5 ? StockTiming.DEFAULT_RECONNECT : BACK_WITHIN);
                assertThat(lab.events(begun).stream()
                                .filter(event -> event.isAbout(address))
                                .map(LogEvents.Event::name)
                                .toList())
                        .as("%s keeps its registration", role)
                        .containsExactly("fence", "unfence");
            }
            assertThat(lab.events(begun))
                    .as("a stock broker that cannot be dialled is not probed, and so not fenced")
                    .noneMatch(event -> event.isAbout(lab.address(Role.UNDIALABLE)));
            assertWithinPromise(
                    "its own timeout, and two seconds",
                    lab.routes().latest(lab.address(Role.MASTER), false, since.get(Role.MASTER)),
                    LivenessLab.ANNOUNCED.plusSeconds(2));
        }
        await("the guard's own end").atMost(WAIT_LIMIT).until(() -> guardIsOff(begun));
        assertThat(lab.events(begun).stream()
                        .filter(event -> event.name().equals("guard"))
                        .map(event -> event.line().replaceAll(".*state=(\\w+).*", "$1"))
                        .toList())
                .containsExactly("on", "off");
        assertThat(changes() - changesBefore)
                .as(
                        "registrations that changed something: the master alone was removed, for it had announced a short timeout")
                .isLessThanOrEqualTo(4L * lab.cluster().nodes().size());
        lab.nobodyElseWent(silent);
    }

    /** Counts the registrations that have changed the state, on all nodes together. */
    private long changes() throws InterruptedException {
        long changes = 0;
        for (RaftnsNode node : lab.cluster().nodes()) {
            changes += node.meters().changes();
        }
        return changes;
    }

    private static Pattern told(int id) {
        return Pattern.compile("min broker id changed, prev -?\\d+, new " + id + "\\b");
    }

    private void theSlaveActs() {
        String inItsPlace = "\"brokerAddrs\":{\"0\":\"" + lab.address(Role.SLAVE) + "\"}";
        awaitPairsRoute(body -> body.contains(inItsPlace) && body.contains("\"perm\":4"), WAIT_LIMIT);
    }

    private void bothServe(Duration timeout) {
        String both = "\"brokerAddrs\":{\"0\":\"%s\",\"1\":\"%s\"}"
                .formatted(lab.address(Role.MASTER), lab.address(Role.SLAVE));
        awaitPairsRoute(body -> body.contains(both) && body.contains("\"perm\":6"), timeout);
    }

    private void awaitPairsRoute(Predicate<String> wanted, Duration timeout) {
        for (RaftnsNode node : lab.cluster().nodes()) {
            await("route of the pair by node " + node.id())
                    .atMost(timeout)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(
                            () -> RawClient.route(node.address(), PAIRS_TOPIC, ASK_TIMEOUT)
                                    .body(),
                            wanted);
        }
    }

    @ParameterizedTest(name = ROUND)
    @MethodSource(ROUNDS)
    @Order(4)
    void killedBrokersAreGoneFromAllNodesLongBeforeTheirLeasesEnd(int round) throws Exception {
        lab.allAreIn();
        Set<Role> killed = EnumSet.of(Role.HUNG_4, Role.HUNG_5);
        Map<Role, Long> since = new EnumMap<>(Role.class);
        for (Role role : killed) {
            since.put(role, System.nanoTime());
            lab.broker(role).process().kill();
        }
        try {
            lab.routes().awaitOut(lab.addresses(killed), WAIT_LIMIT);
        } finally {
            for (Role role : killed) {
                lab.broker(role).process().restart();
            }
        }
        StringBuilder said = new StringBuilder();
        for (Role role : killed) {
            Duration gone = lab.routes().latest(lab.address(role), false, since.get(role));
            lab.figures().time("killed " + role, "gone from all nodes", gone);
            said.append(role).append(" gone after ").append(gone.toMillis()).append(" ms; ");
        }
        lab.figures().round("broker killed", round, said.toString());
        for (Role role : killed) {
            assertWithinPromise(
                    role + " gone", lab.routes().latest(lab.address(role), false, since.get(role)), GONE_WITHIN);
        }
        lab.nobodyElseWent(killed);
        lab.allAreIn();
    }

    @ParameterizedTest(name = ROUND)
    @MethodSource(ROUNDS)
    @Order(5)
    void nobodyIsRemovedOrFencedForALeaderThatIsStoppedAndGoesOn(int round) throws Exception {
        lab.ready();
        RaftnsNode leader = lab.leader();
        long begun = System.nanoTime();
        leader.process().pause();
        Duration successor;
        try {
            await("another leader")
                    .atMost(WAIT_LIMIT)
                    .until(() -> lab.cluster()
                            .leader()
                            .filter(other -> other.id() != leader.id())
                            .isPresent());
            successor = since(begun);
            lab.goOn(STOPPED.minus(since(begun)));
        } finally {
            leader.process().resume();
        }
        lab.ready();
        // longer than heartbeat reports, the leader's queries and the disconnect grace take
        lab.goOn(Duration.ofSeconds(4));
        lab.figures().time("leader stopped", "another leader", successor);
        lab.figures()
                .round(
                        "leader stopped",
                        round,
                        "another leader after " + successor.toMillis() + " ms; stopped for " + STOPPED.toSeconds()
                                + " s");
        lab.nobodyElseWent(Set.of());
    }

    @ParameterizedTest(name = ROUND)
    @MethodSource(ROUNDS)
    @Order(6)
    void nobodyIsRemovedForConnectionsThatAreCut(int round) throws Exception {

        lab.ready();
        awaitRegisteredAgain();
        RaftnsNode node =
                lab.cluster().nodes().get(round % lab.cluster().nodes().size());
        int port = node.address().port();
        // The rounds take turns in killing the sockets at the node's end and at the brokers' end.
        String ends = round % 2 == 0 ? "( sport = :" + port + " )" : "( dport = :" + port + " )";
        String closed = Command.run("ss", "-K", "-H", "-t", "-n", "state", "established", ends);
        long connections = closed.lines().count();
        cut = node;
        lab.goOn(Duration.ofSeconds(5));
        registrations = lab.broker(Role.UNDIALABLE).linesLogged(registeredWith(node));
        lab.figures().count("connections cut", "connections", connections);
        lab.figures()
                .round(
                        "connections cut",
                        round,
                        connections + " connections of node " + node.id() + " at "
                                + (round % 2 == 0 ? "its" : "the brokers'") + " end");
        assertThat(connections).isGreaterThan(10);
        lab.nobodyElseWent(Set.of());
    }

    /**
     * Waits until the undialable broker has registered again with the node that was cut last. A stock broker registers
     * only at its period, so faster cuts would leave it with only closed connections, and it would seem dead. The
     * connections that it opens in between, to check which nodes are up, carry no registration.
     */
    private void awaitRegisteredAgain() throws IOException {
        if (cut != null) {
            lab.broker(Role.UNDIALABLE).awaitLogged(registeredWith(cut), registrations + 1, WAIT_LIMIT);
        }
    }

    /** What a broker of 5.5.0 logs when a node has answered its registration. */
    private static Pattern registeredWith(RaftnsNode node) {
        return Pattern.compile("Registering current broker to name server completed.*:"
                + node.address().port() + "\\b");
    }

    @ParameterizedTest(name = ROUND)
    @MethodSource(ROUNDS)
    @Order(7)
    void nobodyIsRemovedOrFencedForALeaderWhoseWritesAreStuck(int round) throws Exception {

        lab.ready();
        RaftnsNode leader = lab.leader();
        StockBroker impatient = lab.broker(Role.IMPATIENT);
        Set<String> connections = connectionsOf(impatient);
        long begun = System.nanoTime();
        Duration successor;
        boolean ended;
        int changes = 0;
        ResourceHolder stuck =
                lab.diskOf(leader).hang(leader.process().current().pid());
        try {
            // registrations now wait for the disk, so brokers time out and close their connections
            while (lab.cluster()
                            .leader()
                            .filter(other -> other.id() != leader.id())
                            .isEmpty()
                    && since(begun).compareTo(STUCK) < 0) {
                topics++;
                changes++;
                createTopic(impatient, "Stuck" + topics);
                lab.goOn(Duration.ofSeconds(1));
            }
            successor = since(begun);
            lab.goOn(STUCK.minus(since(begun)));
            ended = !leader.process().current().isAlive();
        } finally {
            stuck.close();
        }
        if (ended) {
            leader.process().current().awaitExit(WAIT_LIMIT);
            lab.diskOf(leader).awaitReleased();
            leader.process().restart();
        }
        lab.ready();
        lab.goOn(Duration.ofSeconds(3));
        String last = "Stuck" + topics;
        for (RaftnsNode node : lab.cluster().nodes()) {
            await("node " + node.id() + " knows " + last)
                    .atMost(WAIT_LIMIT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() ->
                            RawClient.route(node.address(), last, ASK_TIMEOUT).code() == 0);
        }
        connections.removeAll(connectionsOf(impatient));
        lab.figures().time("leader's writes stuck", "another leader", successor);
        lab.figures().count("leader's writes stuck", "connections closed by the broker", connections.size());
        lab.figures()
                .round(
                        "leader's writes stuck",
                        round,
                        "another leader after " + successor.toMillis() + " ms, "
                                + changes + " changes meanwhile, for which the broker closed " + connections.size()
                                + " connections; the stuck node " + (ended ? "ended itself" : "stayed"));
        assertThat(connections)
                .as("a broker that waits for a second closes what did not answer")
                .isNotEmpty();
        lab.nobodyElseWent(Set.of());
    }

    @ParameterizedTest(name = ROUND)
    @MethodSource(ROUNDS)
    @Order(8)
    void afterTheKillAndRestartOfAllNodesTheLivingStayAndWhoWasKilledMeanwhileGoes(int round) throws Exception {
        lab.ready();
        Role killed = round % 2 == 0 ? Role.HUNG_4 : Role.HUNG_5;
        lab.cluster().killAll();
        lab.broker(killed).process().kill();
        for (RaftnsNode node : lab.cluster().nodes()) {
            lab.diskOf(node).awaitReleased();
        }
        long restarted = System.nanoTime();
        lab.cluster().restartAll();
        lab.ready();
        Duration ready = since(restarted);
        try {
            lab.routes().awaitOut(List.of(lab.address(killed)), WAIT_LIMIT);
            // the broker is fenced after ten seconds of silence, and removed after ten seconds of refusals
            await("its removal")
                    .atMost(WAIT_LIMIT)
                    .until(() -> lab.events(restarted).stream()
                            .anyMatch(event -> event.name().equals("expiry")
                                    && event.line().contains("address=" + lab.address(killed) + " ")
                                    && event.line().contains("cause=REFUSED")));
        } finally {
            lab.broker(killed).process().restart();
        }
        // the promised time counts from the last election before the broker left
        long leads = lab.events(restarted).stream()
                .filter(event ->
                        event.name().equals("leadership") && event.line().contains("role=LEADER"))
                .mapToLong(LogEvents.Event::atNanos)
                .max()
                .orElseThrow(() -> new AssertionError("nobody says that it leads"));
        Duration gone = lab.routes().latest(lab.address(killed), false, leads);
        lab.figures().time("all nodes killed", "ready", ready);
        lab.figures().time("all nodes killed", "killed broker gone since leadership", gone);
        lab.figures()
                .round(
                        "all nodes killed",
                        round,
                        "ready after " + ready.toMillis() + " ms; " + killed + " gone " + gone.toMillis()
                                + " ms after the leadership began");
        assertWithinPromise(killed + " gone", gone, REFUSED_WITHIN);
        lab.allAreIn();
        lab.nobodyElseWent(Set.of(killed));
    }

    /** Returns the local addresses of the broker's established connections. */
    private static Set<String> connectionsOf(StockBroker broker) throws InterruptedException {
        String owner = "pid=" + broker.process().current().pid() + ",";
        return Command.run("ss", "-H", "-t", "-n", "-p", "state", "established")
                .lines()
                .filter(line -> line.contains(owner))
                .map(line -> line.strip().split("\\s+", -1)[LOCAL_ADDRESS])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
