package io.github.raftns.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.agent.client.SendOutcome;
import io.github.raftns.rpc.message.BrokerUse;
import io.github.raftns.rpc.message.ExtensionFields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Plays sends against the rules by which brokers are avoided, one poll at a time. */
final class AvoidanceTest {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final List<String> QUEUES = List.of("a", "a", "b", "b", "c", "c");

    private final AtomicLong nanos = new AtomicLong();
    private final List<String> lines = new ArrayList<>();
    private final AgentLog log = new AgentLog(lines::add, nanos::get);
    private final BrokerMonitor monitor = new BrokerMonitor(nanos::get, () -> {});
    private final BrokerHealth a = monitor.routed("a", "host-a:1");
    private final BrokerHealth b = monitor.routed("b", "host-b:1");
    private final BrokerHealth c = monitor.routed("c", "host-c:1");
    private final List<Long> trialMillis = new ArrayList<>();

    @BeforeEach
    void allBrokersHaveStoredQuickly() {
        Stream.of(a, b, c).forEach(broker -> end(broker, 2, SendOutcome.STORED));
        poll();
    }

    private OptionalInt choose(OptionalInt next) {
        return QueueChoice.of(
                QUEUES, Map.of("a", a, "b", b, "c", c), next, () -> trialMillis.add(nanos.get() / 1_000_000));
    }

    private void poll() {
        nanos.addAndGet(POLL.toNanos());
        Stream.of(a, b, c).forEach(broker -> monitor.routed(broker.name(), broker.address));
        monitor.poll(POLL, log);
    }

    private void end(BrokerHealth broker, long tookMillis, SendOutcome outcome) {
        broker.sendEnded(nanos.get() - Duration.ofMillis(tookMillis).toNanos(), outcome);
    }

    /** Lets a send wait at each of the brokers until it has been seen for this long. */
    private void waitFor(long millis, BrokerHealth... brokers) {
        long start = nanos.get();
        for (long waited = 0; waited <= millis; waited += POLL.toMillis()) {
            for (BrokerHealth broker : brokers) {
                broker.sendWaits(start, waited);
            }
            poll();
        }
    }

    private void fail(int polls, BrokerHealth... brokers) {
        for (int i = 0; i < polls; i++) {
            Stream.of(brokers).forEach(broker -> end(broker, 0, SendOutcome.UNANSWERED));
            poll();
        }
    }

    private void probe(BrokerHealth broker, int polls, boolean answered) {
        for (int waited = 0; !broker.startProbeIfDue(true); waited++) {
            assertThat(waited).as("polls until a probe").isLessThan(11);
            poll();
        }
        IntStream.range(0, polls).forEach(i -> poll());
        broker.probeEnded(answered);
    }

    /** Returns the brokers of one round through the queues by one thread. */
    private String round() {
        StringBuilder brokers = new StringBuilder();
        int next = 0;
        for (int send = 0; send < QUEUES.size(); send++) {
            int queue = choose(OptionalInt.of(next)).orElse(next);
            brokers.append(QUEUES.get(queue));
            next = (queue + 1) % QUEUES.size();
        }
        return brokers.toString();
    }

    @Test
    void aBrokerIsAvoidedOnceASendHasWaitedAFifthOfASecond() {
        waitFor(100, b);
        assertThat(round()).isEqualTo("aabbcc");

        waitFor(200, b);

        assertThat(round()).isEqualTo("aaccaa");
        poll();
        assertThat(lines)
                .containsExactly(
                        "raftns-agent avoids b at host-b:1, because a send has waited 200 ms, where 2 ms are usual.");
    }

