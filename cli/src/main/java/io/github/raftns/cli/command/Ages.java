package io.github.raftns.cli.command;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;

/** Formats ages and times for people, and parses the ages that they type. */
public final class Ages {
    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;
    private static final Pattern AGE = Pattern.compile("(\\d{1,6})([smhd])");
    private static final Map<String, ChronoUnit> UNITS =
            Map.of("s", ChronoUnit.SECONDS, "m", ChronoUnit.MINUTES, "h", ChronoUnit.HOURS, "d", ChronoUnit.DAYS);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssxxx", Locale.ROOT);

    private Ages() {}

    /** Reads an option that takes an age. Other options of the type {@code Duration} are timeouts, with other units. */
    public static final class Converter implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return Converters.converted(text, Ages::parse);
        }
    }

    /** @throws IllegalArgumentException when the text is not a number followed by s, m, h or d */
    static Duration parse(String text) {
        Matcher age = AGE.matcher(text);
        if (!age.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not an age such as 30s, 10m, 1h or 7d");
        }
        return Duration.of(Long.parseLong(age.group(1)), UNITS.get(age.group(2)));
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
