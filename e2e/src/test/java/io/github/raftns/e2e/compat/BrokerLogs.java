package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.MatrixBroker;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockHome;
import io.github.raftns.lab.rocketmq.StockRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the log files of stock brokers, to find their heartbeats and the warnings and errors that recur. */
final class BrokerLogs {
    private static final Pattern WARNING_OR_ERROR = Pattern.compile("^\\d{4}-\\S+ \\S+ (WARN|ERROR) ");

    /** Warnings that an idle broker repeats about its own store, whatever its NameServers do. */
    private static final Pattern ABOUT_THE_STORE = Pattern.compile(String.join(
            "|",
            "No new message\\. .* topic=RMQ_SYS_TRANS_",
            "The miss op offset=.*topic=RMQ_SYS_TRANS_",
            "skip revive topic because timerWheelEnable is false",
            "disk space will be full soon"));

    /** Times, ports, counters and the ids of channels, in which the repeats of one message differ. */
    private static final Pattern NUMBER = Pattern.compile("0x\\p{XDigit}+|\\d+");

    /** A broker logs one of these for each NameServer in each period, unless a change makes it register sooner. */
    private static final Pattern HEARTBEAT =
            Pattern.compile("register broker.*to name server .* OK|Registering current broker to name server completed"
                    + "|Query data version from name server \\S+ OK");

    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofMinutes(2);

    private BrokerLogs() {}

    /** Describes a master that writes log files in every release, and registers as often as RocketMQ allows. */
    static BrokerSpec loggingMaster(Lab lab, StockRelease release, String name, String nameServers) {
        return BrokerSpec.master(release, name, nameServers)
                .withEnvironment("ROCKETMQ_HOME", rocketmqHome(lab).toString())
                .with("registerNameServerPeriod", Integer.toString(MatrixBroker.PERIOD_MILLIS));
    }

    /** The directory in whose {@code conf} these brokers look for their files. */
    static Path rocketmqHome(Lab lab) {
        return StockHome.loggingBroker(lab.directory("logging-home"));
    }

    /** Waits until each broker has had that many more heartbeats answered by all its NameServers. */
    static void awaitHeartbeats(List<StockBroker> brokers, int periods) throws IOException {
        Map<StockBroker, Long> wanted = new LinkedHashMap<>();
        for (StockBroker broker : brokers) {
            long nameServers = broker.spec().nameServers().split(";", -1).length;
            wanted.put(broker, broker.linesLogged(HEARTBEAT) + periods * nameServers);
        }
        wanted.forEach((broker, lines) -> broker.awaitLogged(HEARTBEAT, lines, HEARTBEAT_TIMEOUT));
    }

    /**
     * Fails if a broker logs the same warning or error twice in that many periods. They are counted from the next
     * heartbeat on, when the brokers have started and each node has had its first contact with them.
     */
    static void assertNothingRecurs(List<StockBroker> brokers, int periods) throws IOException {
        awaitHeartbeats(brokers, 1);
        Map<StockBroker, Map<String, Long>> before = new LinkedHashMap<>();
        for (StockBroker broker : brokers) {
            before.put(broker, warningsAndErrors(broker));
        }
        awaitHeartbeats(brokers, periods);
        Map<String, Map<String, Long>> recurring = new TreeMap<>();
        for (StockBroker broker : brokers) {
            Map<String, Long> messages = recurringSince(before.get(broker), broker);
            if (!messages.isEmpty()) {
                recurring.put(broker.spec().name() + " at " + broker.address(), messages);
            }
        }
        assertThat(recurring)
                .as("warnings and errors that recur, with their counts")
                .isEmpty();
    }

    /** Counts each warning and error that a broker has logged, with {@code #} in place of every number. */
    static Map<String, Long> warningsAndErrors(StockBroker broker) throws IOException {
        Map<String, Long> counts = new TreeMap<>();
        for (String line : broker.logged(WARNING_OR_ERROR)) {
            String withoutTime = WARNING_OR_ERROR.matcher(line).replaceFirst("$1 ");
            counts.merge(NUMBER.matcher(withoutTime).replaceAll("#"), 1L, Long::sum);
        }
        counts.keySet().removeIf(ABOUT_THE_STORE.asPredicate());
        return counts;
    }

    /** The warnings and errors that a broker has logged more than once since they were counted. */
    static Map<String, Long> recurringSince(Map<String, Long> before, StockBroker broker) throws IOException {
        Map<String, Long> counts = warningsAndErrors(broker);
        counts.replaceAll((message, count) -> count - before.getOrDefault(message, 0L));
        counts.values().removeIf(count -> count < 2);
        return counts;
    }
}
