package io.github.raftns.cli.command;

/** Chooses the Logback file of {@code ns}, unless the user has named one. Call it before any logger exists. */
public final class LogSetup {
    private static final String PROPERTY = "logback.configurationFile";
    private static final String FOR_COMMANDS = "logback-ns.xml";

    private LogSetup() {}

    public static void forCommands() {
        System.getProperties().putIfAbsent(PROPERTY, FOR_COMMANDS);
    }

    public static void forProxy() {
        System.getProperties().replace(PROPERTY, FOR_COMMANDS, "logback-proxy.xml");
    }
}
