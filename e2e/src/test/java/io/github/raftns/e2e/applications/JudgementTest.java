package io.github.raftns.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.applications.Judgement.Kind;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the way from sends and reads to a cell's failures. The event lasts from second 100 to second 125. */
final class JudgementTest {
    private static final Timeline TIMELINE = new Timeline(100_000, 125_000);
    private static final Side RAFTNS = new Side(Side.Server.RAFTNS, Side.Agent.NONE);
    private static final Side STOCK_WITH_AGENT = new Side(Side.Server.STOCK, Side.Agent.CURRENT);
    private static final Side RAFTNS_WITH_AGENT = new Side(Side.Server.RAFTNS, Side.Agent.CURRENT);

    /** Each word is a message's id and a second. A key is named after its broker. */
    private static final String SENT = "a:0@99 b:0@99 a:1@110 b:1@126 b:2@130 a:2@150";

    private static final Traffic PROMPT = reading(SENT);
    private static final Traffic SKIPPING = reading(SENT.replace("b:1@126 ", ""));

    @Test
    void aSkippedMessageFailsACellUnlessStockSkipsOneToo() {
        assertThat(judge(Workload.BROADCASTING, PROMPT, SKIPPING)).containsExactly(Kind.LOST_MESSAGES);
        assertThat(judge(Workload.BROADCASTING, SKIPPING, SKIPPING)).isEmpty();
        assertThat(judge(Workload.BROADCASTING, SKIPPING, PROMPT)).isEmpty();
    }

    @Test
    void aConsumerThatStopsFailsEvenIfStockSkipsAMessage() {
        Traffic stopped = reading(SENT.replace(" a:2@150", ""));

        assertThat(judge(Workload.CLUSTERING, SKIPPING, stopped)).containsExactly(Kind.HEALTHY_BROKER_READ_LATE);
        assertThat(judge(Workload.CLUSTERING, PROMPT, stopped)).contains(Kind.LOST_MESSAGES);
    }

    @Test
    void aCopyFailsOnlyAfterANewerMessageOfAnOrderedTopic() {
        Traffic oldCopy = reading(SENT + " b:1@151");

        assertThat(judge(Workload.KEYED_MARKED, PROMPT, oldCopy)).containsExactly(Kind.OLD_COPIES);
        assertThat(judge(Workload.FIFO, PROMPT, oldCopy)).containsExactly(Kind.OLD_COPIES);
        assertThat(judge(Workload.FIFO, oldCopy, oldCopy)).isEmpty();
        assertThat(judge(Workload.FIFO, PROMPT, reading(SENT + " b:2@151"))).isEmpty();
        assertThat(judge(Workload.KEYED, PROMPT, oldCopy)).isEmpty();
    }

    @Test
    void oneOldCopyUnderStockDoesNotExcuseThree() {
        assertThat(judge(Workload.FIFO, reading(SENT + " b:1@151"), reading(SENT + " b:1@151".repeat(3))))
                .containsExactly(Kind.OLD_COPIES);
    }

    @Test
    void eachBrokerMayBeReadTenSecondsLaterThanUnderStock() {
        Traffic affectedLate = reading(SENT.replace("@130", "@149"));

        assertThat(judge(Workload.ORDERLY, PROMPT, reading(SENT.replace("@110", "@120"))))
                .isEmpty();
        assertThat(judge(Workload.ORDERLY, affectedLate, reading(SENT.replace("@110", "@121"))))
                .containsExactly(Kind.HEALTHY_BROKER_READ_LATE);
        assertThat(judge(Workload.ORDERLY, PROMPT, affectedLate)).containsExactly(Kind.AFFECTED_BROKER_READ_LATE);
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
                .containsExactly(Kind.SENDS_RECOVER_LATE);
    }

    @Test
    void aHungBrokerMayCostAFreeProducerWithTheAgentFiveSends() {
        assertThat(judgeWithAgent(Workload.FREE, failing(5, 100))).isEmpty();
        assertThat(judgeWithAgent(Workload.FREE, failing(6, 100))).containsExactly(Kind.FAILED_SENDS);
        assertThat(judgeWithAgent(Workload.KEYED, failing(6, 100))).isEmpty();
    }

    @Test
    void aLossThatTheAgentCausesWithBothServersFails() {
        assertThat(judgeWithAgent(Workload.TRANSACTIONAL, SKIPPING)).containsExactly(Kind.LOST_MESSAGES);
    }

    @Test
    void aCellFailsWithoutReadsBeforeTheEventOrAfterItOrFromOneBroker() {
        for (Traffic idle : List.of(
                new Traffic(List.of(), List.of()),
                reading("b:2@130 a:2@150"),
                reading("a:0@99 b:0@99"),
                reading("a:0@99 a:2@150"))) {
            assertThat(judge(Workload.CLUSTERING, idle, idle)).containsExactly(Kind.NO_TRAFFIC, Kind.NO_TRAFFIC);
        }
    }

    private static List<Kind> judge(Workload workload, Traffic stock, Traffic raftns) {
        return judge(workload, Map.of(Side.STOCK, stock, RAFTNS, raftns));
    }

    private static List<Kind> judge(Workload workload, Map<Side, Traffic> sides) {
        Map<Side, Outcome> outcomes = new HashMap<>();
        sides.forEach((side, traffic) -> outcomes.put(side, traffic.outcome(workload, Event.PAUSE, TIMELINE, 200_000)));
        return Judgement.failures(Event.PAUSE, new Cell(workload, Client.V5_5_1), outcomes).stream()
                .map(Judgement.Failure::kind)
                .toList();
    }

    private static List<Kind> judgeWithAgent(Workload workload, Traffic withAgent) {
        return judge(workload, Map.of(Side.STOCK, PROMPT, STOCK_WITH_AGENT, withAgent, RAFTNS_WITH_AGENT, withAgent));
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
