package io.github.raftns.rpc.model;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a duration as people type it in a node's file or an option of {@code ns}: a whole number followed by
 * {@code ms}, {@code s}, {@code m}, {@code h} or {@code d}. A unit is in lower case, since {@code 1M} may mean a month.
 */
public final class DurationText {
    private static final Pattern FORM = Pattern.compile("(\\p{Nd}+)\\s*(ms|[smhd])");
    private static final Map<String, ChronoUnit> UNITS = Map.of(
            "ms", ChronoUnit.MILLIS,
            "s", ChronoUnit.SECONDS,
            "m", ChronoUnit.MINUTES,
            "h", ChronoUnit.HOURS,
            "d", ChronoUnit.DAYS);

    private DurationText() {}

    /** Returns empty if the text has another form, or if the duration is longer than {@code max}. */
    public static Optional<Duration> parse(String text, Duration max) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Duration.of(Long.parseLong(form.group(1)), UNITS.get(form.group(2))))
                    .filter(duration -> duration.compareTo(max) <= 0);
        } catch (NumberFormatException | ArithmeticException tooLong) {
            return Optional.empty();
        }
    }
}
