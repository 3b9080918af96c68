package io.github.raftns.rpc.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LargeFrameTurnsTest {
    private static final long REST = LargeFrameTurns.REST.toMillis();

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final EventLoop loop = channel.eventLoop();
    private final LargeFrameTurns turns = new LargeFrameTurns();
    private final List<String> begun = new ArrayList<>();

    @BeforeEach
    void freeze() {
        channel.freezeTime();
    }

    @Test
    void theyComeOneAfterAnotherInTheOrderOfTheAsking() {
        LargeFrameTurns.Turn first = ask("first");
        LargeFrameTurns.Turn second = ask("second");
        LargeFrameTurns.Turn third = ask("third");
        assertThat(first.isAwaited()).isFalse();
        assertThat(second.isAwaited()).isTrue();

        first.end();
        LargeFrameTurns.Turn late = ask("late");
        pass(REST - 1);
        assertThat(begun).as("others have the loop first").isEmpty();
        pass(1);
        assertThat(begun).containsExactly("second");
        assertThat(third.isAwaited()).isTrue();

        second.end();
        pass(REST);
        third.end();
        pass(REST);
        assertThat(begun).containsExactly("second", "third", "late");
        late.end();
        pass(REST);
        assertThat(ask("alone").isAwaited()).isFalse();
    }

    @Test
    void whoeverIsSlowKeepsNobodyWaiting() {
        LargeFrameTurns.Turn slow = ask("slow");
        ask("next");
        ask("last");
        pass(LargeFrameTurns.TURN.toMillis());
        assertThat(begun).isEmpty();
        pass(REST);
        assertThat(begun).containsExactly("next");
        assertThat(slow.isAwaited()).as("it is read beside the others").isFalse();

        slow.end();
        pass(REST);
        assertThat(begun).as("its turn was over before").containsExactly("next");
    }

    @Test
    void whoeverGoesAwayLeavesTheLine() {
        LargeFrameTurns.Turn first = ask("first");
        LargeFrameTurns.Turn gone = ask("gone");
        ask("last");
        gone.end();
        first.end();
        pass(REST);
        assertThat(begun).containsExactly("last");
    }

    /** Brokers do not wait for ever. */
    @Test
    void restsAreShorterWhenManyWait() {
        LargeFrameTurns.Turn first = ask("first");
        for (int i = 0; i < 500; i++) {
            ask("waiting");
        }
        first.end();
        pass(2);
        assertThat(begun).hasSize(1);
    }

    @Test
    void eventLoopsDoNotWaitForEachOther() {
        ask("here");
        EmbeddedChannel elsewhere = new EmbeddedChannel();
        assertThat(turns.ask(elsewhere.eventLoop(), () -> {}).isAwaited()).isFalse();
    }

    private LargeFrameTurns.Turn ask(String who) {
        return turns.ask(loop, () -> begun.add(who));
    }

    private void pass(long millis) {
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        channel.runPendingTasks();
    }
}
