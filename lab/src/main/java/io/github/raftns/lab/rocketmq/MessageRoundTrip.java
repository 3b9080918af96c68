package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Runs a stock producer and a stock consumer in one process, which send and receive on many topics. Owned by the test
 * thread.
 */
public final class MessageRoundTrip {
    private static final int MESSAGES = 10;

    private final Set<String> done = new ConcurrentSkipListSet<>();
    private final List<String> topics;
    private final ChildProcess child;

    private MessageRoundTrip(Lab lab, RocketmqVersion version, String nameServers, List<String> topics)
            throws InterruptedException {
        this.topics = topics;
        List<String> arguments = new ArrayList<>(
                List.of(nameServers, "exchange-" + version.number().replace('.', '-'), "" + MESSAGES));
        arguments.addAll(topics);
        this.child = Driver.start(lab, version, "LabExchange", arguments, this::note);
    }

    public static MessageRoundTrip start(Lab lab, RocketmqVersion version, String nameServers, List<String> topics)
            throws InterruptedException {
        return new MessageRoundTrip(lab, version, nameServers, topics);
    }

    private void note(String line) {
        if (line.startsWith("EXCHANGED ")) {
            done.add(line.substring("EXCHANGED ".length()));
        }
    }

    /** Waits until every message of every topic was sent and has arrived, and ends the clients. */
    public void awaitDone(Duration timeout) throws InterruptedException {
        child.awaitLine("messages on all of " + topics, line -> done.containsAll(topics), timeout);
        child.kill();
    }
}
