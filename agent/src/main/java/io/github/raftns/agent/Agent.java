package io.github.raftns.agent;

import io.github.raftns.agent.stock.ClientLibrary;
import io.github.raftns.agent.stock.UnsupportedClientException;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Attaches to copies of RocketMQ's client, and holds what they all share. It keeps no reference to any of them, so a web
 * application can be unloaded.
 */
final class Agent {
    static final String VERSION = Optional.ofNullable(Agent.class.getPackage())
            .map(Package::getImplementationVersion)
            .orElse("unknown");

    final AgentOptions options;
    final AgentLog log;
    final LongSupplier nanoClock;
    final ServerMonitor servers;

    Agent(AgentOptions options, AgentLog log, LongSupplier nanoClock) {
        this.options = options;
        this.log = log;
        this.nanoClock = nanoClock;
        this.servers = new ServerMonitor(nanoClock);
    }

    /** Attaches to the client that the agent's own class loader can see. */
    void attachToOwnClassPath() {
        ClassLoader own = Agent.class.getClassLoader();
        String advice = "; put the agent's jar beside rocketmq-client, or use -javaagent";
        ClassLoader ofClient;
        try {
            ofClient = Class.forName(ClientLibrary.MANAGER_CLASS, false, own).getClassLoader();
        } catch (ClassNotFoundException absent) {
            log.inactive("RocketMQ's client is not on its class path" + advice);
            return;
        }
        if (ofClient == own) {
            attach(ofClient);
        } else {
            log.inactive("RocketMQ's client belongs to another class loader, which would keep this one alive" + advice);
        }
    }

    void attach(ClassLoader loader) {
        ClientLibrary library;
        try {
            library = new ClientLibrary(loader);
        } catch (UnsupportedClientException unsupported) {
            log.inactive(unsupported.getMessage());
            return;
        }
        InstanceTracker tracker = new InstanceTracker(this, library, loader);
        if (library.listen(tracker::wake)) {
            tracker.wake();
            log.write(VERSION + " is active for RocketMQ client " + library.version() + ", with " + options + ".");
        }
    }

    static Thread newThread(String name, ClassLoader contextLoader, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.setContextClassLoader(contextLoader);
        return thread;
    }
}
