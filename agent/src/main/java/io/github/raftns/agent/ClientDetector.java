package io.github.raftns.agent;

import io.github.raftns.agent.client.Client;
import io.github.raftns.agent.decision.AgentState;
import io.github.raftns.agent.stock.ClientLibrary;
import io.github.raftns.agent.stock.ProxyInstance;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Notices each class loader that loads RocketMQ's client or proxy, under {@code -javaagent}. It changes no class. */
final class ClientDetector implements ClassFileTransformer {
    private static final String MANAGER_FILE = ClientLibrary.MANAGER_CLASS.replace('.', '/');
    private static final String PROXY_FILE = ProxyInstance.STARTUP_CLASS.replace('.', '/');

    /** Most applications have started a client by then. */
    private static final Duration NOTHING_FOUND_AFTER = Duration.ofSeconds(30);

    private final Agent agent;
    private final Instrumentation instrumentation;
    private final CountDownLatch found = new CountDownLatch(1);

    /** A proxy has a consumer of its own, to which the agent attaches together with the proxy. */
    private final Set<ClassLoader> loadersOfProxies =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    ClientDetector(Agent agent, Instrumentation instrumentation) {
        this.agent = agent;
        this.instrumentation = instrumentation;
    }

    void start() {
        instrumentation.addTransformer(this);
        onOwnThread(ClassLoader.getSystemClassLoader(), this::reportIfNothingIsFound);
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] code) {
        if (redefined == null && name != null) {
            if (name.endsWith(MANAGER_FILE)) {
                foundClient(loader, name.replace('/', '.'));
            } else if (name.equals(PROXY_FILE)) {
                foundProxy(loader);
            }
        }
        return null;
    }

    /** Searches the loaded classes for clients again, because a later start may have added a package option. */
    void searchLoadedClasses() {
        for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
            if (loaded.getName().endsWith(ClientLibrary.MANAGER_CLASS)) {
                foundClient(loaded.getClassLoader(), loaded.getName());
            }
        }
    }

    private void foundProxy(ClassLoader loader) {
        found.countDown();
        loadersOfProxies.add(loader);
        onOwnThread(loader, () -> agent.attachToProxy(loader));
    }

    private void foundClient(ClassLoader loader, String managerClass) {
        found.countDown();
        String rootPackage = managerClass.substring(0, managerClass.length() - ClientLibrary.MANAGER_CLASS.length());
        if (!loadersOfProxies.contains(loader) || !rootPackage.equals(Client.STOCK_PACKAGE)) {
            onOwnThread(loader, () -> attach(loader, rootPackage));
        }
    }

    private void attach(ClassLoader loader, String rootPackage) {
        if (agent.options().packages().contains(rootPackage)) {
            agent.attach(loader, rootPackage);
        } else {
            agent.log.write("does not serve the relocated client in " + rootPackage
                    + ". To change that, add the option package=" + rootPackage + ".");
        }
    }

    private void reportIfNothingIsFound() {
        try {
            if (!found.await(NOTHING_FOUND_AFTER.toMillis(), TimeUnit.MILLISECONDS)
                    && agent.options().isEnabled()) {
                agent.log.write(
                        AgentState.VERSION + " has found neither RocketMQ's remoting client nor its proxy in this"
                                + " process, and does nothing until one starts."
                                + " For a gRPC client, give the flag to the proxy.");
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Uses a new thread, because the caller may still be defining the class that the work needs. */
    private void onOwnThread(ClassLoader loader, Runnable work) {
        Agent.newThread("raftns-agent-start", loader, () -> agent.log.guard("start", work))
                .start();
    }
}
