package io.github.raftns.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Prepares processes that inherit no settings of raftns or RocketMQ from the developer's shell. Those could give a test
 * the data directory, the addresses or the credentials of a real cluster.
 */
public final class Processes {
    private static final Pattern SETTING = Pattern.compile("(RAFTNS|NS|ROCKETMQ)_.*|NAMESRV_ADDR|JAVA_OPT(_EXT)?");

    private Processes() {}

    public static ProcessBuilder builder(String... command) {
        return builder(List.of(command));
    }

    public static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command));
        builder.environment().keySet().removeIf(SETTING.asMatchPredicate());
        return builder;
    }
}
