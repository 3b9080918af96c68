package io.github.raftns.agent;

import io.github.raftns.agent.decision.AgentLog;
import io.github.raftns.agent.stock.Reflection;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Method;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/**
 * Starts the agent, by {@code -javaagent:raftns-agent.jar[=OPTIONS]} or by a call of {@link #start}. It then serves all
 * producers and consumers, whether they started before or start later, and needs no shutdown. With {@code -javaagent}
 * it also serves RocketMQ's proxy.
 *
 * <p>No method throws. If the agent cannot start, it writes one line to standard error and changes nothing. A further
 * start only adds its options. The options are described in docs/reference/agent.md.
 *
 * <p>A web application's own copy of the agent hands its options to the copy that {@code -javaagent} has loaded.
 */
public final class RaftnsAgent {
    static final String OPTIONS_PROPERTY = "raftns.agent.options";
    static final AgentLog LOG = new AgentLog(RaftnsAgent::printLine, System::nanoTime);

    private static Agent agent; // null before the first start; guarded by the class
    private static ClientDetector detector; // null without -javaagent; guarded by the class

    private RaftnsAgent() {}

    /** Starts the agent with the options in the system property {@code raftns.agent.options}, if that is set. */
    public static void start() {
        start("");
    }

    /** Starts the agent with options such as {@code exclude=orders,exclude=payments-*}. */
    public static void start(String options) {
        LOG.guard("start", () -> {
            Optional<Method> ofFlag = methodOfCopyWithFlag("start", String.class);
            if (ofFlag.isPresent()) {
                Reflection.call(ofFlag.get(), null, options);
            } else {
                start(options, Optional.empty());
            }
        });
    }

    private static synchronized void start(String given, Optional<Instrumentation> instrumentation) {
        boolean isFirst = agent == null;
        if (isFirst) {
            agent = new Agent(LOG);
        }
        boolean changed = agent.state.addOptions(given == null ? "" : given, LOG);
        changed |= agent.state.addOptions(System.getProperty(OPTIONS_PROPERTY, ""), LOG);
        if (isFirst && instrumentation.isPresent()) {
            detector = new ClientDetector(agent, instrumentation.get());
            if (agent.options().isEnabled()) {
                detector.start();
            }
        } else if ((isFirst || changed) && agent.options().isEnabled()) {
            if (detector == null) {
                agent.attachToOwnClassPath();
            } else {
                detector.searchLoadedClasses();
            }
        }
    }

    /** Is called by the JVM for {@code -javaagent}. */
    public static void premain(String options, Instrumentation instrumentation) {
        LOG.guard("start", () -> start(options, Optional.of(instrumentation)));
    }

    /** Returns the attributes of the MBean, or none unless the agent has been started. Other copies call this too. */
    static Map<String, Object> status() {
        return methodOfCopyWithFlag("status")
                .<Map<String, Object>>map(method -> Reflection.call(method, null))
                .orElseGet(RaftnsAgent::ownStatus);
    }

    private static synchronized Map<String, Object> ownStatus() {
        return agent == null ? Collections.emptyMap() : agent.state.describe();
    }

    /** Writes once. Java 8's {@code println} writes the newline separately, so standard output can come between. */
    private static void printLine(String line) {
        System.err.print(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + line + System.lineSeparator());
    }

    /** Returns whether {@code -javaagent} started this copy of the agent. Other copies call it by reflection. */
    static synchronized boolean hasFlag() {
        return detector != null;
    }

    /** Finds a method of the copy that {@code -javaagent} started, if this is another copy, as in a web application. */
    private static Optional<Method> methodOfCopyWithFlag(String name, Class<?>... parameters) {
        try {
            Class<?> copy = Class.forName(RaftnsAgent.class.getName(), false, ClassLoader.getSystemClassLoader());
            return copy != RaftnsAgent.class && Reflection.<Boolean>call(Reflection.method(copy, "hasFlag"), null)
                    ? Optional.of(Reflection.method(copy, name, parameters))
                    : Optional.empty();
        } catch (ClassNotFoundException | NoSuchMethodException absentOrOlder) {
            return Optional.empty();
        }
    }
}
