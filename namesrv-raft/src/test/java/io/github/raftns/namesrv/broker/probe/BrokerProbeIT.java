package io.github.raftns.namesrv.broker.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.namesrv.testing.BlackHole;
import io.github.raftns.namesrv.testing.ListeningBroker;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real sockets and a clock that the test moves: only Netty's own time limit of a dial is real. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
class BrokerProbeIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Duration REDIAL = Duration.ofSeconds(15);

    private static EventLoops loops;

    private final ManualTime time = new ManualTime();
    private ListeningBroker broker;
    private RpcClient client;
    private BrokerProbe probe;

    @BeforeAll
    static void start() {
        loops = EventLoops.start("probe-test", 2);
    }

    @AfterAll
    static void stop() {
        loops.close();
    }

    @BeforeEach
    void listen() throws IOException {
        broker = new ListeningBroker();
        open(ClientLimits.defaults());
    }

    private void open(ClientLimits limits) {
        client = new RpcClient(loops, time, limits);
        probe = new BrokerProbe(client, time, time, REDIAL);
    }

    @AfterEach
    void close() throws IOException {
        probe.close();
        client.close();
        broker.close();
    }

    private CompletableFuture<ProbeResult> ask(String address, Duration timeout) {
        return probe.ask(new BrokerAddress(address), timeout).toCompletableFuture();
    }

    private CompletableFuture<ProbeResult> ask() {
        return ask(broker.address(), TIMEOUT);
    }

    private static ProbeResult result(CompletableFuture<ProbeResult> asked) {
        return asked.orTimeout(30, TimeUnit.SECONDS).join();
    }

    /** Sends a probe, and lets it time out once it has arrived. */
    private void askInVain() {
        CompletableFuture<ProbeResult> asked = ask();
        broker.next();
        time.advance(TIMEOUT);
        assertThat(result(asked)).isEqualTo(ProbeResult.SILENT);
    }

    @Test
    void anIpv6AddressNeedsNoBrackets() throws IOException {
        try (ListeningBroker other = ListeningBroker.onIpv6()) {
            other.answering(true);

            assertThat(result(ask(other.address(), TIMEOUT))).isEqualTo(ProbeResult.ANSWERED);
        }
    }

    @Test
    void aProbeOnANewConnectionNeitherUsesNorClosesTheKeptOne() {
        broker.answering(true);
        assertThat(result(ask())).isEqualTo(ProbeResult.ANSWERED);

        var fresh = probe.askOnNewConnection(new BrokerAddress(broker.address()), TIMEOUT);

        assertThat(result(fresh.toCompletableFuture())).isEqualTo(ProbeResult.ANSWERED);
        assertThat(result(ask())).isEqualTo(ProbeResult.ANSWERED);
        assertThat(broker.connections()).isEqualTo(2);
    }

    @Test
    void anAnswerIsAnAnswerThoughItSaysThatTheProbeIsUnknown() {
        broker.answering(true);
        for (int i = 0; i < 5; i++) {
            assertThat(result(ask())).isEqualTo(ProbeResult.ANSWERED);
            assertThat(broker.next()).contains("\"code\":46,");
        }
        assertThat(broker.connections()).isEqualTo(1);
        assertThat(probe.size()).isEqualTo(1);
    }

    @Test
    void aProbeOfAClosedPortIsRefused() throws IOException {
        broker.answering(true);
        assertThat(result(ask())).isEqualTo(ProbeResult.ANSWERED);
        broker.close();
        assertThat(result(ask())).isEqualTo(ProbeResult.REFUSED);
        assertThat(probe.size()).isZero();
    }

    @Test
    void anAddressThatAcceptsConnectionsWithoutAnsweringIsSilent() throws IOException {
        askInVain();
        askInVain();
        assertThat(broker.connections()).isEqualTo(1);

        try (ServerSocket stopped = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            CompletableFuture<ProbeResult> asked = ask("127.0.0.1:" + stopped.getLocalPort(), TIMEOUT);
            await().until(() -> probe.size() == 2); // the kernel accepts, as it does for a paused process
            await().until(() -> time.pending() == 1); // the connection is made, and the probe is sent
            time.advance(TIMEOUT);
            assertThat(result(asked)).isEqualTo(ProbeResult.SILENT);
        }
    }

    @Test
    void anAddressThatTakesNoConnectionAndRefusesNoneIsUnreachable() throws IOException {
        try (BlackHole hole = new BlackHole()) {
            CompletableFuture<ProbeResult> brief = ask(hole.address(), TIMEOUT);
            CompletableFuture<ProbeResult> patient = ask(hole.address(), TIMEOUT.multipliedBy(10));
            time.advance(TIMEOUT);
            assertThat(brief).isCompletedWithValue(ProbeResult.UNREACHABLE);
            assertThat(result(patient)).as("of a dial that Netty gave up").isEqualTo(ProbeResult.UNREACHABLE);
            assertThat(probe.size()).isZero();
        }
    }

    @Test
    void aHostThatComesBackIsFoundByTheNextDialOfTheSameProbe() {
        // Repeats if the first dial has timed out by the real clock before the test advanced its own.
        await().until(() -> resultOfTwoDials() == ProbeResult.SILENT);
    }

    private ProbeResult resultOfTwoDials() throws IOException {
        try (BlackHole hole = new BlackHole()) {
            CompletableFuture<ProbeResult> asked = ask(hole.address(), TIMEOUT);
            hole.open();
            time.advance(ProbeConnection.DIAL);
            await().until(() -> asked.isDone() || probe.size() == 1);
            time.advance(TIMEOUT);
            return result(asked);
        }
    }

    @Test
    void twoProbesThatShareADialBothWaitForIt() {
        await().until(this::bothFindWhoComesBack);
    }

    private boolean bothFindWhoComesBack() throws IOException {
        try (BlackHole hole = new BlackHole()) {
            CompletableFuture<ProbeResult> first = ask(hole.address(), TIMEOUT);
            CompletableFuture<ProbeResult> second = ask(hole.address(), TIMEOUT);
            hole.open();
            time.advance(ProbeConnection.DIAL);
            await().until(() -> (first.isDone() && second.isDone()) || probe.size() == 1);
            time.advance(TIMEOUT);
            return result(first) == ProbeResult.SILENT && result(second) == ProbeResult.SILENT;
        }
    }

    @Test
    void anInvalidAddressIsUnreachable() {
        for (String address : new String[] {"nonsense", "127.0.0.1:", "127.0.0.1:99999", ":1", "\u0000:1"}) {
            assertThat(result(ask(address, TIMEOUT))).as(address).isEqualTo(ProbeResult.UNREACHABLE);
        }
        assertThat(result(ask(broker.address(), Duration.ZERO))).isEqualTo(ProbeResult.UNREACHABLE);
    }

    @Test
    void aBrokerThatDisconnectedIsDialledAgain() {
        broker.answering(true);
        for (int i = 1; i <= 20; i++) {
            assertThat(result(ask())).isEqualTo(ProbeResult.ANSWERED);
            assertThat(broker.connections()).isEqualTo(i);
            broker.hangUp();
        }
    }

    @ParameterizedTest
    @CsvSource({"0, ANSWERED", "1, REJECTED", "2, ANSWERED", "3, ANSWERED", "16, ANSWERED"})
    void onlyASystemErrorShowsThatTheBrokerHasLoggedTheProbe(int code, ProbeResult expected) {
        broker.answeringWith(code);

        assertThat(result(ask())).isEqualTo(expected);
    }

    @Test
    void aBrokerThatEnforcesTlsGetsOneRequestAndKeepsNoConnection() {
        broker.enforcingTls();

        CompletableFuture<ProbeResult> asked = ask(broker.address(), Duration.ofHours(1));
        await().until(() -> broker.connections() == 2);
        await().until(() -> {
            time.advance(ProbeConnection.PROXY_CLOSE);
            return asked.isDone();
        });

        assertThat(result(asked)).isEqualTo(ProbeResult.CLOSED);
        assertThat(broker.pending()).hasSize(1);
        await().until(() -> broker.open() == 0);
    }

    @Test
    void aProxyThatClosesEveryConnectionByItselfIsUnreachable() {
        askInVain();
        CompletableFuture<ProbeResult> asked = ask();
        broker.next();
        broker.hangUp(); // a close of the reused connection shows nothing about the broker's present state
        broker.next();
        broker.hangUp();
        await().until(() -> broker.connections() == 3);
        broker.hangUp();

        assertThat(result(asked)).isEqualTo(ProbeResult.UNREACHABLE);
        assertThat(broker.connections()).isEqualTo(3);
    }

    @Test
    void aBrokerThatDiesWithTheProbeUnansweredIsFoundToRefuse() throws IOException {
        CompletableFuture<ProbeResult> asked = ask();
        broker.next();
        broker.close();

        assertThat(result(asked)).isEqualTo(ProbeResult.REFUSED);
    }

    @Test
    void aSilentConnectionIsReplacedAndEachTimeLater() {
        long begin = time.nanoTime();
        while (broker.connections() < 2) {
            askInVain();
        }
        assertThat(Duration.ofNanos(time.nanoTime() - begin)).isEqualTo(REDIAL.plus(TIMEOUT));
        await().until(() -> broker.open() == 1);

        for (int i = 0; i < 360; i++) {
            askInVain();
            time.advance(Duration.ofSeconds(9));
        }
        assertThat(broker.connections()).as("connections in an hour").isBetween(7, 9);
        await().until(() -> broker.open() <= 1);

        broker.answering(true);
        assertThat(result(ask())).isEqualTo(ProbeResult.ANSWERED);
        broker.next();
        broker.answering(false);
        int before = broker.connections();
        askInVain();
        time.advance(REDIAL);
        askInVain();
        askInVain();
        assertThat(broker.connections()).as("after an answer").isEqualTo(before + 1);
    }

    @Test
    void aLateAnswerIsNoAnswerToTheNextProbe() throws IOException {
        askInVain();
        CompletableFuture<ProbeResult> next = ask();
        broker.next();
        CompletableFuture<ProbeResult> last = ask();
        broker.next();
        broker.answer(0);
        broker.answer(1);

        assertThat(result(last)).isEqualTo(ProbeResult.ANSWERED);
        assertThat(next).isNotDone();
        time.advance(TIMEOUT);
        assertThat(result(next)).isEqualTo(ProbeResult.SILENT);
    }

    @Test
    void concurrentProbesShareOneConnection() {
        broker.answering(true);
        for (int i = 1; i <= 5; i++) {
            List<CompletableFuture<ProbeResult>> asked = new ArrayList<>();
            for (int j = 0; j < 100; j++) {
                asked.add(ask());
            }
            assertThat(asked).allMatch(one -> result(one) == ProbeResult.ANSWERED);
            assertThat(broker.connections()).isEqualTo(i);
            broker.hangUp();
            await().until(() -> probe.size() == 0);
        }
    }

    @Test
    void aConnectionThatTakesNoMoreProbesIsSilentAndIsKept() {
        open(ClientLimits.defaults().withPendingMax(2));
        CompletableFuture<ProbeResult> first = ask();
        broker.next();
        CompletableFuture<ProbeResult> second = ask();
        broker.next();
        assertThat(result(ask())).isEqualTo(ProbeResult.SILENT);
        assertThat(List.of(first, second)).noneMatch(CompletableFuture::isDone);
        assertThat(broker.connections()).isEqualTo(1);
    }

    @Test
    void onlyWhatIsToBeKeptIsKept() throws IOException {
        broker.answering(true);
        try (ListeningBroker other = new ListeningBroker();
                BlackHole hole = new BlackHole()) {
            other.answering(true);
            assertThat(result(ask())).isEqualTo(ProbeResult.ANSWERED);
            assertThat(result(ask(other.address(), TIMEOUT))).isEqualTo(ProbeResult.ANSWERED);
            CompletableFuture<ProbeResult> dialling = ask(hole.address(), TIMEOUT);
            assertThat(probe.size()).isEqualTo(2);

            probe.keepOnly(Set.of(new BrokerAddress(broker.address())));
            await().until(() -> other.open() == 0);
            assertThat(dialling).as("the dial").isCompletedWithValue(ProbeResult.UNREACHABLE);
            assertThat(probe.size()).isEqualTo(1);
            assertThat(broker.open()).isEqualTo(1);

            assertThat(result(ask(other.address(), TIMEOUT))).isEqualTo(ProbeResult.ANSWERED);
            assertThat(other.connections()).isEqualTo(2);
        }
    }

    @Test
    void closingIsFinal() {
        broker.answering(true);
        assertThat(result(ask())).isEqualTo(ProbeResult.ANSWERED);
        probe.close();
        await().until(() -> broker.open() == 0);

        assertThat(result(ask())).isEqualTo(ProbeResult.UNREACHABLE);
        assertThat(broker.connections()).isEqualTo(1);
        assertThat(probe.size()).isZero();
    }
}
