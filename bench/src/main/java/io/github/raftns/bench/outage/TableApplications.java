package io.github.raftns.bench.outage;

import io.github.raftns.bench.scenario.Side;
import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.rpc.model.HostPort;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the applications of one side of a {@link TableOutage} in one process.
 *
 * <p>Nine keep running, in three groups that each send and read a topic of both brokers. The members of a group ask
 * different servers. Which queues go wrong depends on the place of the misled member in its group, so each group has it
 * in another place. Further applications keep starting, and send one message each.
 */
record TableApplications(Side side, NameServers servers, StockApplication process) {
    private static final int GROUPS = 3;
    private static final int SENDS_PER_SECOND = 2;
    private static final int STARTS_PER_SECOND = 2;
    private static final int TOPICS_OF_ONE_BROKER = 10;

    /** Does not wait. */
    static TableApplications start(Side side, NameServers servers, TableEvent event) throws InterruptedException {
        ApplicationSpec spec =
                side.applyTo(ApplicationSpec.of(Outage.NEW_CLIENT, ControlledGroup.joined(servers.addresses())));
        List<String> topics = onBoth(side).toList();
        for (int number = 0; number < GROUPS * GROUPS; number++) {
            String topic = topics.get(number % GROUPS);
            HostPort server = servers.addresses()
                    .get((number + number / GROUPS) % servers.addresses().size());
            spec = spec.nextApplication(Side.DEFAULT_POLL.dividedBy(GROUPS * GROUPS), server.toString())
                    .sending(SendMode.SYNC, topic, SENDS_PER_SECOND)
                    .consuming(ConsumeMode.PUSH, topic, topic);
        }
        if (event.isRestart()) {
            spec = spec.startingProducers(
                    Stream.of(BrokerPair.HEALTHY, BrokerPair.AFFECTED)
                            .flatMap(broker -> onlyOn(broker, side))
                            .sorted()
                            .toList(),
                    STARTS_PER_SECOND);
        } else if (event != TableEvent.SPLIT) {
            spec = spec.startingProducers(List.of(topics.get(0), topicToDelete(side)), STARTS_PER_SECOND);
        }
        return new TableApplications(side, servers, StockApplication.start(servers.lab(), spec));
    }

    static Stream<String> topicsOn(String broker, Side side) {
        return Stream.concat(onBoth(side), onlyOn(broker, side));
    }

    static Stream<String> onlyOn(String broker, Side side) {
        return IntStream.range(0, TOPICS_OF_ONE_BROKER).mapToObj(number -> side + "-" + number + "-" + broker);
    }

    /**
     * Returns a topic of the healthy broker. A change of the affected broker's topics would end stock's wipe on all
     * servers.
     */
    static String topicToDelete(Side side) {
        return onlyOn(BrokerPair.HEALTHY, side).findFirst().orElseThrow();
    }

    private static Stream<String> onBoth(Side side) {
        return IntStream.range(0, GROUPS).mapToObj(number -> side + "-" + number);
    }

    /** Returns what has become so far of the sends that began in this time. */
    Traffic between(long fromMillis, long untilMillis) {
        if (!process.child().isAlive()) {
            throw new IllegalStateException("an application has ended: " + process.child());
        }
        return Traffic.of(process, process).begunBetween(fromMillis, untilMillis);
    }

    /** Does the same for the topics that have a consumer. */
    Traffic toBeReadBetween(long fromMillis, long untilMillis) {
        Set<String> consumed = onBoth(side).collect(Collectors.toSet());
        return between(fromMillis, untilMillis).where(send -> consumed.contains(send.topic()));
    }
}
