package io.github.raftns.namesrv.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.SequencedWrite;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Writers that repeat, over a network that loses, doubles and reorders, while sessions end: {@link SessionGame}. */
class SessionGamesTest {
    private static final int STEPS = 120;

    @Property(tries = 150)
    void aWriteIsAppliedAtMostOnceAndAsItsWriterIsTold(@ForAll Random random) {
        SessionGame game = new SessionGame(random, message -> message);
        game.play(STEPS);

        assertThat(game.violations()).isEmpty();
    }

    /** A property that holds of anything proves nothing. */
    @Example
    void withoutSessionsTheSameGamesApplyWritesTwiceAndTellWritersLies() {
        int violated = 0;
        for (int seed = 1; seed <= 20; seed++) {
            SessionGame game = new SessionGame(new Random(seed), SequencedWrite::write);
            game.play(STEPS);
            violated += game.violations().isEmpty() ? 0 : 1;
        }

        assertThat(violated).isGreaterThan(10);
    }

    @Example
    void theGamesReachWhatTheyAreAbout() {
        SessionGame.Reached all = new SessionGame.Reached();
        for (int seed = 1; seed <= 20; seed++) {
            SessionGame game = new SessionGame(new Random(seed), message -> message);
            game.play(STEPS);
            all.add(game.reached());
        }

        assertThat(all.repeats).as("repeats answered").isPositive();
        assertThat(all.refusals).as("refusals repeated").isPositive();
        assertThat(all.expired).as("writes that came too late").isPositive();
        assertThat(all.evicted).as("sessions evicted").isPositive();
        assertThat(all.spared).as("sessions used while they were judged").isPositive();
    }
}
