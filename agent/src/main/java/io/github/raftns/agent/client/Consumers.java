package io.github.raftns.agent.client;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Gives access to the consumers of a client instance. */
public interface Consumers {
    /** Returns a summary for each of these topics that has a cached route. */
    Map<String, RouteSummary> routes(Set<String> topics);

    /** Returns the sorted versions of each group's subscriptions. A rebalance raises them. */
    Map<String, List<Long>> subscriptionVersions();

    /** Makes push consumers send their subscription with each pull, or restores their own setting. */
    void postSubscriptions(boolean posts);

    /**
     * Keeps an instance with producers from closing a connection on which a request times out, or restores its setting.
     * It would retry the sends that wait there, although the broker may store them.
     */
    void keepConnections(boolean keeps);

    /** Wakes the client's own rebalance thread. */
    void rebalance();

    /**
     * Sends the client's own heartbeat. It takes the client's heartbeat lock, and then waits for each broker in turn.
     *
     * @param meanwhile runs at once, while this thread or the client's heartbeat thread holds the lock
     */
    void sendHeartbeat(Runnable meanwhile);

    /** Unregisters a group from all brokers, and waits for each. */
    void unregister(String group);

    /** Returns whether every consumer pops all queues of its brokers. */
    boolean hasOnlyPopConsumers();

    /** Returns the topics with a readable broker that a pop consumer of the topic does not pop from yet. */
    Set<String> topicsLackingPopBroker();

    /** Makes those consumers ask a random broker for their queues of these topics, and waits for the replies. */
    void queryPopAssignments(Set<String> topics);

    /**
     * Makes the present broadcasting consumers keep the offsets of queues that have left their routes.
     *
     * @param keeps gets the topic of such a queue, and whether its consumer still has any queue
     */
    void keepOffsets(BiPredicate<String, Boolean> keeps);

    /** Makes the present clustering consumers start at offset 0 in the empty queues of these topics. */
    void startEmptyQueuesAtZero(Predicate<String> includesTopic);

    /** Returns the topics of which a broadcasting push consumer has an idle queue without an offset. */
    Set<String> topicsLackingOffset();

    /** Stores what {@code consumeFromWhere} gives for those queues. It waits, and returns whether all brokers replied. */
    boolean storeOffsets(Set<String> topics);
}
