package io.github.raftns.cli.command;

import io.github.raftns.rpc.model.DurationText;
import java.time.Duration;

/** Parses timeouts such as {@code 500ms}, {@code 3s} and {@code 2m}. A number without a unit counts seconds. */
public final class Timeouts {
    /** A longer time could overflow a deadline in nanoseconds. */
    private static final Duration ANY_MAX = Duration.ofSeconds(999_999_999);

    private static final Duration MAX = Duration.ofMinutes(10);

    private Timeouts() {}

    public static Duration parse(String text) {
        Duration time = parseAny(text);
        if (time.isZero() || time.compareTo(MAX) > 0) {
            throw new IllegalArgumentException("'" + text + "' is not between 1ms and " + MAX.toSeconds() + "s");
        }
        return time;
    }

    /** Parses a time without the limits of a request's timeout, so zero and long times are accepted. */
    public static Duration parseAny(String text) {
        return DurationText.parse(text.matches("\\d+") ? text + "s" : text, ANY_MAX)
                .orElseThrow(() -> new IllegalArgumentException("'" + text
                        + "' is not a time such as 3s or 500ms; write a whole number with ms, s, m, h or d"));
    }

    /** Writes a time in the form that {@link #parse} reads. */
    public static String text(Duration time) {
        return time.toMillisPart() == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
    }
}
