package io.github.raftns.e2e.applications;

import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.rocketmq.Send;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores the messages that the consumers of all sides read. It stands for producers that use a broker whenever it runs.
 * A message's key is its queue.
 */
final class Feed {
    static final String BUSY_TOPIC = "busy";
    static final String IDLE_TOPIC = "idle";
    static final List<String> TOPICS = List.of(BUSY_TOPIC, IDLE_TOPIC);

    private final Deployment deployment;
    private final List<Send> sends = new ArrayList<>();
    private int steps;

    Feed(Deployment deployment) {
        this.deployment = deployment;
    }

    /** Gives the next queue a message. The idle topic gets one for each queue at first, and more only after the event. */
    void step(boolean affectedIsUsable, boolean afterEvent) {
        int number = steps / (2 * BrokerFiles.QUEUES);
        int queue = steps % BrokerFiles.QUEUES;
        String broker = steps / BrokerFiles.QUEUES % 2 == 0 ? BrokerPair.AFFECTED : BrokerPair.HEALTHY;
        steps++;
        if (broker.equals(BrokerPair.AFFECTED) && !affectedIsUsable) {
            return;
        }
        String id = broker + "/" + queue + ":" + number;
        for (String topic : number == 0 || afterEvent ? TOPICS : List.of(BUSY_TOPIC)) {
            long startMillis = System.currentTimeMillis();
            deployment.store(broker, topic, queue, id);
            sends.add(new Send(id, topic, startMillis, System.currentTimeMillis(), broker, ""));
        }
    }

    List<Send> sends() {
        return List.copyOf(sends);
    }
}
