package io.github.raftns.agent.stock;

/** Loads the classes of one copy of RocketMQ's client, by their names below its root package. */
final class ClientClasses {
    private final ClassLoader loader;
    private final String rootPackage;

    ClientClasses(ClassLoader loader, String rootPackage) {
        this.loader = loader;
        this.rootPackage = rootPackage;
    }

    Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName(rootPackage + "." + name, false, loader);
    }

    /** These classes moved from {@code common} to {@code remoting} in 5.1.0. */
    Class<?> protocolType(String name) throws ClassNotFoundException {
        try {
            return type("remoting.protocol." + name);
        } catch (ClassNotFoundException notMovedYet) {
            return type("common.protocol." + name);
        }
    }
}
