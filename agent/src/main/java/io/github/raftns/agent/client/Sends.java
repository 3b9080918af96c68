package io.github.raftns.agent.client;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Gives access to the sends of a client, and to its connections to brokers. */
public interface Sends {
    /** Sets whether the present producers retry {@code SYSTEM_BUSY}. A proxy has none. */
    default void retryBusy(boolean retries) {}

    /** Reports the end of each send from now on, on any thread. Until the first call, the path of a send is unchanged. */
    void watch(BiConsumer<PendingSend, SendOutcome> ended);

    /** Starts to record which sends of the present producers the client would retry. */
    default void recordOrigins() {}

    void stopWatching();

    List<PendingSend> waiting();

    /** Returns a new list of the present queues of the topics that it sends to. */
    List<TopicQueues> topicQueues();

    boolean isConnected(String address);

    /** Returns the open connection to a broker, or waits for a new one until the client's connect timeout. */
    Optional<Connection> connect(String address);

    /** @param onlyPulls whether to leave out every request that is not known to be a pull or a pop */
    boolean hasRequestsOnClosedConnections(boolean onlyPulls);

    /** Ends those requests as if they could not be written. It may wait for their callbacks. */
    void failRequestsOnClosedConnections(boolean onlyPulls);
}
