package io.github.raftns.agent;

import io.github.raftns.agent.client.Client;
import io.github.raftns.agent.decision.AgentLog;
import io.github.raftns.agent.decision.AgentOptions;
import io.github.raftns.agent.decision.AgentState;
import io.github.raftns.agent.stock.BoundParts;
import io.github.raftns.agent.stock.ClientLibrary;
import io.github.raftns.agent.stock.ProxyInstance;
import io.github.raftns.agent.stock.UnsupportedClientException;
import java.util.Optional;

/**
 * Attaches to copies of RocketMQ's client. It keeps no reference to a copy without running instances, so a web
 * application can be unloaded.
 */
final class Agent {
    /** Writes to standard error. */
    final AgentLog log;

    final AgentState state = new AgentState(System::nanoTime);
    private int threads; // guarded by this
    private Runnable unregisterBean = () -> {}; // guarded by this

    Agent(AgentLog log) {
        this.log = log;
    }

    AgentOptions options() {
        return state.options();
    }

    /** Attaches to the clients that the agent's own class loader can see. */
    void attachToOwnClassPath() {
        ClassLoader own = Agent.class.getClassLoader();
        String advice = "; put the agent's jar beside rocketmq-client, or use -javaagent";
        boolean found = false;
        for (String rootPackage : options().packages()) {
            Optional<ClassLoader> loader = loaderOfClient(own, rootPackage);
            found |= loader.isPresent();
            if (loader.isPresent() && loader.get().equals(own)) {
                attach(own, rootPackage);
            } else if (loader.isPresent()) {
                log.inactive(
                        "RocketMQ's client belongs to another class loader, which would keep this one alive" + advice);
            }
        }
        if (!found) {
            log.inactive("RocketMQ's client is not on its class path in "
                    + String.join(" or ", options().packages()) + advice);
        }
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
        if (!options().isEnabled()) {
            return;
        }
        try {
            serve(new BoundParts(loader, rootPackage), Optional.empty(), loader);
        } catch (UnsupportedClientException unsupported) {
            log.inactive(unsupported.getMessage());
        }
    }

    /** Waits until the proxy has started, without a timeout, because in local mode its broker recovers first. */
    void attachToProxy(ClassLoader loader) {
        try {
            BoundParts parts = BoundParts.ofProxy(loader);
            ProxyInstance proxy = new ProxyInstance(parts);
            while (!proxy.hasStarted()) {
                InstanceTracker.awaitNextPoll();
            }
            serve(parts, Optional.of(proxy), loader);
        } catch (UnsupportedClientException unsupported) {
            log.inactive(unsupported.getMessage());
        }
    }

    private void serve(BoundParts parts, Optional<ProxyInstance> proxy, ClassLoader loader) {
        ClientLibrary library = new ClientLibrary(parts, proxy);
        InstanceTracker tracker = new InstanceTracker(this, library, loader);
        if (library.listen(tracker::wake)) {
            state.attached(library.describe(), proxy.map(Client::parts).orElse(parts.active()), log);
            parts.missing().forEach((part, why) -> log.write("leaves its part " + part + " off: " + why + "."));
            if (!library.isTested()) {
                log.write(
                        "has not been tested with " + library.describe() + ". If that misbehaves, set enabled=false.");
            }
            tracker.wake();
        }
    }

    /** The MBean exists only while the agent has a thread, because it would keep the agent's class loader alive. */
    synchronized void threadStarted() {
        if (threads++ == 0) {
            log.guard("register its MBean", () -> unregisterBean = StatusBean.register(state::describe));
        }
    }

    synchronized void threadEnded() {
        if (--threads == 0) {
            log.guard("unregister its MBean", unregisterBean);
            unregisterBean = () -> {};
        }
    }

    static Thread newThread(String name, ClassLoader contextLoader, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.setContextClassLoader(contextLoader);
        return thread;
    }
}
