package io.github.raftns.cli.command;

import io.github.raftns.rpc.model.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;

/** Formats ages and times for people, and parses the ages that they type. */
public final class Ages {
    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;
    private static final Duration AGE_MAX = Duration.ofDays(999_999);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssxxx", Locale.ROOT);

    private Ages() {}

    /** Reads an option that takes an age. Unlike a timeout, an age needs its unit, and may be zero or long. */
    public static final class Converter implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return Converters.converted(text, Ages::parse);
        }
    }

    /** @throws IllegalArgumentException when the text is not a number followed by a unit */
    static Duration parse(String text) {
        return DurationText.parse(text, AGE_MAX)
                .orElseThrow(
                        () -> new IllegalArgumentException("'" + text + "' is not an age such as 30s, 10m, 1h or 7d"));
    }

    /** Returns the age of a time, which is never negative although the leader's clock may be ahead of ours. */
    public static long of(long timeMillis, long now) {
        return Math.max(0, now - timeMillis);
    }

    public static String ago(long timeMillis, long now) {
        return text(of(timeMillis, now)) + " ago";
    }

    /** Returns a time in the zone of this host, as in {@code 2026-01-01 08:00:00+08:00}. */
    public static String localTime(long timeMillis) {
        return TIME.format(Instant.ofEpochMilli(timeMillis).atZone(ZoneId.systemDefault()));
    }

    /** Formats a duration as {@code 0 ms}, {@code 1.5 s}, {@code 12 min} or {@code 30 h}. Negative means never. */
    public static String text(long millis) {
        if (millis < 0) {
            return "never";
        }
        if (millis < SECOND) {
            return millis + " ms";
        }
        if (millis < 2 * MINUTE) {
            return millis / SECOND + "." + millis % SECOND / 100 + " s";
        }
        if (millis < 2 * HOUR) {
            return millis / MINUTE + " min";
        }
        return millis / HOUR + " h";
    }
}
