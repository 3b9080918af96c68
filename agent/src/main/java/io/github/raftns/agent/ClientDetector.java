package io.github.raftns.agent;

import io.github.raftns.agent.stock.ClientLibrary;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;

/** Notices each class loader that loads RocketMQ's client, under {@code -javaagent}. It changes no class. */
final class ClientDetector implements ClassFileTransformer {
    private static final String MANAGER_FILE = ClientLibrary.MANAGER_CLASS.replace('.', '/');

    private final Agent agent;
    private final Instrumentation instrumentation;

    ClientDetector(Agent agent, Instrumentation instrumentation) {
        this.agent = agent;
        this.instrumentation = instrumentation;
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] code) {
        if (redefined == null && name != null && name.endsWith(MANAGER_FILE)) {
            found(loader, name.replace('/', '.'));
        }
        return null;
    }

    /** Looks at the clients again, for a package that an option has named only after they were loaded. */
    void searchLoadedClasses() {
        for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
            if (loaded.getName().endsWith(ClientLibrary.MANAGER_CLASS)) {
                found(loaded.getClassLoader(), loaded.getName());
            }
        }
    }

    /** The calling thread may still be defining the class, so only another one can use it. */
    private void found(ClassLoader loader, String managerClass) {
        String rootPackage = managerClass.substring(0, managerClass.length() - ClientLibrary.MANAGER_CLASS.length());
        Agent.newThread("raftns-agent-start", loader, () -> agent.log.guard("start", () -> attach(loader, rootPackage)))
                .start();
    }

    private void attach(ClassLoader loader, String rootPackage) {
        if (agent.options().packages().contains(rootPackage)) {
            agent.attach(loader, rootPackage);
        } else {
            agent.log.write("does not serve the relocated client in " + rootPackage
                    + ". To change that, add the option package=" + rootPackage + ".");
        }
    }
}
