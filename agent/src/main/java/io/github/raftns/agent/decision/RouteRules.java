package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.RouteMasters;

/**
 * Says which routes the agent leaves to the own poll of a client or a proxy. A route that has lost a master moves keys,
 * and most polls miss a short absence such as a restart. Sends without a key avoid that broker anyway.
 */
final class RouteRules {
    private RouteRules() {}

    static boolean losesMaster(RouteMasters cached, RouteMasters found) {
        return cached.brokerNames().stream()
                .anyMatch(name -> !found.address(name).isPresent() || hasActingSlave(name, cached, found));
    }

    /** A slave that acts for its master has that one's id, but takes no sends. A drained master keeps its address. */
    private static boolean hasActingSlave(String name, RouteMasters cached, RouteMasters found) {
        return cached.isWritable(name)
                && !found.isWritable(name)
                && !found.address(name).equals(cached.address(name));
    }
}