    @Test
    void threadsThatSendOnlyOnceSpreadOverAllOtherQueues() {
        waitFor(200, b);

        Map<Integer, Long> sends = IntStream.range(0, 40_000)
                .mapToObj(send -> choose(OptionalInt.empty()).getAsInt())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));

        assertThat(sends).containsOnlyKeys(0, 1, 4, 5);
        assertThat(sends.values()).allMatch(count -> count > 9_000 && count < 11_000);
    }

    @Test
    void aSlowLinkRaisesTheLimit() {
        for (int i = 0; i < 20; i++) {
            end(b, 210, SendOutcome.STORED);
            poll();
        }

        waitFor(500, b);
        assertThat(round()).contains("b");
        waitFor(700, b);
        assertThat(round()).doesNotContain("b");
    }

    @Test
    void aLongQueueAtABrokerThatKeepsStoringIsNoSickness() {
        for (long waited = 0; waited < 900; waited += 100) {
            b.sendWaits(0, waited);
            end(b, 5, SendOutcome.STORED);
            poll();
        }

        assertThat(round()).isEqualTo("aabbcc");
    }

    @Test
    void nothingIsAvoidedWhenAllAreSlowOrAboutToBe() {
        for (long waited = 0; waited <= 1_000; waited += 100) {
            b.sendWaits(0, waited);
            a.sendWaits(0, Math.max(0, waited - 100));
            c.sendWaits(0, Math.max(0, waited - 100));
            poll();
            assertThat(round()).isEqualTo("aabbcc");
        }
        assertThat(lines).isEmpty();
    }

    @Test
    void anAvoidedBrokerIsUsedWhileTheOthersAreAsSick() {
        waitFor(200, b);
        round();

        waitFor(200, a, c);

        assertThat(round()).isEqualTo("aabbcc");
    }

    @Test
    void aBrokerThatAnswersProbesIsPreferredToASilentOne() {
        waitFor(200, b);
        round();
        probe(b, 0, false);

        waitFor(200, a, c);

        assertThat(round()).isEqualTo("aaccaa");
    }

    @Test
    void aPauseOfTheApplicationIsNoSickness() {
        b.sendWaits(nanos.get(), 0);
        poll();
        nanos.addAndGet(Duration.ofSeconds(20).toNanos());
        b.sendWaits(0, 100);
        poll();
        IntStream.range(0, 5).forEach(i -> end(b, 20_000, SendOutcome.UNANSWERED));
        poll();

        assertThat(round()).isEqualTo("aabbcc");
    }

    @Test
    void aWaitThatEndsBeforeTheNextSendAvoidsNothing() {
        waitFor(400, b);

        end(b, 450, SendOutcome.STORED);

        assertThat(round()).isEqualTo("aabbcc");
        poll();
        assertThat(lines).isEmpty();
    }

    @Test
    void aBrokerThatStaysFarSlowerThanTheOthersIsAvoidedUntilTheyAreAsSlow() {
        for (int send = 0; send < 2; send++) {
            waitFor(700, b);
            end(b, 800, SendOutcome.STORED);
        }
        assertThat(round()).doesNotContain("b");
        end(b, 800, SendOutcome.STORED);
        assertThat(round()).doesNotContain("b");

        for (int i = 0; i < 12; i++) {
            end(a, 190, SendOutcome.STORED);
            poll();
        }
        round();
        end(b, 500, SendOutcome.STORED);

        assertThat(round()).isEqualTo("aabbcc");
    }

    @Test
    void oneThreadAvoidsNothingWhenEveryBrokerTakesTwoSeconds() {
        for (int send = 0; send < 30; send++) {
            BrokerHealth broker = List.of(a, b, c).get(send % 3);
            waitFor(1_900, broker);
            end(broker, 2_000, SendOutcome.STORED);
            assertThat(round()).isEqualTo("aabbcc");
        }
    }

    @Test
    void trialsThatShowNothingDoNotKeepABrokerAvoided() {
        waitFor(200, b);

        for (int i = 0; i < 200; i++) {
            round();
            poll();
        }

        assertThat(round()).isEqualTo("aabbcc");
    }

    @Test
    void furtherCopiesOfTheClientDoNotMakeTimePassFaster() {
        assertThat(b.startProbeIfDue(false)).isTrue();

        IntStream.range(0, 50).forEach(copy -> monitor.poll(POLL, log));

        assertThat(monitor.at(b.address)).isSameAs(b);
        assertThat(b.state()).isEqualTo(BrokerHealth.State.HEALTHY);
    }

    @Test
    void refusalsInARowCountUnlessTheBrokerHasStoredSince() {
        IntStream.range(0, 50).forEach(i -> end(b, 0, SendOutcome.REFUSED));
        end(b, 1, SendOutcome.STORED);
        end(b, 0, SendOutcome.REFUSED);
        poll();
        assertThat(round()).contains("b");

        end(b, 0, SendOutcome.REFUSED);
        poll();
        assertThat(round()).doesNotContain("b");
    }

    @Test
    void timeoutsCountOnceTheyOutlastABurst() {
        fail(2, b);
        assertThat(round()).contains("b");

        fail(1, b);
        assertThat(round()).doesNotContain("b");
    }

    @Test
    void aBrokerThatFailsHalfOfItsSendsStaysAvoidedUntilATrial() {
        for (int i = 0; i < 6; i++) {
            end(b, 1, SendOutcome.STORED);
            fail(1, b);
        }

        end(b, 1, SendOutcome.STORED);

        assertThat(round()).doesNotContain("b");
    }

    @Test
    void neitherRefusalsOfAllNorRejectedMessagesAvoidABroker() {
        for (int i = 0; i < 20; i++) {
            end(b, 1, SendOutcome.MESSAGE_REJECTED);
            poll();
        }
        assertThat(round()).isEqualTo("aabbcc");

        fail(10, a, b, c);
        assertThat(round()).isEqualTo("aabbcc");
    }

    @Test
    void singleTrialsFollowGrowingPausesUntilOneIsStoredInTime() {
        waitFor(200, b);
        long sickMillis = nanos.get() / 1_000_000;
        for (int i = 0; i < 275; i++) {
            poll();
            if (round().contains("b")) {
                end(b, 2_000, SendOutcome.STORED);
            }
        }
        assertThat(trialMillis)
                .map(millis -> millis - sickMillis)
                .containsExactly(1_000L, 3_000L, 7_000L, 17_000L, 27_000L);

        end(b, 3, SendOutcome.STORED);

        assertThat(round()).isEqualTo("aabbcc");
    }

    @Test
    void aHungBrokerGetsNoTrialAndReturnsWithItsFirstPromptAnswer() {
        waitFor(200, b);
        assertThat(b.startProbeIfDue(true)).isTrue();
        for (int i = 0; i < 200; i++) {
            poll();
            assertThat(round()).doesNotContain("b");
        }

        b.probeEnded(true);
        assertThat(round()).as("after a late answer").doesNotContain("b");
        probe(b, 0, true);

        assertThat(round()).isEqualTo("aabbcc");
    }

    @Test
    void sendsFromBeforeARecoveryDoNotMakeItSickAgain() {
        long start = nanos.get();
        waitFor(200, b);
        probe(b, 0, false);
        probe(b, 0, true);

        for (int i = 0; i < 5; i++) {
            b.sendWaits(start, 2_000);
            b.sendEnded(start, SendOutcome.UNANSWERED);
            poll();
        }

        assertThat(round()).isEqualTo("aabbcc");
    }

    @Test
    void aBrokerWithoutAConnectionIsProbedAndAvoidedIfThatFails() {
        assertThat(b.startProbeIfDue(true)).isFalse();
        assertThat(b.startProbeIfDue(false)).isTrue();

        b.probeEnded(false);

        assertThat(round()).isEqualTo("aaccaa");
    }

    @Test
    void anAvoidanceEndsInAnIdleProcessAndWhenTheBrokerLeavesTheRoutes() {
        fail(3, b);
        round();
        IntStream.range(0, 201).forEach(i -> poll());
        assertThat(monitor.avoidedNames()).isEmpty();

        waitFor(200, b);
        round();
        IntStream.range(0, 31).forEach(i -> {
            nanos.addAndGet(POLL.toNanos());
            monitor.poll(POLL, log);
        });

        assertThat(monitor.avoidedNames()).isEmpty();
        assertThat(lines).last().asString().contains("no longer avoids b", "left the routes");
    }

    @Test
    void retiredBrokersDoNotPushThoseInUseOutOfTheReport() {
        List<BrokerHealth> brokers = new ArrayList<>(List.of(a, b, c));
        for (int number = 0; number < 2_000; number++) {
            BrokerHealth retired = monitor.routed(Integer.toString(number), "retired:" + number);
            end(retired, 2, SendOutcome.STORED);
            retired.probeEnded(false);
            brokers.add(retired);
        }

        String used = ClusterReporter.fields(brokers).get(ExtensionFields.BROKERS);

        assertThat(used.split(",", -1)).contains("a", "b", "c");
    }

    @Test
    void aNodeReadsTheReportWhateverTheNamesAre() {
        waitFor(200, b);
        round();
        b.setName("b,ü +%");
        BrokerHealth unused = monitor.routed("unused", "host-d:1");

        Map<String, String> fields = ClusterReporter.fields(List.of(a, b, unused));

        BrokerUse read = new BrokerUse(fields.get(ExtensionFields.BROKERS), fields.get(ExtensionFields.AVOIDED));
        assertThat(read.usedNames()).containsOnly("a", "b,ü +%");
        assertThat(read.avoidedNames()).containsOnly("b,ü +%");
    }
}
