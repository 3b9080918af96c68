package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.TopicQueues;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Chooses the queue of a send among those of a topic's best brokers, in the client's own order. If all brokers are alike,
 * it leaves the choice to the client. It runs on the application's threads, and has no state of its own.
 */
final class QueueChoice {
    private QueueChoice() {}

    /** Implements {@link TopicQueues.Choice}, given the broker name of each queue and the brokers by name. */
    static OptionalInt of(List<String> queues, Map<String, BrokerHealth> known, OptionalInt next, Runnable countTrial) {
        Map<String, BrokerHealth> brokers = new LinkedHashMap<>();
        queues.forEach(name -> brokers.computeIfAbsent(name, known::get));
        brokers.values().forEach(BrokerHealth::sendCouldUse);
        List<BrokerHealth> best = best(brokers.values());
        Set<String> avoided = new HashSet<>();
        for (String name : brokers.keySet()) {
            BrokerHealth broker = brokers.get(name);
            if (!best.contains(broker) && deservesAvoiding(broker, best)) {
                if (broker.avoidUnlessTrialIsDue(usualMillis(best))) {
                    countTrial.run();
                    return pick(queues, OptionalInt.empty(), name::equals);
                }
                avoided.add(name);
            }
        }
        return avoided.isEmpty() ? OptionalInt.empty() : pick(queues, next, name -> !avoided.contains(name));
    }

    private static List<BrokerHealth> best(Collection<BrokerHealth> brokers) {
        Map<BrokerHealth.State, List<BrokerHealth>> byState =
                brokers.stream().collect(Collectors.groupingBy(BrokerHealth::state));
        return byState.isEmpty() ? Collections.emptyList() : byState.get(Collections.min(byState.keySet()));
    }

    private static double usualMillis(List<BrokerHealth> brokers) {
        return brokers.stream().mapToDouble(BrokerHealth::usualMillis).max().orElse(0);
    }

    private static boolean deservesAvoiding(BrokerHealth broker, List<BrokerHealth> best) {
        return broker.isAvoided() || best.stream().anyMatch(broker::isFarWorseThan);
    }

    /**
     * Returns the first wanted queue at or after {@code start}. Without a start it draws random queues until one is
     * wanted, since scanning from one random position would give an avoided broker's whole share to the next queue.
     */
    private static OptionalInt pick(List<String> queues, OptionalInt start, Predicate<String> isWanted) {
        IntStream positions = start.isPresent()
                ? IntStream.iterate(start.getAsInt(), queue -> (queue + 1) % queues.size())
                : ThreadLocalRandom.current().ints(0, queues.size());
        return positions.filter(queue -> isWanted.test(queues.get(queue))).findFirst();
    }
}
