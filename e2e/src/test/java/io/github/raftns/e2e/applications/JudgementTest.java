package io.github.raftns.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.comparison.Counts;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the way from sends and reads to a cell's failures. The event lasts from second 100 to second 125. */
final class JudgementTest {
    private static final Timeline TIMELINE = new Timeline(100_000, 125_000);
    private static final Part PAUSE = Part.of(Event.PAUSE, Part.Releases.V5);
    private static final Side RAFTNS = new Side(Side.Server.RAFTNS, Side.Agent.NONE);
    private static final Side STOCK_WITH_AGENT = new Side(Side.Server.STOCK, Side.Agent.CURRENT);
    private static final Side RAFTNS_WITH_AGENT = new Side(Side.Server.RAFTNS, Side.Agent.CURRENT);

    /** Each word is a message's id and a second. A key is named after its broker. */
    private static final String SENT = "a:0@99 b:0@99 a:1@110 b:1@126 b:2@130 a:2@150";

    private static final Traffic PROMPT = reading(SENT);
    private static final Traffic SKIPPING = reading(SENT.replace("b:1@126 ", ""));

    @Test
    void aSkippedMessageFailsACellUnlessStockSkipsOneToo() {
        assertThat(judge(Workload.BROADCASTING, PROMPT, SKIPPING)).containsExactly("lost");
        assertThat(judge(Workload.BROADCASTING, SKIPPING, SKIPPING)).isEmpty();
        assertThat(judge(Workload.BROADCASTING, SKIPPING, PROMPT)).isEmpty();
    }

    @Test
    void aConsumerThatStopsFailsEvenIfStockSkipsAMessage() {
        Traffic stopped = reading(SENT.replace(" a:2@150", ""));

        assertThat(judge(Workload.CLUSTERING, SKIPPING, stopped)).containsExactly("healthy broker delay");
        assertThat(judge(Workload.CLUSTERING, PROMPT, stopped)).contains("lost");
    }

    @Test
    void aCopyFailsOnlyAfterANewerMessageOfAnOrderedTopic() {
        Traffic oldCopy = reading(SENT + " b:1@151");

        assertThat(judge(Workload.KEYED_MARKED, PROMPT, oldCopy)).containsExactly("reordered");
        assertThat(judge(Workload.FIFO, PROMPT, oldCopy)).containsExactly("reordered");
        assertThat(judge(Workload.FIFO, oldCopy, oldCopy)).isEmpty();
        assertThat(judge(Workload.FIFO, PROMPT, reading(SENT + " b:2@151"))).isEmpty();
        assertThat(judge(Workload.LITE_TOPICS, PROMPT, oldCopy)).containsExactly("reordered");
    }

    @Test
    void aFenceMayReorderOnlySoManyMessagesOfAnUnmarkedTopic() {
        assertThat(judge(Workload.KEYED, PROMPT, reading(SENT + " b:1@151".repeat(12))))
                .isEmpty();
        assertThat(judge(Workload.KEYED, PROMPT, reading(SENT + " b:1@151".repeat(13))))
                .containsExactly("reordered");
    }

    @ParameterizedTest
    @CsvSource({"FAILED, 2", "SLOW, 2", "LOST, 2", "REPEATED, 2", "REORDERED, 2", "LATE, 3"})
    void eachCountMayExceedStocksOnlyByItsKnownDifference(Counts.Kind kind, int known) {
        assertThat(judgeCounts(PAUSE, Workload.KEYED_MARKED, kind, 100, 100 + known))
                .isEmpty();
        assertThat(judgeCounts(PAUSE, Workload.KEYED_MARKED, kind, 100, 101 + known))
                .containsExactly(Figure.valueOf(kind.name()).toString());
    }

