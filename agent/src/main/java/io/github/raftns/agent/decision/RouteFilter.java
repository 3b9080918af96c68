package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.RouteSummary;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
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
    synchronized boolean withholds(String topic, RouteSummary cached, RouteSummary found, boolean hasProducers) {
        Set<String> returned = found.masterAddresses();
        returned.retainAll(absentMasters.getOrDefault(topic, Collections.emptySet()));
        if (returnedMasters.addAll(returned)) {
            absentMasters.values().forEach(absent -> absent.removeAll(returned)); // other topics need not report them
        }
        boolean withholds = !found.brokerNames().containsAll(cached.brokerNames())
                || (hasProducers && cached.brokerNames().stream().anyMatch(name -> losesMaster(name, cached, found)));
        if (withholds) {
            Set<String> absent = cached.masterAddresses();
            absent.removeAll(found.masterAddresses());
            absentMasters.put(topic, absent);
        } else {
            absentMasters.remove(topic);
        }
        return withholds;
    }

    private static boolean losesMaster(String name, RouteSummary cached, RouteSummary found) {
        Optional<String> master = found.masterAddress(name);
        return cached.masterAddress(name).isPresent()
                && !master.equals(cached.masterAddress(name))
                && (!master.isPresent() || found.mayHaveActingSlave(name));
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
