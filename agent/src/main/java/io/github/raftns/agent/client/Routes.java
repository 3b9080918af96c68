package io.github.raftns.agent.client;

import java.util.Set;
import java.util.function.BiPredicate;

/** Gives access to the routes that a client caches. The names of topics include their namespaces. */
public interface Routes {
    /** Returns a new set of the topics that its producers or a proxy's clients have asked for. */
    Set<String> requestedTopics();

    /** Returns a new set of the topics of its consumers, retry topics included. */
    Set<String> subscribedTopics();

    boolean hasRoute(String topic);

    /** Returns whether the cached route looks like that of the default topic, which a producer uses for an unknown one. */
    boolean hasDefaultRoute(String topic);

    /** Returns whether the application may send by these routes. Any thread may call it. */
    boolean hasProducers();

    /**
     * Looks the topic up and returns whether its cached route changed. It waits, and may throw if the lookup fails. Only
     * one call may run at a time.
     *
     * @param withholds gets the cached route and the one that was found, on any thread, and says whether the former stays
     */
    boolean updateRoute(String topic, BiPredicate<RouteSummary, RouteSummary> withholds);

    /** Forgets all other topics, and what a proxy has cached about these while they had no route, if they have one now. */
    default void scan(Set<String> topics) {}

    /** Returns the heartbeat sender. A new master can check a producer's transactions only after a heartbeat. */
    HeartbeatSender heartbeatSender();
}