    @Test
    void aKnownDifferenceOfDefaultClientsExcusesNoOtherPartAndNoLargerOne() {
        assertThat(judgeCounts(PAUSE.withDefaults(), Workload.TRANSACTIONAL, Counts.Kind.LATE, 0, 12))
                .isEmpty();
        assertThat(judgeCounts(PAUSE.withDefaults(), Workload.TRANSACTIONAL, Counts.Kind.LATE, 0, 13))
                .containsExactly("late");
        assertThat(judgeCounts(PAUSE, Workload.TRANSACTIONAL, Counts.Kind.LATE, 0, 5))
                .containsExactly("late");
    }

    @ParameterizedTest
    @CsvSource({
        "TRANSACTIONAL, 200, 20, 52",
        "TRANSACTIONAL, 100, 20, 32",
        "TRANSACTIONAL, 50, 20, 22",
        "TRANSACTIONAL, 200, 0, 12",
        "KEYED_MARKED, 200, 20, 22"
    })
    void onlyTheRepeatsOfTransactionsAreComparedForEachAcknowledgedMessage(
            Workload workload, int acknowledged, int repeatedOfStocksHundred, int limit) {
        IntFunction<List<String>> judged = repeated -> failures(
                Part.of(Event.PAUSE_PAST_LEASE, Part.Releases.V5),
                workload,
                Map.of(Side.STOCK, repeating(100, repeatedOfStocksHundred), RAFTNS, repeating(acknowledged, repeated)));

        assertThat(judged.apply(limit)).isEmpty();
        assertThat(judged.apply(limit + 1)).containsExactly("repeated");
    }

    /** Each word is one run: the seconds of delay at the affected broker under stock and under raftns. */
    @ParameterizedTest
    @CsvSource({
        "0:10, false, false",
        "130:0, false, false",
        "130:135, false, false",
        "0:130, true, true",
        "0:130 0:0, false, false",
        "0:130 130:130, false, false",
        "0:130 20:60, true, true",
        "0:130 50:130 0:60, false, false",
        "0:130 0:130 0:130 0:130 0:130 0:130 0:0, false, false",
        "0:130 0:130 0:130 0:130 0:130 0:130 0:130, false, true"
    })
    void aPartThatNeedsALongDelayRunsUntilRaftnsIsNoLongerAlwaysWorse(String delays, boolean runsAgain, boolean lasts) {
        Part part = PAUSE.withDefaults();
        List<Map<Cell, Map<Side, Outcome>>> runs = delaying(delays);

        assertThat(runs)
                .allSatisfy(run -> run.forEach((cell, sides) ->
                        assertThat(Judgement.failures(part, cell, sides)).isEmpty()));
        assertThat(Judgement.needsAnotherRun(part, runs)).isEqualTo(runsAgain);
        assertThat(Judgement.lastingFailures(part, runs)).hasSize(lasts ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"PAUSE, TRANSACTIONAL, 5, 12", "PAUSE, BROADCASTING, 3, 12", "KILL, CLUSTERING, 12, 15"})
    void aRaceExcusesLateMessagesOnlyInASingleRun(Event event, Workload workload, int inEveryRun, int inOneRun) {
        Part part = Part.of(event, Part.Releases.V5).withDefaults();
        IntFunction<Outcome> late =
                count -> new Outcome(true, new Counts(200, Map.of(Counts.Kind.LATE, count)), 0, 0, 0, 0);
        IntFunction<List<Judgement.Failure>> lasting = count -> Judgement.lastingFailures(
                part,
                List.of(Map.of(
                        new Cell(workload, Client.V5_5_1),
                        Map.of(Side.STOCK, late.apply(0), RAFTNS, late.apply(count)))));

        assertThat(lasting.apply(inEveryRun)).isEmpty();
        assertThat(lasting.apply(inEveryRun + 1)).hasSize(1);
        assertThat(judgeCounts(part, workload, Counts.Kind.LATE, 0, inOneRun)).isEmpty();
        assertThat(judgeCounts(part, workload, Counts.Kind.LATE, 0, inOneRun + 1))
                .containsExactly("late");
    }

