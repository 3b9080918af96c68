package io.github.raftns.agent;

import io.github.raftns.agent.stock.TopicQueues;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Chooses the queue of a send among those of a topic's best brokers, in the client's own order. If all brokers are alike,
 * it leaves the choice to the client. It runs on the application's threads, and has no state of its own.
 */
final class QueueChoice implements TopicQueues.Choice {
    private final List<String> brokerOfQueue;
    private final Set<String> brokerNames;
    private final Supplier<Map<String, BrokerHealth>> health;
    private final Runnable countTrial;

    /** @param health gives the brokers by name, or none while all are healthy */
    QueueChoice(List<String> brokerOfQueue, Supplier<Map<String, BrokerHealth>> health, Runnable countTrial) {
        this.brokerOfQueue = brokerOfQueue;
        this.brokerNames = new LinkedHashSet<>(brokerOfQueue);
        this.health = health;
        this.countTrial = countTrial;
    }

    @Override
    public OptionalInt choose(OptionalInt next) {
        Map<String, BrokerHealth> known = health.get();
        if (known.isEmpty()) {
            return OptionalInt.empty();
        }
        List<BrokerHealth> best = best(known);
        Set<String> avoided = new HashSet<>();
        for (String name : brokerNames) {
            BrokerHealth broker = known.get(name);
            if (broker != null && !best.contains(broker) && deservesAvoiding(broker, best)) {
                if (broker.avoidUnlessTrialIsDue(usualMillis(best))) {
                    countTrial.run();
                    return OptionalInt.of(any(queue -> brokerOfQueue.get(queue).equals(name)));
                }
                avoided.add(name);
            }
        }
        if (avoided.isEmpty()) {
            return OptionalInt.empty();
        }
        IntPredicate usable = queue -> !avoided.contains(brokerOfQueue.get(queue));
        return OptionalInt.of(next.isPresent() ? firstFrom(next.getAsInt(), usable) : any(usable));
    }

    private List<BrokerHealth> best(Map<String, BrokerHealth> known) {
        List<BrokerHealth> best = new ArrayList<>();
        BrokerHealth.State bestState = BrokerHealth.State.SILENT;
        for (String name : brokerNames) {
            BrokerHealth broker = known.get(name);
            if (broker != null) {
                BrokerHealth.State state = broker.state();
                if (state.compareTo(bestState) < 0) {
                    best.clear();
                    bestState = state;
                }
                if (state == bestState) {
                    best.add(broker);
                }
            }
        }
        return best;
    }

    private static double usualMillis(List<BrokerHealth> brokers) {
        return brokers.stream().mapToDouble(BrokerHealth::usualMillis).max().orElse(0);
    }

    private static boolean deservesAvoiding(BrokerHealth broker, List<BrokerHealth> best) {
        return broker.isAvoided() || best.stream().anyMatch(broker::isFarWorseThan);
    }

    private int firstFrom(int start, IntPredicate wanted) {
        int queue = start;
        while (!wanted.test(queue)) {
            queue = (queue + 1) % brokerOfQueue.size();
        }
        return queue;
    }

    /** Draws until one fits. Taking the next one instead would give an avoided broker's share to a single queue. */
    private int any(IntPredicate wanted) {
        int queue;
        do {
            queue = ThreadLocalRandom.current().nextInt(brokerOfQueue.size());
        } while (!wanted.test(queue));
        return queue;
    }
}
