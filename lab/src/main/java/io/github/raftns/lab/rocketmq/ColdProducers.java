package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Runs a process that creates one stock producer after another, each without a cached route, and has each send to one
 * topic. Written by the child's reader thread, read by the test thread.
 */
public final class ColdProducers {
    private static final String SENT = "SENT ";
    private static final String FAILED = "FAILED ";

    /** How a producer reports that a NameServer answered its lookup with an error code. */
    private static final List<String> TOLD_A_CODE = List.of("No route info", "CODE:", "code:");

    private final List<String> tries = new CopyOnWriteArrayList<>();
    private final String owner;
    private final ChildProcess child;

    private ColdProducers(Lab lab, RocketmqVersion version, String nameServers, String topic, String owner)
            throws InterruptedException {
        this.owner = owner;
        this.child = Driver.start(lab, version, "LabStranger", List.of(nameServers, topic), this::note);
    }

    /** @param owner name of the one broker that has the topic */
    public static ColdProducers start(Lab lab, RocketmqVersion version, String nameServers, String topic, String owner)
            throws InterruptedException {
        return new ColdProducers(lab, version, nameServers, topic, owner);
    }

    private void note(String line) {
        if (line.startsWith(SENT) || line.startsWith(FAILED)) {
            tries.add(line);
        }
    }

    /** Waits for so many more producers, however they fare. */
    public void awaitTries(int more, Duration timeout) throws InterruptedException {
        int wanted = tries.size() + more;
        child.awaitLine(more + " more producers", line -> tries.size() >= wanted, timeout);
    }

    /** Waits for one more producer that reaches the broker of this name. */
    public void awaitSendTo(String broker, Duration timeout) throws InterruptedException {
        int from = tries.size();
        child.awaitLine(
                "a producer that reaches " + broker,
                line -> tries.stream().skip(from).anyMatch((SENT + broker)::equals),
                timeout);
    }

    /** Every try by which a producer was told something else than the owner: it sent elsewhere, or was given an error code. */
    public List<String> misled() {
        return tries.stream()
                .filter(line -> line.startsWith(SENT)
                        ? !line.equals(SENT + owner)
                        : TOLD_A_CODE.stream().anyMatch(line::contains))
                .toList();
    }

    public List<String> tries() {
        return List.copyOf(tries);
    }

    public void end() throws InterruptedException {
        child.kill();
    }
}