    @Test
    void aDefaultClientMayFailSendsUntilItsFirstPollOnlyInASingleRun() {
        assertExcusedOnlyInASingleRunWithDefaults(
                new Cell(Workload.FREE, Client.V5_5_1),
                RAFTNS,
                seconds -> new Outcome(true, new Counts(200, Map.of()), 0, 0, 0, seconds * 1_000L),
                21);
        assertExcusedOnlyInASingleRunWithDefaults(
                new Cell(Workload.FREE, Client.V5_5_1),
                RAFTNS,
                sends -> new Outcome(true, new Counts(200, Map.of(Counts.Kind.FAILED, sends)), 0, 0, 0, 0),
                7);
    }

    @Test
    void aMessageThatIsPoppedAsTheBrokerPausesMayStayInvisibleOnlyInASingleRun() {
        assertExcusedOnlyInASingleRunWithDefaults(
                new Cell(Workload.FREE, Client.GRPC),
                RAFTNS_WITH_AGENT,
                seconds -> new Outcome(true, new Counts(200, Map.of()), 0, 0, seconds * 1_000L, 0),
                40);
    }

    @Test
    void oneOldCopyUnderStockDoesNotExcuseFour() {
        assertThat(judge(Workload.FIFO, reading(SENT + " b:1@151"), reading(SENT + " b:1@151".repeat(4))))
                .containsExactly("reordered");
    }

    @Test
    void eachBrokerMayBeReadTenSecondsLaterThanUnderStock() {
        Traffic affectedLate = reading(SENT.replace("@130", "@149"));

        assertThat(judge(Workload.ORDERLY, PROMPT, reading(SENT.replace("@110", "@120"))))
                .isEmpty();
        assertThat(judge(Workload.ORDERLY, affectedLate, reading(SENT.replace("@110", "@121"))))
                .containsExactly("healthy broker delay");
        assertThat(judge(Workload.ORDERLY, PROMPT, affectedLate)).containsExactly("affected broker delay");
    }

    @Test
    void aMessageOnThePausedBrokerWaitsFromTheEndOfThePause() {
        assertThat(judge(Workload.POP, PROMPT, reading(SENT.replace("b:0@99", "b:0@126"))))
                .isEmpty();
    }

    @Test
    void sendsMayFailTenSecondsLongerThanUnderStock() {
        assertThat(judge(Workload.STATIC_TOPIC, failing(1, 122), failing(1, 132)))
                .isEmpty();
        assertThat(judge(Workload.STATIC_TOPIC, failing(1, 122), failing(1, 133)))
                .containsExactly("last failed send");
    }

    @Test
    void aHungBrokerMayCostAFreeProducerWithTheAgentFiveSends() {
        assertThat(judgeWithAgent(Workload.FREE, failing(5, 100))).isEmpty();
        assertThat(judgeWithAgent(Workload.FREE, failing(6, 100))).containsExactly("failed");
    }

    @Test
    void aLossThatTheAgentCausesWithBothServersFails() {
        assertThat(judgeWithAgent(Workload.TRANSACTIONAL, SKIPPING)).containsExactly("lost");
    }

    @Test
    void aCellFailsWithoutReadsBeforeTheEventOrAfterItOrFromOneBroker() {
        for (Traffic idle : List.of(
                new Traffic(List.of(), List.of()),
                reading("b:2@130 a:2@150"),
                reading("a:0@99 b:0@99"),
                reading("a:0@99 a:2@150"))) {
            assertThat(judge(Workload.CLUSTERING, idle, idle)).containsExactly("no traffic", "no traffic");
        }
    }

