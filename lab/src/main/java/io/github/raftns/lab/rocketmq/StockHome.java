package io.github.raftns.lab.rocketmq;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Gives each stock program a small heap and a home directory of its own, so that files and logs of different programs
 * stay apart.
 */
public final class StockHome {
    /** With this JVM flag, a client or broker does not close a connection on which a request has timed out. */
    public static final String KEEP_CONNECTION_AFTER_TIMEOUT =
            "-Dcom.rocketmq.remoting.client.closeSocketIfTimeout=false";

    private static final String EMPTY_LOGBACK = "<configuration/>\n";

    private static final String LOGBACK_INTO_A_FILE = "<configuration>"
            + "<appender name=\"file\" class=\"ch.qos.logback.core.FileAppender\"><file>${user.home}/logs/broker.log</file>"
            + "<encoder><pattern>%d %level %logger - %msg%n</pattern></encoder></appender>"
            + "<root level=\"INFO\"><appender-ref ref=\"file\"/></root></configuration>\n";

    private StockHome() {}

    public static List<String> flags(StockRelease version, Path home, String heapMax) {
        List<String> flags = new ArrayList<>(version.jvmFlags());
        flags.add("-Xms32m");
        flags.add("-Xmx" + heapMax);
        flags.add("-XX:MaxDirectMemorySize=512m");
        flags.add("-Duser.home=" + home);
        flags.addAll(loopbackFlags(home));
        return flags;
    }

    /**
     * Keeps a stock process from dialling other machines. It resolves no name but this host's, and if it has no NameServer
     * address it asks a closed port on loopback instead of RocketMQ's public address server. Later flags override these.
     */
    static List<String> loopbackFlags(Path home) {
        Path hosts = home.resolve("hosts");
        try {
            if (Files.notExists(hosts)) {
                // Stock looks up the name of its own host when it starts.
                String hostName =
                        Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
                Files.writeString(hosts, "127.0.0.1 localhost " + hostName + "\n");
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return List.of("-Djdk.net.hosts.file=" + hosts, "-Drocketmq.namesrv.domain=127.0.0.1:1");
    }

    /**
     * For those that listen. A stock server makes itself a certificate when it starts, which takes longer than all the
     * rest of the start; {@code -Dtls.server.mode=permissive} behind these flags is its own default again.
     */
    static List<String> serverFlags(StockRelease version, Path home, String heapMax) {
        List<String> flags = flags(version, home, heapMax);
        flags.add("-Dtls.server.mode=disabled");
        return flags;
    }

    public static Map<String, String> environment(Path home) {
        return Map.of("ROCKETMQ_HOME", home.toString());
    }

    /** A directory for {@code ROCKETMQ_HOME} with which a broker of 4.x logs all it has to say, below its user's home. */
    public static Path loggingBroker(Path directory) {
        try {
            Path conf = Files.createDirectories(directory.resolve("conf"));
            Files.writeString(conf.resolve("logback_broker.xml"), LOGBACK_INTO_A_FILE);
            return directory;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** 4.x reads its logging rules from these files and does not start without; empty ones keep it quiet. */
    public static void addLogbackFiles(Path home) {
        try {
            Path conf = Files.createDirectories(home.resolve("conf"));
            for (String program : List.of("namesrv", "broker", "tools")) {
                Files.writeString(conf.resolve("logback_" + program + ".xml"), EMPTY_LOGBACK);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
