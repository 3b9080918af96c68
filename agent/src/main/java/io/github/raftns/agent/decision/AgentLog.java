package io.github.raftns.agent.decision;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Writes the agent's few lines, to standard error or through an application's SLF4J. It never uses {@code
 * java.util.logging}, which must not be touched before an application server has configured it. Thread-safe.
 */
public final class AgentLog {
    private static final Duration REPEAT_AFTER = Duration.ofMinutes(1);
    private static final Pattern CONTROL_CHARACTERS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]+");

    private final Consumer<String> infoOutput;
    private final Consumer<String> warnOutput;
    private final LongSupplier nanoClock;
    private final Map<String, Long> writtenAt = new ConcurrentHashMap<>();

    public AgentLog(Consumer<String> output, LongSupplier nanoClock) {
        this(output, output, nanoClock);
    }

    private AgentLog(Consumer<String> infoOutput, Consumer<String> warnOutput, LongSupplier nanoClock) {
        this.infoOutput = infoOutput;
        this.warnOutput = warnOutput;
        this.nanoClock = nanoClock;
    }

    /** Returns a log with other outputs. The function gets the level, and the present output for it. */
    public AgentLog through(BiFunction<String, Consumer<String>, Consumer<String>> outputs) {
        return new AgentLog(outputs.apply("info", infoOutput), outputs.apply("warn", warnOutput), nanoClock);
    }

    /** @param predicate the rest of a sentence that begins with the agent's name */
    public void info(String predicate) {
        infoOutput.accept(line(predicate));
    }

    public void warn(String predicate) {
        warnOutput.accept(line(predicate));
    }

    /** Warns unless the same line was written within a minute, since many client instances see the same event. */
    public void write(String predicate) {
        long now = nanoClock.getAsLong();
        writtenAt.values().removeIf(time -> now - time >= REPEAT_AFTER.toNanos());
        if (writtenAt.putIfAbsent(predicate, now) == null) {
            warn(predicate);
        }
    }

    private static String line(String predicate) {
        return "raftns-agent " + CONTROL_CHARACTERS.matcher(predicate).replaceAll(" ");
    }

    public void inactive(String reason) {
        write("is not active: " + reason + ". The application runs without it.");
    }

    Executor guarding(String action, Executor workers) {
        return work -> workers.execute(() -> guard(action, work));
    }

    /** Runs the work, and logs whatever it throws as a failure to do the action. Returns whether it threw nothing. */
    @SuppressWarnings("IllegalCatch") // nothing may reach the application, or its handler of uncaught exceptions
    public boolean guard(String action, Runnable work) {
        try {
            work.run();
            return true;
        } catch (Throwable fault) {
            StackTraceElement[] frames = fault.getStackTrace();
            write("could not " + action + ": " + fault + (frames.length == 0 ? "" : " at " + frames[0]));
            return false;
        }
    }
}
