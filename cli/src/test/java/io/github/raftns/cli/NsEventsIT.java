package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.cli.command.Ages;
import io.github.raftns.client.testing.Waits;
import io.github.raftns.rpc.wire.Event;
import io.github.raftns.rpc.wire.EventQuery;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NsEventsIT {
    private static final Pattern DETAIL = Pattern.compile("\"detail\":\"([^\"]*)\"");

    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private volatile boolean outputClosed;
    private CompletableFuture<Integer> following = CompletableFuture.completedFuture(0);

    @AfterEach
    void aClosedOutputEndsTheCommandCleanly() {
        outputClosed = true;
        assertThat(following).succeedsWithin(Waits.LIMIT).isEqualTo(0);
    }

    @Test
    void theNewestHundredComeOldestFirstWithANoteOnTheRest() {
        allKeep(events(1, 150));

        Ns ns = Ns.ask(cluster.all(), "events");

        assertThat(ns.code()).isZero();
        assertThat(ns.lines()).hasSize(101);
        assertThat(ns.lines().get(1)).isEqualTo("51   " + Ages.localTime(51_000) + "  kv-put  me  e51");
        assertThat(ns.err().lines()).containsExactly("ns: older events match too; raise --limit above 100 to see them");
    }

    @Test
    void withoutALeaderItWarnsThatEventsMayBeMissing() {
        allKeep(events(1, 1));
        cluster.node(1).close();

        assertThat(Ns.ask(cluster.all(), "events").err()).contains("does not lead, so newer events may be missing");
    }

    @Test
    void aLimitAboveOnePageIsReadInSeveral() {
        allKeep(events(1, 2_100));

        assertThat(details(Ns.ask(cluster.all(), "events", "--limit", "2050", "--json")
                        .out()))
                .isEqualTo(events(51, 2_100).stream().map(Event::getDetail).toList());
    }

    @Test
    void theFiltersGoToTheNode() {
        long before = System.currentTimeMillis();

        Ns ns = Ns.ask(cluster.all(), "events", "--broker", "b", "--topic", "T", "--since", "1s");

        EventQuery query = cluster.node(1).eventQueries.get(0);
        assertThat(List.of(query.getBroker(), query.getTopic())).containsExactly("b", "T");
        assertThat(query.getSinceMillis()).isBetween(before - 1_000, System.currentTimeMillis() - 1_000);
        assertThat(ns.out()).isEmpty();
        assertThat(ns.err()).contains("no event matches");
    }

    @Test
    void droppedEventsAreMentionedOnlyIfTheyMightHaveMatched() {
        allKeep(events(7, 8));

        assertThat(Ns.ask(cluster.all(), "events").err()).contains("dropped the events before 7");
        assertThat(Ns.ask(cluster.all(), "events", "--since", "1h").err()).doesNotContain("dropped");
    }

    @Test
    void followingGoesOnAtAMemberThatLagsAndRepeatsNothing() {
        allKeep(events(1, 1));
        cluster.node(1).events = events(1, 3);
        follow();
        awaitDetails("e1", "e2", "e3");

        cluster.node(1).close();
        Waits.await()
                .until(() -> cluster.node(2).eventQueries.size()
                                + cluster.node(3).eventQueries.size()
                        > 0);
        allKeep(events(1, 5));

        awaitDetails("e1", "e2", "e3", "e4", "e5");
        assertThat(out.toString().lines()).hasSize(5);
        assertThat(err.toString()).contains("looking for another node", "following the events at");
    }

    @Test
    void followingLeavesANodeThatIsCutOff() {
        allKeep(events(1, 1));
        follow();
        awaitDetails("e1");

        cluster.node(1).status =
                cluster.node(1).status.toBuilder().clearLeaderId().build();
        cluster.node(2).events = events(1, 2);
        cluster.node(3).events = events(1, 2);

        awaitDetails("e1", "e2");
    }

    @Test
    void followingSaysWhichEventsWereDroppedAndReadsAllOthers() {
        allKeep(events(1, 1));
        follow();
        awaitDetails("e1");

        allKeep(events(5, 1_100));

        Waits.await().until(() -> out.toString().contains("e1100"));
        assertThat(details(out.toString())).hasSize(1_097).doesNotHaveDuplicates();
        assertThat(err.toString().lines())
                .containsExactly("ns: events 2 to 4 were dropped from the history before they could be read");
    }

    @Test
    void afterARestoreOnlyTheEventsOfTheNewHistoryFollow() {
        allKeep(events(1, 4));
        follow("--limit", "2");
        awaitDetails("e3", "e4");

        Event reusingASequence =
                event(4).toBuilder().setTimeMillis(9_000).setDetail("restored").build();
        allKeep(List.of(event(1), event(2), event(3), reusingASequence));
        cluster.all()
                .forEach(node -> node.status =
                        node.status.toBuilder().setClusterId("history-2").build());

        awaitDetails("e3", "e4", "restored");
        assertThat(err.toString()).contains("new history, history-2");
    }

    @Test
    void withALimitOfZeroOnlyNewEventsFollow() {
        allKeep(events(1, 2));
        follow("--limit", "0");
        Waits.await().until(() -> !cluster.node(1).eventQueries.isEmpty());

        allKeep(events(1, 3));

        awaitDetails("e3");
    }

    /** Names only the first node, so that the others must be discovered. */
    private void follow(String... options) {
        List<String> arguments = new ArrayList<>(List.of("events", "--follow", "--json"));
        arguments.addAll(List.of("-n", cluster.node(1).address(), "--timeout", Waits.LIMIT_SECONDS + "s"));
        arguments.addAll(List.of(options));
        PrintWriter pipe = new PrintWriter(out, true) {
            @Override
            public boolean checkError() {
                return outputClosed;
            }
        };
        following = CompletableFuture.supplyAsync(
                () -> NsMain.run(pipe, new PrintWriter(err, true), arguments.toArray(String[]::new)),
                task -> new Thread(task, "ns-events").start());
    }

    private void awaitDetails(String... expected) {
        Waits.await()
                .until(() -> out.toString().contains(expected[expected.length - 1])
                        && out.toString().endsWith("\n"));
        assertThat(details(out.toString())).containsExactly(expected);
    }

    private static List<String> details(String json) {
        return DETAIL.matcher(json).results().map(found -> found.group(1)).toList();
    }

    private void allKeep(List<Event> events) {
        cluster.all().forEach(node -> node.events = events);
    }

    private static List<Event> events(long first, long last) {
        return LongStream.rangeClosed(first, last).mapToObj(NsEventsIT::event).toList();
    }

    private static Event event(long sequence) {
        return Event.newBuilder()
                .setSequence(sequence)
                .setTimeMillis(sequence * 1_000)
                .setKind("kv-put")
                .setRequester("me")
                .setDetail("e" + sequence)
                .build();
    }
}
