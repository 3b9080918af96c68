package io.github.raftns.agent.stock;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/** Lists a topic's writable queues, and lets the agent choose among them where the client is free to. */
public interface TopicQueues {
    /** Changes the client's choice. It runs on the application's threads. */
    interface Choice {
        /**
         * Returns the position of the queue to use, or nothing to leave the choice to the client.
         *
         * @param next the position that the client would use, or nothing if a random one will do
         */
        OptionalInt choose(OptionalInt next);
    }

    String topic();

    /** Returns the broker name of each queue, by its position. */
    List<String> brokerNames();

    /** Returns the address to which sends for this broker name go. */
    Optional<String> masterAddress(String brokerName);

    /** Installs a choice unless there is one. The function gets the {@link #brokerNames}. */
    void chooseBy(Function<List<String>, Choice> newChoice);
}
