package io.github.raftns.namesrv.request.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.testkit.CapturedLog;
import org.junit.jupiter.api.Test;

class RefusalLogTest {
    private final ManualTime time = new ManualTime();
    private final RefusalLog refusals = new RefusalLog(time);

    @Test
    void aFloodOfRefusalsIsCountedWholeAndLoggedInAFewLines() {
        try (CapturedLog log = new CapturedLog(RefusalLog.class)) {
            for (int i = 0; i < 10_000; i++) {
                refusals.record(RefusalLog.Result.REFUSED, "anonymous at host-" + i / 2, "request 216", "no role");
            }
            nextWindow();

            assertThat(log.messages())
                    .hasSize(RefusalLog.LINES_MAX + 1)
                    .endsWith("event=access-refusals unlogged=9900 seconds=60");
        }
        assertThat(refusals.count(RefusalLog.Result.REFUSED)).isEqualTo(10_000);
        assertThat(refusals.recent()).hasSize(6).last().asString().contains("95 more");
    }

    @Test
    void aRefusalIsShownForItsOwnWindowAndTheNext() {
        refusals.record(RefusalLog.Result.AUDITED, "key a at host", "request 103", "no role");

        nextWindow();
        assertThat(refusals.recent())
                .containsExactly("would refuse request 103 from key a at host: no role (in the last two minutes)");

        nextWindow();
        assertThat(refusals.recent()).isEmpty();
    }

    @Test
    void aWrongSecretIsNotHiddenByAnAnonymousCallerOnItsHost() {
        refusals.record(RefusalLog.Result.REFUSED, "anonymous at host", "request 103", "no role");
        refusals.record(RefusalLog.Result.REFUSED, "anonymous at host", "request 103", "wrong secret");

        assertThat(refusals.recent()).hasSize(2).last().asString().endsWith("wrong secret (in the last two minutes)");
    }

    @Test
    void aCallerWithManyReasonsDoesNotHideOtherCallers() {
        for (int i = 0; i < RefusalLog.LINES_MAX; i++) {
            refusals.record(RefusalLog.Result.REFUSED, "key a at host", "request 103", "may not be broker-" + i);
        }
        refusals.record(RefusalLog.Result.REFUSED, "key b at host", "request 103", "no role");

        assertThat(refusals.recent())
                .contains("refused request 103 from key b at host: no role (in the last two minutes)");
    }

    @Test
    void aCallersTextCannotForgeALineOrAField() {
        try (CapturedLog log = new CapturedLog(RefusalLog.class)) {
            refusals.record(RefusalLog.Result.REFUSED, "anonymous", "request 103", "a\" by=\"b\nc");

            assertThat(log.messages()).singleElement().asString().doesNotContain("\n", "\" by=\"");
        }
    }

    private void nextWindow() {
        time.advance(RefusalLog.WINDOW);
        refusals.tick();
    }
}
