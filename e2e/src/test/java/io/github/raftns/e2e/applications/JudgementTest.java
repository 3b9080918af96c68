package io.github.raftns.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.github.raftns.lab.comparison.Counts;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private static final Part TRIED = PAUSE.withDefaults().repeating(new Cell(Workload.FREE, Client.V5_5_1));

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
    void aFenceMayReorderOnlySoManyMessagesOfATopicThatIsNamedAsUnordered() {
        assertThat(judge(Workload.KEYED_UNORDERED, PROMPT, reading(SENT + " b:1@151".repeat(12))))
                .isEmpty();
        assertThat(judge(Workload.KEYED_UNORDERED, PROMPT, reading(SENT + " b:1@151".repeat(13))))
                .containsExactly("reordered");
        assertThat(judge(Workload.KEYED, PROMPT, reading(SENT + " b:1@151"))).containsExactly("reordered");
    }

    @Test
    void aKeyMayMoveInAHangOnlyIfItsTopicIsNamedAsUnorderedAndNotMarked() {
        Traffic moved = new Traffic(
                PROMPT.sends(),
                PROMPT.receipts().stream()
                        .map(read -> read.id().equals("b:1") ? read.withBroker("broker-a") : read)
                        .toList());

        for (Workload workload : Workload.values()) {
            boolean fails = workload.sendsByKey() && workload != Workload.KEYED_UNORDERED;
            assertThat(judge(workload, PROMPT, moved))
                    .as("%s", workload)
                    .isEqualTo(fails ? List.of("moved keys") : List.of());
        }
    }

    @Test
    void inARestartTheAgentMayMoveAKeyOnlyOfAProducerThatMovesItWithoutTheAgent() {
        Part part = Part.of(Event.RESTART, Part.Releases.V5).withDefaults();
        List<Cell> phases = new Cell(Workload.KEYED, Client.V5_5_1).times(2);
        Map<Side, Outcome> allMove = Map.of(Side.STOCK, storing(2, 1), STOCK_WITH_AGENT, storing(2, 1));
        Map<Side, Outcome> agentMoves = Map.of(Side.STOCK, storing(0, 1), STOCK_WITH_AGENT, storing(1, 1));
        Map<Cell, Map<Side, Outcome>> run = Map.of(phases.get(0), allMove, phases.get(1), agentMoves);

        assertThat(Judgement.failures(part, run))
                .map(Object::toString)
                .containsExactly("keyed 5.5.1 2 on stock-agent: moved keys is 1, and may be 0");
        assertThat(Judgement.missedPhases(run)).isEmpty();
        assertThat(Judgement.missedPhases(Map.of(phases.get(0), agentMoves, phases.get(1), allMove)))
                .hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "FREE, 1, 1, 1, false",
        "FREE, 1, 1, 2, true",
        "FREE, 1, 2, 2, false",
        "FREE, 2, 2, 3, true",
        "TRANSACTIONAL, 1, 1, 2, true",
        "KEYED, 1, 2, 2, true",
        "KEYED_UNORDERED, 1, 2, 2, true"
    })
    void noSendMayHaveMoreCopiesThanItsClientMakesUnderStock(
            Workload workload, int underStock, int inStocksBurst, int withAgent, boolean fails) {
        Map<Cell, Map<Side, Outcome>> run = Map.of(
                new Cell(workload, Client.V5_5_1),
                Map.of(
                        Side.STOCK,
                        storing(0, underStock),
                        STOCK_WITH_AGENT,
                        storing(0, withAgent),
                        RAFTNS_WITH_AGENT,
                        storing(0, withAgent)),
                new Cell(Workload.BURST, Client.V5_5_1),
                Map.of(Side.STOCK, storing(0, inStocksBurst)));

        assertThat(Judgement.failures(PAUSE.withDefaults(), run))
                .map(failure -> failure.figure().orElseThrow())
                .isEqualTo(fails ? List.of(Figure.COPIES, Figure.COPIES) : List.of());
    }

    @Test
    void theAgentMayNotMakeMoreSendsOfABurstHaveCopies() {
        IntFunction<Outcome> copying = sends -> new Outcome(true, new Counts(200, Map.of()), 0, 0, 2, sends, 0, 0, 0);
        Map<Side, Outcome> sides = Map.of(
                Side.STOCK, copying.apply(1), STOCK_WITH_AGENT, copying.apply(1), RAFTNS_WITH_AGENT, copying.apply(2));

        assertThat(Judgement.failures(PAUSE.withDefaults(), Map.of(new Cell(Workload.BURST, Client.V4_9_7), sides)))
                .map(Object::toString)
                .containsExactly("burst 4.9.7 on raftns-agent: copied sends is 2, and may be 1");
    }

    @Test
    void aKeyThatMovesInAHangUnderStockExcusesNone() {
        Map<Side, Outcome> sides = Map.of(Side.STOCK, storing(1, 1), RAFTNS, storing(1, 1));

        assertThat(Judgement.failures(PAUSE, Map.of(new Cell(Workload.KEYED, Client.V5_5_1), sides)))
                .map(Object::toString)
                .containsExactly("keyed 5.5.1 on raftns: moved keys is 1, and may be 0");
    }

    @Test
    void aHealthyBrokerMayCheckTransactionsLateOnlyInASingleRun() {
        assertExcusedOnlyInASingleRunWithDefaults(
                new Cell(Workload.TRANSACTIONAL, Client.V5_5_1),
                RAFTNS,
                seconds -> new Outcome(true, new Counts(200, Map.of()), 0, 0, 1, 0, seconds * 1_000L, 0, 0),
                30);
    }

    @ParameterizedTest
    @CsvSource({"V4_7_1, 2900, 2", "V4_7_1, 3000, 1", "V4_7_1, 5000, 2", "GRPC, 3000, 2"})
    void aRetryAtTheTimeoutCountsOnlyBehindTheProxy(Client client, long retryMillis, int copies) {
        Traffic retried = new Traffic(
                List.of(new Send("0:0", "topic", 101_000, 104_000, "broker-a", "")),
                Stream.of(0L, retryMillis)
                        .map(millis -> Optional.of(new Receipt.Attempt("id", 101_000 + millis)))
                        .map(attempt -> new Receipt("0:0", "topic", "broker-b", 130_000, attempt))
                        .toList());

        assertThat(Outcome.of(retried, new Cell(Workload.FREE, client), Event.PAUSE, TIMELINE, 200_000)
                        .copies())
                .isEqualTo(copies);
    }

    @ParameterizedTest
    @CsvSource({"PAUSE, 99, 2", "KILL, 99, 0", "KILL, 101, 2"})
    void theCopiesOfASendCountUnlessItWasUnderWayAsTheBrokerDied(Event event, long second, int copies) {
        Traffic retried = new Traffic(
                List.of(new Send("0:0", "topic", second * 1_000, (second + 2) * 1_000, "broker-a", "")),
                Stream.of("broker-a", "broker-b")
                        .map(broker ->
                                new Receipt("0:0", "topic", broker, 130_000, Optional.of(new Receipt.Attempt("id", 0))))
                        .toList());

        assertThat(Outcome.of(retried, new Cell(Workload.FREE, Client.V5_5_1), event, TIMELINE, 200_000)
                        .copies())
                .isEqualTo(copies);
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

    /** The delays are in seconds. So many trials of each side have the long one, and the others the short one. */
    @ParameterizedTest
    @CsvSource({
        "0, 130, 0, 9, false",
        "0, 130, 0, 10, true",
        "0, 130, 6, 15, false",
        "0, 130, 6, 16, true",
        "0, 130, 16, 0, false",
        "0, 10, 0, 16, false",
        "0, 11, 0, 16, true",
        "30, 40, 0, 16, false",
        "30, 130, 0, 16, true"
    })
    void aCellFailsIfRaftnsIsHitInTenMoreTrialsThanStock(
            int brief, int lengthy, int stockHits, int raftnsHits, boolean fails) {
        assertThat(failsTrials(TRIED, delayed(brief), delayed(lengthy), stockHits, raftnsHits))
                .isEqualTo(fails);
    }

    @Test
    void theTrialsFindAFaultThatStrikesFourInFiveAndRarelyFailEqualSides() {
        assertThat(chanceOfFailure(0, 0.8)).isCloseTo(0.973, within(0.0005));
        assertThat(chanceOfFailure(0.5, 0.5)).isCloseTo(0.00027, within(0.000005));
        for (double rate : List.of(0.05, 0.2, 0.4, 0.6, 0.9)) {
            assertThat(chanceOfFailure(rate, rate)).isLessThan(0.00027);
        }
    }

    @Test
    void theShortFormHasTrialsOfEveryRace() {
        List<KnownDifference.Case> tried = Stream.of(Event.PAUSE, Event.KILL)
                .flatMap(event -> Trials.runsOf(Part.of(event, Part.Releases.V5).withDefaults()).stream())
                .flatMap(run -> run.repeated().stream()
                        .flatMap(
                                cell -> run.sides().stream().map(side -> new KnownDifference.Case(run, cell, side, 0))))
                .toList();

        assertThat(KnownDifference.RACES).allMatch(race -> tried.stream().anyMatch(race::appliesTo));
    }

    @ParameterizedTest
    @CsvSource({"PAUSE, TRANSACTIONAL, 3, 12", "PAUSE, BROADCASTING, 3, 12", "KILL, CLUSTERING, 12, 15"})
    void aRaceExcusesLateMessagesOnlyInASingleRun(Event event, Workload workload, int inEveryTrial, int inOneRun) {
        Part part = Part.of(event, Part.Releases.V5).withDefaults();
        Part tried = part.repeating(new Cell(workload, Client.V5_5_1));
        IntFunction<Outcome> late = count -> counting(Counts.Kind.LATE, count);

        assertThat(failsTrials(tried, late.apply(0), late.apply(inEveryTrial), 0, Trials.COUNT))
                .isFalse();
        assertThat(failsTrials(tried, late.apply(0), late.apply(inEveryTrial + 1), 0, Trials.COUNT))
                .isTrue();
        assertThat(judgeCounts(part, workload, Counts.Kind.LATE, 0, inOneRun)).isEmpty();
        assertThat(judgeCounts(part, workload, Counts.Kind.LATE, 0, inOneRun + 1))
                .containsExactly("late");
    }

    @Test
    void aDefaultClientMayFailSendsForTheWholePauseOnlyInASingleRun() {
        assertExcusedOnlyInASingleRunWithDefaults(
                new Cell(Workload.FREE, Client.V5_5_1),
                RAFTNS,
                seconds -> new Outcome(true, new Counts(200, Map.of()), 0, 0, 1, 0, 0, 0, seconds * 1_000L),
                25);
        assertExcusedOnlyInASingleRunWithDefaults(
                new Cell(Workload.FREE, Client.V5_5_1), RAFTNS, sends -> counting(Counts.Kind.FAILED, sends), 9);
    }

    @Test
    void aMessageThatIsPoppedAsTheBrokerPausesMayStayInvisibleOnlyInASingleRun() {
        assertExcusedOnlyInASingleRun(
                PAUSE, new Cell(Workload.FREE, Client.GRPC), RAFTNS_WITH_AGENT, JudgementTest::delayed, 65);
    }

    @Test
    void allAttemptsOfASendMayGoToThePausedBrokerOnlyInASingleRun() {
        assertExcusedOnlyInASingleRun(
                PAUSE,
                new Cell(Workload.FREE, Client.GRPC),
                RAFTNS,
                seconds -> new Outcome(true, new Counts(200, Map.of()), 0, 0, 1, 0, 0, 0, seconds * 1_000L),
                25);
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
        assertExcusedOnlyInASingleRun(PAUSE.withDefaults(), cell, side, withFigure, limit);
        assertThat(Judgement.failures(PAUSE, Map.of(cell, besideStock(side, withFigure, limit))))
                .hasSize(1);
    }

    private static Map<Side, Outcome> besideStock(Side side, IntFunction<Outcome> withFigure, int value) {
        return Map.of(
                Side.STOCK, withFigure.apply(0), STOCK_WITH_AGENT, withFigure.apply(0), side, withFigure.apply(value));
    }

    private static void assertExcusedOnlyInASingleRun(
            Part part, Cell cell, Side side, IntFunction<Outcome> withFigure, int limit) {
        IntFunction<Map<Side, Outcome>> sides = value -> besideStock(side, withFigure, value);

        assertThat(Judgement.failures(part, Map.of(cell, sides.apply(limit)))).isEmpty();
        assertThat(Judgement.failures(part, Map.of(cell, sides.apply(limit + 1))))
                .hasSize(1);
        assertThat(failsTrials(part.repeating(cell), withFigure.apply(0), withFigure.apply(limit), 0, Trials.COUNT))
                .isTrue();
    }

    /** The first trials of each server are hit, with and without the agent. */
    private static boolean failsTrials(Part part, Outcome spared, Outcome hit, int stockHits, int raftnsHits) {
        Map<Cell, Map<Side, Outcome>> run = new HashMap<>();
        for (Cell trial : part.repeated().orElseThrow().times(Trials.COUNT)) {
            Outcome stock = trial.number() <= stockHits ? hit : spared;
            Outcome raftns = trial.number() <= raftnsHits ? hit : spared;
            run.put(
                    trial,
                    Map.of(Side.STOCK, stock, STOCK_WITH_AGENT, stock, RAFTNS, raftns, RAFTNS_WITH_AGENT, raftns));
        }
        assertThat(Judgement.failures(part, run))
                .as("the failures of single trials")
                .isEmpty();
        return Trials.hits(part, run).stream().anyMatch(Trials.Hits::fails);
    }

    /** Adds up the probabilities of all numbers of hits that the rule fails. */
    private static double chanceOfFailure(double stockRate, double raftnsRate) {
        double sum = 0;
        for (int stock = 0; stock <= Trials.COUNT; stock++) {
            for (int raftns = 0; raftns <= Trials.COUNT; raftns++) {
                if (failsTrials(TRIED, delayed(0), delayed(130), stock, raftns)) {
                    sum += binomial(stock, stockRate) * binomial(raftns, raftnsRate);
                }
            }
        }
        return sum;
    }

    private static double binomial(int hits, double rate) {
        double ways = 1;
        for (int i = 0; i < hits; i++) {
            ways = ways * (Trials.COUNT - i) / (i + 1);
        }
        return ways * Math.pow(rate, hits) * Math.pow(1 - rate, Trials.COUNT - hits);
    }

    private static List<String> judge(Workload workload, Traffic stock, Traffic raftns) {
        return judge(workload, Map.of(Side.STOCK, stock, RAFTNS, raftns));
    }

    private static List<String> judge(Workload workload, Map<Side, Traffic> sides) {
        Map<Side, Outcome> outcomes = new HashMap<>();
        sides.forEach((side, traffic) -> outcomes.put(
                side, Outcome.of(traffic, new Cell(workload, Client.V5_5_1), Event.PAUSE, TIMELINE, 200_000)));
        return failures(PAUSE, workload, outcomes);
    }

    private static List<String> judgeCounts(Part part, Workload workload, Counts.Kind kind, int stock, int raftns) {
        return failures(part, workload, Map.of(Side.STOCK, counting(kind, stock), RAFTNS, counting(kind, raftns)));
    }

    private static List<String> failures(Part part, Workload workload, Map<Side, Outcome> outcomes) {
        return Judgement.failures(part, Map.of(new Cell(workload, Client.V5_5_1), outcomes)).stream()
                .map(failure -> failure.figure().map(Figure::toString).orElse("no traffic"))
                .toList();
    }

    private static List<String> judgeWithAgent(Workload workload, Traffic withAgent) {
        return judge(workload, Map.of(Side.STOCK, PROMPT, STOCK_WITH_AGENT, withAgent, RAFTNS_WITH_AGENT, withAgent));
    }

    private static Outcome repeating(int acknowledged, int repeated) {
        return new Outcome(true, new Counts(acknowledged, Map.of(Counts.Kind.REPEATED, repeated)), 0, 0, 1, 0, 0, 0, 0);
    }

    private static Outcome counting(Counts.Kind kind, int count) {
        return new Outcome(true, new Counts(200, Map.of(kind, count)), 0, 0, 1, 0, 0, 0, 0);
    }

    private static Outcome storing(int movedKeys, int copies) {
        return new Outcome(true, new Counts(200, Map.of()), 0, movedKeys, copies, 0, 0, 0, 0);
    }

    /** The delay is at the affected broker. */
    private static Outcome delayed(int seconds) {
        return new Outcome(true, new Counts(200, Map.of()), 0, 0, 1, 0, 0, seconds * 1_000L, 0);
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
