package io.github.raftns.agent;

import io.github.raftns.agent.stock.ClientLibrary;
import io.github.raftns.agent.stock.ProxyParts;
import io.github.raftns.agent.stock.UnsupportedClientException;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Attaches to copies of RocketMQ's client, and holds what they all share. It keeps no reference to a copy without running
 * instances, so a web application can be unloaded.
 */
final class Agent {
    static final String VERSION = Optional.ofNullable(Agent.class.getPackage())
            .map(Package::getImplementationVersion)
            .orElse("unknown");

    /** Writes to standard error. */
    final AgentLog log;

    final LongSupplier nanoClock;
    final AgentStatus status = new AgentStatus();
    final ServerMonitor servers;
    final BrokerMonitor brokers;

    private volatile AgentOptions options = AgentOptions.parse("");
    private volatile boolean isAttached;
    private final Set<String> givenOptions = new HashSet<>(); // guarded by this
    private int threads; // guarded by this
    private Runnable unregisterBean = () -> {}; // guarded by this

    Agent(AgentLog log, LongSupplier nanoClock) {
        this.log = log;
        this.nanoClock = nanoClock;
        this.servers = new ServerMonitor(nanoClock);
        this.brokers = new BrokerMonitor(nanoClock, () -> status.count(Metric.AVOIDANCES));
    }

    AgentOptions options() {
        return options;
    }

    /** Merges the options of a start into those of earlier ones, and returns whether any has changed. */
    synchronized boolean addOptions(String text) {
        AgentOptions former = options;
        if (text.isEmpty() || !givenOptions.add(text)) {
            return false;
        }
        if (!former.isEnabled()) {
            log.write("ignores the options '" + text
                    + "', because an earlier start has turned it off until the JVM ends.");
            return false;
        }
        AgentOptions given;
        try {
            given = AgentOptions.parse(text);
        } catch (IllegalArgumentException invalid) {
            options = AgentOptions.parse("enabled=false"); // it may have been meant to exclude an ordered topic
            log.inactive(invalid.getMessage());
            return true;
        }
        former.conflictsWith(given).forEach(conflict -> log.write("ignores " + conflict + "."));
        options = former.mergedWith(given);
        boolean changed = !options.toString().equals(former.toString());
        if (!options.isEnabled()) {
            log.inactive("it has the option enabled=false");
        } else if (changed && isAttached) {
            log.write("now has the options " + options + ".");
        }
        return changed;
    }

    /** Attaches to the clients that the agent's own class loader can see. */
    void attachToOwnClassPath() {
        ClassLoader own = Agent.class.getClassLoader();
        String advice = "; put the agent's jar beside rocketmq-client, or use -javaagent";
        Map<String, ClassLoader> found = new LinkedHashMap<>();
        for (String rootPackage : options.packages()) {
            loaderOfClient(own, rootPackage).ifPresent(loader -> found.put(rootPackage, loader));
        }
        if (found.isEmpty()) {
            log.inactive("RocketMQ's client is not on its class path in " + String.join(" or ", options.packages())
                    + advice);
        }
        found.forEach((rootPackage, loader) -> {
            if (loader == own) {
                attach(loader, rootPackage);
            } else {
                log.inactive(
                        "RocketMQ's client belongs to another class loader, which would keep this one alive" + advice);
            }
        });
    }

    private static Optional<ClassLoader> loaderOfClient(ClassLoader own, String rootPackage) {
        try {
            return Optional.ofNullable(Class.forName(rootPackage + ClientLibrary.MANAGER_CLASS, false, own)
                    .getClassLoader());
        } catch (ClassNotFoundException absent) {
            return Optional.empty();
        }
    }

    /** Does nothing if that client is served already. */
    void attach(ClassLoader loader, String rootPackage) {
        if (!options.isEnabled()) {
            return;
        }
        try {
            serve(new ClientLibrary(loader, rootPackage), loader);
        } catch (UnsupportedClientException unsupported) {
            log.inactive(unsupported.getMessage());
        }
    }

    /** Waits until the proxy has started. That has no limit, since in local mode its broker recovers first. */
    void attachToProxy(ClassLoader loader) {
        try {
            ProxyParts proxy = new ProxyParts(loader);
            while (!proxy.hasStarted()) {
                InstanceTracker.awaitNextPoll();
            }
            ClientLibrary library = new ClientLibrary(loader, ClientLibrary.STOCK_PACKAGE);
            library.addProxy(proxy, log::guard);
            serve(library, loader);
        } catch (UnsupportedClientException unsupported) {
            log.inactive(unsupported.getMessage());
        }
    }

    private void serve(ClientLibrary library, ClassLoader loader) {
        InstanceTracker tracker = new InstanceTracker(this, library, loader);
        if (library.listen(tracker::wake)) {
            isAttached = true;
            log.write(VERSION + " is active for " + library.describe() + ", with " + options + ".");
            if (!library.isTested()) {
                log.write("has not been tested with " + library.describe()
                        + ", but has found all that it needs. If that misbehaves, set enabled=false.");
            }
            tracker.wake();
        }
    }

    /** The MBean exists only while the agent has a thread, because it would keep the agent's class loader alive. */
    synchronized void threadStarted() {
        if (threads++ == 0) {
            log.guard("register its MBean", () -> unregisterBean = StatusBean.register(this::describe));
        }
    }

    synchronized void threadEnded() {
        if (--threads == 0) {
            log.guard("unregister its MBean", unregisterBean);
            unregisterBean = () -> {};
        }
    }

    /** Returns the attributes of the MBean. */
    Map<String, Object> describe() {
        List<String> avoided =
                options.isEnabled() && options.avoids() ? brokers.avoidedNames() : Collections.emptyList();
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put("Version", VERSION);
        attributes.put("Options", options.toString());
        attributes.put("AvoidedBrokers", avoided.toArray(new String[0]));
        for (Metric metric : Metric.values()) {
            attributes.put(metric.attribute, metric == Metric.AVOIDED_BROKERS ? avoided.size() : status.get(metric));
        }
        return attributes;
    }

    static Thread newThread(String name, ClassLoader contextLoader, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.setContextClassLoader(contextLoader);
        return thread;
    }
}
