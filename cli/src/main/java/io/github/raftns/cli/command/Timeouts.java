package io.github.raftns.cli.command;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses timeouts such as {@code 3}, {@code 3s} and {@code 500ms}. */
public final class Timeouts {
    private static final Pattern FORM = Pattern.compile("(\\d{1,9})(ms|s)?");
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
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a time such as 3s or 500ms");
        }
        long number = Long.parseLong(matcher.group(1));
        return "ms".equals(matcher.group(2)) ? Duration.ofMillis(number) : Duration.ofSeconds(number);
    }

    /** Writes a time in the form that {@link #parse} reads. */
    public static String text(Duration time) {
        return time.toMillisPart() == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
    }
}
