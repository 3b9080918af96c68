package io.github.raftns.agent.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Lists a topic's writable queues, and lets the agent choose among them where the client is free to. */
public abstract class TopicQueues {
    /** Changes the client's choice. It runs on the application's threads. */
    public interface Choice {
        /**
         * Returns the position of the queue to use, or nothing to leave the choice to the client.
         *
         * @param next the position that the client would use, or nothing if a random one will do
         */
        OptionalInt choose(TopicQueues queues, OptionalInt next);
    }

    public final String topic;

    /** Holds the broker name of each queue, by its position. */
    public final List<String> brokerNames = new ArrayList<>();

    protected TopicQueues(String topic) {
        this.topic = topic;
    }

    /** Returns the address to which sends for one of those names go. */
    public abstract Optional<String> masterAddress(String brokerName);

    /** Installs a choice. A repeated call may keep the former one, so the two must be equivalent. */
    public abstract void chooseBy(Choice choice);
}
