package io.github.raftns.agent;

import io.github.raftns.agent.stock.ClientLibrary;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Starts the agent, by {@code -javaagent:raftns-agent.jar[=OPTIONS]} or by a call of {@link #start}. It then serves all
 * producers and consumers, whether they started before or start later, and needs no shutdown.
 *
 * <p>No method throws. If the agent cannot start, it writes one line to standard error and changes nothing. Only the first
 * start counts. The options are described in docs/applications.md.
 */
public final class RaftnsAgent {
    private static final AgentLog LOG = new AgentLog(
            line -> System.err.println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + line), System::nanoTime);
    private static final AtomicReference<String> FIRST_OPTIONS = new AtomicReference<>();

    private RaftnsAgent() {}

    /** Starts the agent with the options in the system property {@code raftns.agent.options}, if that is set. */
    public static void start() {
        start("");
    }

    /** Starts the agent with options such as {@code exclude=orders,exclude=payments-*}. */
    public static void start(String options) {
        startOnce(options, Agent::attachToOwnClassPath);
    }

    /** Is called by the JVM for {@code -javaagent}. */
    public static void premain(String options, Instrumentation instrumentation) {
        startOnce(options, agent -> instrumentation.addTransformer(new ClientDetector(agent)));
    }

    private static void startOnce(String givenOptions, Consumer<Agent> start) {
        LOG.guard("start", () -> {
            String text = givenOptions == null || givenOptions.isEmpty()
                    ? System.getProperty("raftns.agent.options", "")
                    : givenOptions;
            if (!FIRST_OPTIONS.compareAndSet(null, text)) {
                if (!text.isEmpty() && !text.equals(FIRST_OPTIONS.get())) {
                    LOG.write("ignores the options '" + text
                            + "', because it was started before. Give them to the first start.");
                }
                return;
            }
            AgentOptions options;
            try {
                options = AgentOptions.parse(text);
            } catch (IllegalArgumentException invalid) {
                LOG.inactive(invalid.getMessage());
                return;
            }
            if (options.isEnabled()) {
                start.accept(new Agent(options, LOG, System::nanoTime));
            } else {
                LOG.inactive("it has the option enabled=false");
            }
        });
    }

    /** Notices each class loader that loads RocketMQ's client. It changes no class. */
    private static final class ClientDetector implements ClassFileTransformer {
        private final String managerClass = ClientLibrary.MANAGER_CLASS.replace('.', '/');
        private final Agent agent;

        ClientDetector(Agent agent) {
            this.agent = agent;
        }

        @Override
        public byte[] transform(
                ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] code) {
            if (redefined == null && managerClass.equals(name)) {
                // This thread is still defining the class, so only another one can use it.
                Agent.newThread("raftns-agent-start", loader, () -> LOG.guard("start", () -> agent.attach(loader)))
                        .start();
            }
            return null;
        }
    }
}
