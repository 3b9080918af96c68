package io.github.raftns.lab.rocketmq;

import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes a producer or consumer that a {@link StockApplication} starts at a given time of the wall clock. Its
 * {@link Send}s and {@link Receipt}s have its group in place of the topic, because many groups may read one topic. The
 * receipts of a remoting client name the broker by its port.
 *
 * @param instance remoting clients with the same name share their connections, routes and timers
 * @param servers the addresses of its NameServers, of which it asks the first one first; or that of its proxy
 * @param otherRate when a keyed producer sends nothing, and any other sends ten times a second
 * @param stopMillis when a producer stops sending
 */
public record PlannedClient(
        long startMillis,
        Role role,
        String group,
        String instance,
        List<HostPort> servers,
        String topic,
        Interval otherRate,
        long stopMillis) {
    /** No broker has this topic. */
    public static final String MISSING_TOPIC = "missing";

    /** Holds a time span, which does not include its end. */
    public record Interval(long fromMillis, long untilMillis) {
        public static final Interval NEVER = new Interval(0, 0);
    }

    /** Lists what a client can do. */
    public enum Role {
        /** Lets the client choose the queues, and sends every two seconds. */
        FREE_PRODUCER,
        /** Sends the messages of each of four keys in order, four seconds apart, and repeats one that has failed. */
        KEYED_PRODUCER,
        /** Does the same with the gRPC client, and with a lite topic for each key. */
        LITE_TOPIC_PRODUCER,
        /** Begins a transaction every two seconds, and commits it only when the broker checks back. */
        TRANSACTIONAL_PRODUCER,
        /** Sends a few messages, which loads the client's classes. */
        WARM_UP_PRODUCER,
        /** Also reads the messages from before its start. */
        WARM_UP_CONSUMER,
        PUSH_CONSUMER,
        /** Also subscribes to {@link #MISSING_TOPIC}. */
        CONSUMER_WITH_MISSING_TOPIC,
        /** Fails each message once, and reports only its retry. */
        RETRYING_CONSUMER,
        ORDERLY_CONSUMER,
        BROADCASTING_CONSUMER,
        LITE_PULL_CONSUMER,
        /** Reads the lite topics of such a producer. */
        LITE_TOPIC_CONSUMER,
        /** With the gRPC client, this is a simple consumer. */
        POP_CONSUMER
    }

    /** Returns a consumer and a producer that start at once, and pass a few messages through this topic. */
    public static List<PlannedClient> warmingUp(String topic, List<HostPort> servers) {
        return Stream.of(Role.WARM_UP_CONSUMER, Role.WARM_UP_PRODUCER)
                .map(role -> new PlannedClient(0, role, topic, topic + "-" + role, servers, topic, Interval.NEVER, 0))
                .toList();
    }

    /** Writes a file for {@link ApplicationSpec#following}, which appears whole. */
    public static void write(Path plan, List<PlannedClient> clients) throws IOException {
        Path unfinished = plan.resolveSibling(plan.getFileName() + ".new");
        Files.write(unfinished, clients.stream().map(PlannedClient::line).toList());
        Files.move(unfinished, plan, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns when its start was complete, if it was. */
    public Optional<Long> startedIn(StockApplication application) {
        String millis = application.status("start-of-" + role + "-" + instance);
        return millis.isEmpty() ? Optional.empty() : Optional.of(Long.parseLong(millis));
    }

    private String line() {
        return "%s %s %s %s %s %s %s %s %s"
                .formatted(
                        startMillis,
                        role,
                        group,
                        instance,
                        ControlledGroup.joined(servers),
                        topic,
                        otherRate.fromMillis(),
                        otherRate.untilMillis(),
                        stopMillis);
    }
}
