package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.RouteMasters;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides which routes the agent withholds, and so leaves to the own poll of a client or a proxy. Most polls miss a
 * short absence such as a restart, while the agent would see each. Without a master, producers move their keys. Without
 * the whole broker, consumers also divide the queues anew, and repeat messages. Sends without a key avoid that broker
 * anyway. Thread-safe.
 *
 * <p>The client's routes show neither the absence nor its end, so this class also notes the masters that return.
 */
final class RouteFilter {
    /** Holds, by topic, the addresses of the masters that a withheld route lacks. */
    private final Map<String, Set<String>> absentMasters = new HashMap<>();

    private final Set<String> returnedMasters = new HashSet<>();

    /** @param hasProducers whether the instance has any, because all its topics share one table of addresses */
    synchronized boolean withholds(String topic, RouteMasters cached, RouteMasters found, boolean hasProducers) {
        Set<String> returned = found.addresses();
        returned.retainAll(absentMasters.getOrDefault(topic, Collections.emptySet()));
        if (returnedMasters.addAll(returned)) {
            absentMasters.values().forEach(absent -> absent.removeAll(returned)); // other topics need not report them
        }
        boolean withholds = !found.brokerNames().containsAll(cached.brokerNames())
                || (hasProducers && cached.brokerNames().stream().anyMatch(name -> losesMaster(name, cached, found)));
        if (withholds) {
            Set<String> absent = cached.addresses();
            absent.removeAll(found.addresses());
            absentMasters.put(topic, absent);
        } else {
            absentMasters.remove(topic);
        }
        return withholds;
    }

    /**
     * A slave that acts for its master has that one's id, but takes no sends. A route does not tell it from the new master
     * of a drained broker, which is thus withheld too.
     */
    private static boolean losesMaster(String name, RouteMasters cached, RouteMasters found) {
        boolean hasNewMaster = found.address(name).isPresent() && found.isWritable(name);
        return cached.address(name).isPresent() && !found.address(name).equals(cached.address(name)) && !hasNewMaster;
    }

    /** Returns the addresses of the masters that have returned to a withheld route since the last call. */
    synchronized Set<String> takeReturnedMasters() {
        Set<String> returned = new HashSet<>(returnedMasters);
        returnedMasters.clear();
        return returned;
    }

    /** Forgets all other topics. */
    synchronized void retain(Set<String> topics) {
        absentMasters.keySet().retainAll(topics);
    }
}
