package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import java.time.Duration;
import java.util.List;

/** Runs a new stock client, in a process of its own, that looks up one route once. */
public final class RouteProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private RouteProbe() {}

    public static RouteAnswer ask(Lab lab, RocketmqVersion version, String nameServers, String topic)
            throws InterruptedException {
        ChildProcess client = Driver.start(lab, version, "LabRoute", List.of(nameServers, topic), line -> {});
        String line = client.awaitLine(
                "an answer about " + topic, text -> text.startsWith("ROUTE ") || text.startsWith("NOROUTE "), TIMEOUT);
        String[] words = line.split(" ", 3);
        return new RouteAnswer(words[0].equals("ROUTE"), Long.parseLong(words[1]), words[2]);
    }

    /**
     * Holds the result of a {@link RouteProbe}'s one lookup.
     *
     * @param found whether there was a route
     * @param elapsedMillis of the lookup alone, without the start of its JVM
     * @param detail the queues, or the reason
     */
    public record RouteAnswer(boolean found, long elapsedMillis, String detail) {}
}