    private static void assertExcusedOnlyInASingleRunWithDefaults(
            Cell cell, Side side, IntFunction<Outcome> withFigure, int limit) {
        IntFunction<Map<Side, Outcome>> sides = value -> Map.of(
                Side.STOCK, withFigure.apply(0), STOCK_WITH_AGENT, withFigure.apply(0), side, withFigure.apply(value));
        Part part = PAUSE.withDefaults();

        assertThat(Judgement.failures(part, cell, sides.apply(limit))).isEmpty();
        assertThat(Judgement.failures(part, cell, sides.apply(limit + 1))).hasSize(1);
        assertThat(Judgement.failures(PAUSE, cell, sides.apply(limit))).hasSize(1);
        assertThat(Judgement.lastingFailures(part, List.of(Map.of(cell, sides.apply(limit)))))
                .hasSize(1);
    }

    private static List<String> judge(Workload workload, Traffic stock, Traffic raftns) {
        return judge(workload, Map.of(Side.STOCK, stock, RAFTNS, raftns));
    }

    private static List<String> judge(Workload workload, Map<Side, Traffic> sides) {
        Map<Side, Outcome> outcomes = new HashMap<>();
        sides.forEach(
                (side, traffic) -> outcomes.put(side, Outcome.of(traffic, workload, Event.PAUSE, TIMELINE, 200_000)));
        return failures(PAUSE, workload, outcomes);
    }

    private static List<String> judgeCounts(Part part, Workload workload, Counts.Kind kind, int stock, int raftns) {
        IntFunction<Outcome> counting = count -> new Outcome(true, new Counts(200, Map.of(kind, count)), 0, 0, 0, 0);
        return failures(part, workload, Map.of(Side.STOCK, counting.apply(stock), RAFTNS, counting.apply(raftns)));
    }

    private static List<String> failures(Part part, Workload workload, Map<Side, Outcome> outcomes) {
        return Judgement.failures(part, new Cell(workload, Client.V5_5_1), outcomes).stream()
                .map(failure -> failure.figure().map(Figure::toString).orElse("no traffic"))
                .toList();
    }

    private static List<String> judgeWithAgent(Workload workload, Traffic withAgent) {
        return judge(workload, Map.of(Side.STOCK, PROMPT, STOCK_WITH_AGENT, withAgent, RAFTNS_WITH_AGENT, withAgent));
    }

    private static Outcome repeating(int acknowledged, int repeated) {
        return new Outcome(true, new Counts(acknowledged, Map.of(Counts.Kind.REPEATED, repeated)), 0, 0, 0, 0);
    }

    private static List<Map<Cell, Map<Side, Outcome>>> delaying(String runs) {
        Function<String, Outcome> delayed =
                seconds -> new Outcome(true, new Counts(200, Map.of()), 0, 0, Long.parseLong(seconds) * 1_000, 0);
        return Stream.of(runs.split(" "))
                .map(run -> run.split(":"))
                .map(run -> Map.of(
                        new Cell(Workload.CLUSTERING, Client.V5_5_1),
                        Map.of(Side.STOCK, delayed.apply(run[0]), RAFTNS, delayed.apply(run[1]))))
                .toList();
    }

    private static Traffic failing(int count, long second) {
        List<Send> sends = new ArrayList<>(PROMPT.sends());
        sends.addAll(Collections.nCopies(
                count, new Send("b:9", "topic", second * 1_000, (second + 3) * 1_000, "", "timeout")));
        return new Traffic(sends, PROMPT.receipts());
    }

    private static Traffic reading(String reads) {
        List<Send> sends = parse(SENT).stream()
                .map(sent -> new Send(sent.id(), "topic", sent.millis(), sent.millis(), sent.broker(), ""))
                .toList();
        return new Traffic(sends, parse(reads));
    }

    private static List<Receipt> parse(String words) {
        return Stream.of(words.split(" "))
                .map(word -> word.split("@"))
                .map(parts -> new Receipt(
                        parts[0], "topic", "broker-" + parts[0].charAt(0), Long.parseLong(parts[1]) * 1_000))
                .toList();
    }
}
