package io.github.raftns.client.cli;

/** Chooses the Logback file of {@code ns}, unless the user has named one. Call it before any logger exists. */
final class LogSetup {
    private static final String PROPERTY = "logback.configurationFile";
    private static final String FOR_COMMANDS = "logback-ns.xml";

    private LogSetup() {}

    static void forCommands() {
        System.getProperties().putIfAbsent(PROPERTY, FOR_COMMANDS);
    }

    static void forProxy() {
        System.getProperties().replace(PROPERTY, FOR_COMMANDS, "logback-proxy.xml");
    }
}
