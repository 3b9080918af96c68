package io.github.raftns.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.Attempt;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.testing.Scene;
import io.github.raftns.client.testing.ScriptedSessions;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SessionCallerTest {
    private final Scene scene = Scene.started();
    private final ScriptedSessions sessions = new ScriptedSessions();
    private final SessionCaller writer = new SessionCaller(scene.calls, scene.time, scene.time);

    SessionCallerTest() {
        scene.nodes.forEach(node -> node.script = sessions);
    }

    @Test
    void changesShareASession() {
        for (int i = 0; i < 100; i++) {
            assertThat(put("v" + i).join().isSuccess()).isTrue();
        }
        assertThat(sessions.applied).hasSize(100);
        assertThat(sessions.open).hasSize(1);
    }

    /** The leader applies it and its answer is lost. */
    @Test
    void changeThatIsSentAgainAfterAnUnknownOutcomeIsAppliedOnce() {
        put("before").join();
        scene.first.script = request -> {
            sessions.apply(request);
            scene.first.script = sessions;
            return Response.error(ResponseCode.OUTCOME_UNKNOWN, "nobody knows");
        };
        assertThat(put("once").join().isSuccess()).isTrue();
        assertThat(sessions.applied).containsExactly("before", "once");
    }

    @Test
    void noMoreWritesAreInFlightThanTheWindowAllows() {
        sessions.window = 4;
        scene.first.delay = Duration.ofMillis(10);
        List<CompletableFuture<Reply>> all = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            all.add(put("v" + i));
        }
        scene.advance(1_000);
        assertThat(all)
                .allSatisfy(change -> assertThat(change.join().isSuccess()).isTrue());
        assertThat(sessions.applied).hasSize(30);
        assertThat(sessions.widest).isEqualTo(4);
    }

    /** Each takes a second, and 70 of them are more than a window. */
    @Test
    void steadyChangesAreAllMadeThoughAnswersComeLate() {
        Caller late = call -> {
            Reply reply = scene.calls.call(call).join();
            CompletableFuture<Reply> answer = new CompletableFuture<>();
            scene.time.after(Duration.ofSeconds(1), () -> answer.complete(reply));
            return answer;
        };
        SessionCaller patient = new SessionCaller(late, scene.time, scene.time);
        List<CompletableFuture<Reply>> all = new ArrayList<>();
        for (int i = 0; i < 700; i++) {
            all.add(patient.call(Call.write(RequestCode.PUT_KV, Scene.TIMEOUT).with("value", "v" + i)));
            scene.advance(14);
        }
        scene.advance(3_000);
        assertThat(all).allSatisfy(change -> assertThat(change).isCompleted());
        assertThat(sessions.applied).hasSize(700);
        assertThat(sessions.open).hasSizeLessThanOrEqualTo(SessionCaller.SESSIONS_MAX);
    }

    @Test
    void clusterThatRefusesAFurtherSessionIsNotPressedAndChangesWaitForTheFirst() {
        sessions.window = 1;
        sessions.sessionsMax = 1;
        put("before").join();
        scene.first.delay = Duration.ofMillis(10);
        List<CompletableFuture<Reply>> all = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            all.add(put("v" + i));
        }
        scene.advance(1_000);
        assertThat(all)
                .allSatisfy(change -> assertThat(change.join().isSuccess()).isTrue());
        assertThat(sessions.asked).isEqualTo(2);

        sessions.sessionsMax = 2;
        scene.advance(SessionCaller.REFUSED_FOR.toMillis());
        all.clear();
        for (int i = 0; i < 5; i++) {
            all.add(put("later" + i));
        }
        scene.advance(1_000);
        assertThat(all).allSatisfy(change -> assertThat(change).isCompleted());
        assertThat(sessions.open).hasSize(2);
    }

    /** After ten minutes without a change. */
    @Test
    void changeIsMadeThoughTheClusterForgotEverySession() {
        sessions.window = 1;
        put("before").join();
        scene.first.delay = Duration.ofMillis(10);
        List<CompletableFuture<Reply>> all = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            all.add(put("v" + i));
        }
        scene.advance(1_000);
        assertThat(all).allSatisfy(change -> assertThat(change).isCompleted());
        assertThat(sessions.open).hasSize(SessionCaller.SESSIONS_MAX);

        sessions.open.clear();
        CompletableFuture<Reply> next = put("next");
        scene.advance(35);
        assertThat(next).as("refused once, then made in a new session").isCompleted();
        assertThat(next.join().isSuccess()).isTrue();
    }

    /** The window is full until hardly any time is left. */
    @Test
    void writeThatWaitedTooLongForTheWindowIsNotSentAndSaysSo() {
        sessions.window = 1;
        sessions.sessionsMax = 1;
        put("before").join();
        scene.first.delay = Duration.ofMillis(90);
        List<CompletableFuture<Reply>> all = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            all.add(put("v" + i));
        }
        scene.advance(3_000);
        assertThat(all.subList(0, 30))
                .allSatisfy(change -> assertThat(change.join().isSuccess()).isTrue());
        assertThat(all.subList(30, 40)).allSatisfy(change -> {
            assertThat(scene.failure(change).mayHaveBeenApplied()).isFalse();
            assertThat(scene.failure(change)).hasMessageContaining("not sent");
        });
        assertThat(sessions.applied).hasSize(31);
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // of one that only takes a slot
    void changeThatIsCancelledWhileItWaitsIsNotSent() {
        sessions.window = 1;
        sessions.sessionsMax = 1;
        put("before").join();
        scene.first.delay = Duration.ofMillis(10);
        put("first");
        put("cancelled").cancel(false);
        CompletableFuture<Reply> last = put("last");
        scene.advance(100);
        assertThat(last).isCompleted();
        assertThat(sessions.applied).containsExactly("before", "first", "last");
    }

    @Test
    void sessionOfAClusterThatWasReplacedIsNotUsedInTheNextOne() {
        put("before").join();
        writer.forget();
        put("after").join();
        assertThat(sessions.open).hasSize(2);
    }

    @Test
    void sessionThatTheClusterForgotIsReplacedAndTheChangeMade() {
        put("one").join();
        sessions.open.clear();
        assertThat(put("two").join().isSuccess()).isTrue();
        assertThat(sessions.applied).containsExactly("one", "two");
    }

    @Test
    void changeThatMayHaveBeenAppliedInAnEndedSessionIsNotMadeAgain() {
        put("before").join();
        scene.first.script = request -> {
            sessions.apply(request);
            sessions.open.clear();
            scene.first.script = sessions;
            return Response.error(ResponseCode.OUTCOME_UNKNOWN, "nobody knows");
        };
        NameServerException failure = scene.failure(put("doubtful"));
        assertThat(failure.reason()).isEqualTo(Reason.SESSION_EXPIRED);
        assertThat(failure.mayHaveBeenApplied()).isTrue();
        assertThat(sessions.applied).containsExactly("before", "doubtful");
        assertThat(put("after").join().isSuccess()).isTrue();
    }

    @Test
    void copyThatArrivesAfterItsWriterWentOnIsRefused() {
        put("before").join();
        List<IncomingRequest> late = new ArrayList<>();
        Function<IncomingRequest, Response> loses = request -> {
            late.add(request);
            return Response.error(ResponseCode.OUTCOME_UNKNOWN, "lost on the way");
        };
        scene.nodes.forEach(node -> node.script = loses);
        CompletableFuture<Reply> given = put("old");
        scene.advance(3_000);
        assertThat(scene.failure(given).mayHaveBeenApplied()).isTrue();

        scene.nodes.forEach(node -> node.script = sessions);
        put("new").join();
        assertThat(sessions.apply(late.get(0)).code()).isEqualTo(ResponseCode.SESSION_EXPIRED);
        assertThat(sessions.applied).containsExactly("before", "new");
    }

    /** By then some have waited for almost all of their time, and always will: changes go on coming. */
    @Test
    void steadyChangesAreMadeAgainAfterATimeInWhichNoSessionCouldBeOpened() {
        scene.nodes.forEach(node -> node.script = request -> Response.error(ResponseCode.NOT_LEADER, "an election"));
        everyTwentyFiveMillis(200);
        scene.nodes.forEach(node -> {
            node.script = sessions;
            node.delay = Duration.ofMillis(30);
        });
        everyTwentyFiveMillis(40);
        List<CompletableFuture<Reply>> later = everyTwentyFiveMillis(40);
        scene.advance(1_000);
        assertThat(later).allSatisfy(change -> assertThat(change).isCompleted());
    }

    private List<CompletableFuture<Reply>> everyTwentyFiveMillis(int count) {
        List<CompletableFuture<Reply>> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add(put("steady"));
            scene.advance(25);
        }
        return all;
    }

    @Test
    void changesWaitForTheirOwnTimeAndNoLongerWhenNoSessionCanBeOpened() {
        scene.nodes.forEach(node -> node.answer(ResponseCode.NOT_LEADER, "no leader is known"));
        CompletableFuture<Reply> first = put("first");
        scene.advance(1_000);
        CompletableFuture<Reply> second = put("second");
        scene.advance(2_000);
        NameServerException failure = scene.failure(first);
        assertThat(failure.mayHaveBeenApplied()).as("it was never sent").isFalse();
        assertThat(failure)
                .hasMessageContaining("no session could be opened")
                .hasMessageContaining("no leader is known");
        assertThat(failure.attempts())
                .extracting(Attempt::node)
                .contains(scene.first.address, scene.second.address, scene.third.address);
        assertThat(second).isNotDone();
        scene.nodes.forEach(node -> node.script = sessions);
        scene.advance(300);
        assertThat(second).isCompleted();
        assertThat(sessions.applied).containsExactly("second");
    }

    /** Each failure at once frees a slot for the next change, thousands of times. */
    @Test
    void thousandsOfChangesThatFailAtOnceDoNotPileUpOnOneThread() {
        CompletableFuture<Reply> opening = new CompletableFuture<>();
        AtomicLong deepest = new AtomicLong();
        Caller full = call -> {
            deepest.accumulateAndGet(StackWalker.getInstance().walk(Stream::count), Math::max);
            return call.code() == RequestCode.OPEN_SESSION
                    ? opening
                    : CompletableFuture.failedFuture(
                            new NameServerException(Reason.OVERLOADED, "no room", false, List.of()));
        };
        SessionCaller crowded = new SessionCaller(full, scene.time, scene.time);
        List<CompletableFuture<Reply>> changes = new ArrayList<>();
        for (int i = 0; i < SessionCaller.WAITING_MAX; i++) {
            changes.add(crowded.call(Call.write(RequestCode.PUT_KV, Scene.TIMEOUT)));
        }
        assertThat(scene.failure(crowded.call(Call.write(RequestCode.PUT_KV, Scene.TIMEOUT)))
                        .reason())
                .isEqualTo(Reason.OVERLOADED);
        opening.complete(scene.calls
                .call(Call.write(RequestCode.OPEN_SESSION, Scene.TIMEOUT))
                .join());
        assertThat(changes).allSatisfy(change -> assertThat(change).isCompletedExceptionally());
        assertThat(deepest).hasValueLessThan(300);
    }

    @Test
    void clusterWithoutSessionsIsSaidToHaveNone() {
        scene.nodes.forEach(node -> node.answer(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, "not supported"));
        NameServerException failure = scene.failure(put("any"));
        assertThat(failure.reason()).isEqualTo(Reason.REFUSED);
        assertThat(failure).hasMessageContaining("no session could be opened");
    }

    @Test
    void closingEndsEverySession() {
        sessions.window = 1;
        put("one").join();
        scene.first.delay = Duration.ofMillis(10);
        CompletableFuture<Void> others = CompletableFuture.allOf(put("two"), put("three"), put("four"));
        scene.advance(100);
        assertThat(others).isCompleted();
        scene.first.delay = Duration.ZERO;
        assertThat(sessions.open).hasSizeGreaterThan(1);
        writer.close(Duration.ofSeconds(1)).join();
        assertThat(sessions.open).isEmpty();
        writer.close(Duration.ofSeconds(1)).join();
    }

    private CompletableFuture<Reply> put(String value) {
        return writer.call(Call.write(RequestCode.PUT_KV, Scene.TIMEOUT).with("value", value));
    }
}
