package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Holds the brokers from which a consumer pops one topic. By default every consumer of a group pops all queues, and so
 * should have every readable broker of the route. A consumer that has been given single queues has no such assignment.
 */
public final class PopAssignment {
    /** The queue id that stands for all queues of a broker. */
    private static final int ALL_QUEUES = -1;

    private final PopMembers members;
    private final Object rebalance;
    private final String topic;
    private final Set<String> brokerNames = new HashSet<>();

    private PopAssignment(PopMembers members, Object rebalance, String topic) {
        this.members = members;
        this.rebalance = rebalance;
        this.topic = topic;
    }

    /** Takes a consumer of any kind. A suspended one has none, since it must not rebalance. */
    static List<PopAssignment> of(ClientMembers client, PopMembers members, Object consumer) {
        if (!client.isPushConsumer(consumer) || Reflection.<Boolean>call(members.isPause, consumer)) {
            return new ArrayList<>();
        }
        Object rebalance = get(client.rebalanceImpl, consumer);
        Map<?, ?> popped = get(members.popProcessQueueTable, rebalance);
        Map<String, PopAssignment> byTopic = new HashMap<>();
        for (Object queue : popped.keySet()) {
            int id = call(members.getQueueId, queue);
            if (id == ALL_QUEUES) {
                PopAssignment assignment = byTopic.computeIfAbsent(
                        call(members.getTopic, queue), topic -> new PopAssignment(members, rebalance, topic));
                assignment.brokerNames.add(call(members.getBrokerName, queue));
            }
        }
        return new ArrayList<>(byTopic.values());
    }

    public String topic() {
        return topic;
    }

    /** Returns whether the consumer's own route has a readable broker from which it does not pop. */
    public boolean lacksABroker() {
        Map<String, Set<?>> readable = get(members.topicSubscribeInfoTable, rebalance);
        return readable.getOrDefault(topic, Collections.emptySet()).stream()
                .anyMatch(queue -> !brokerNames.contains(Reflection.<String>call(members.getBrokerName, queue)));
    }

    /** Makes the consumer ask a random broker for its queues of this topic alone, and waits for the reply. */
    public void queryAgain() {
        boolean isOrderly = false; // an orderly consumer never pops
        call(members.getRebalanceResultFromBroker, rebalance, topic, isOrderly);
    }
}
