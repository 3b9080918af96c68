package io.github.raftns.agent;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Writes the agent's few lines. It uses no logging library, because it cannot know which one the application has, and
 * {@code java.util.logging} must not be touched before an application server has configured it.
 *
 * <p>A line is not repeated within a minute, since many client instances see the same event. Thread-safe.
 */
final class AgentLog {
    private static final Duration REPEAT_AFTER = Duration.ofMinutes(1);
    private static final Pattern CONTROL_CHARACTERS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]+");

    private final Consumer<String> output;
    private final LongSupplier nanoClock;
    private final Map<String, Long> writtenAt = new ConcurrentHashMap<>();

    AgentLog(Consumer<String> output, LongSupplier nanoClock) {
        this.output = output;
        this.nanoClock = nanoClock;
    }

    /** @param predicate the rest of a sentence that begins with the agent's name */
    void write(String predicate) {
        long now = nanoClock.getAsLong();
        writtenAt.values().removeIf(time -> now - time >= REPEAT_AFTER.toNanos());
        if (writtenAt.putIfAbsent(predicate, now) == null) {
            output.accept(
                    "raftns-agent " + CONTROL_CHARACTERS.matcher(predicate).replaceAll(" "));
        }
    }

    void inactive(String reason) {
        write("is not active: " + reason + ". The application runs without it.");
    }

    /** Runs the work, and logs whatever it throws as a failure to do the action. */
    @SuppressWarnings("IllegalCatch") // nothing may reach the application, or its handler of uncaught exceptions
    void guard(String action, Runnable work) {
        try {
            work.run();
        } catch (Throwable fault) {
            StackTraceElement[] frames = fault.getStackTrace();
            write("could not " + action + ": " + fault + (frames.length == 0 ? "" : " at " + frames[0]));
        }
    }
}
