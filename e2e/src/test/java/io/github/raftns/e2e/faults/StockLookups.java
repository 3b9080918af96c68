package io.github.raftns.e2e.faults;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.Driver;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.traffic.RequestResults;
import io.github.raftns.lab.traffic.RequestResults.Answer;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Runs a stock client that looks up topics at a fixed rate, in its own process. Written by the child's reader thread,
 * read by the test thread.
 */
final class StockLookups {
    private static final String LOOKUP = "LOOKUP ";
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    /** A stock client waits for a free connection for 3 s and then for an answer for 6 s. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);

    private final RequestResults answers = new RequestResults();
    private final ChildProcess child;

    private StockLookups(Lab lab, RocketmqVersion version, List<String> arguments) throws InterruptedException {
        this.child = Driver.start(lab, version, "LabLookups", arguments, this::note);
    }

    /**
     * Starts it; does not wait.
     *
     * @param nameServers the first of them is the one it begins with
     */
    static StockLookups start(
            Lab lab, RocketmqVersion version, List<HostPort> nameServers, int perSecond, List<String> topics)
            throws InterruptedException {
        List<String> arguments = new ArrayList<>();
        arguments.add(nameServers.stream().map(HostPort::toString).collect(Collectors.joining(";")));
        arguments.add(Integer.toString(perSecond));
        arguments.addAll(topics);
        return new StockLookups(lab, version, arguments);
    }

    private void note(String line) {
        if (line.startsWith(LOOKUP)) {
            long now = System.nanoTime();
            String[] words = line.split(" ", 4);
            long nanos = TimeUnit.MICROSECONDS.toNanos(Long.parseLong(words[2]));
            Optional<String> failure = words.length > 3 ? Optional.of(words[3]) : Optional.empty();
            answers.add(Integer.parseInt(words[1]), new Answer(now - nanos, nanos, failure));
        }
    }

    /** Waits until it has had answers. */
    void awaitReady() throws InterruptedException {
        child.awaitLine("a stock client", "READY"::equals, READY_TIMEOUT);
    }

    /** Of the lookups that were due in that time; waits for their end. */
    RequestResults.Summary during(FaultLab.Span span) {
        answers.awaitThoseBefore(span.untilNanos(), ANSWER_TIMEOUT);
        return answers.between(span.fromNanos(), span.untilNanos());
    }

    void end() throws InterruptedException {
        child.kill();
    }
}
