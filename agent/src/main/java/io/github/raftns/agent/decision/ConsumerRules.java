package io.github.raftns.agent.decision;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * Says what the consumers of a client instance need, as a pure function of {@link Facts}. By themselves they rebalance
 * only every 20 s. Only a new {@code RouteSummary} counts as a change. A fence leaves that summary as it is.
 */
final class ConsumerRules {
    /** The client reports no failure of a heartbeat or a rebalance, so both are repeated once. */
    private static final long REPEAT_AFTER_MILLIS = 2_000;

    /** By then the rebalances have ended, also those that waited for a hung broker. */
    private static final long SETTLED_AFTER_MILLIS = 30_000;

    /** Brokers assign pop consumers by routes that they poll every 30 s. This covers two polls. */
    private static final long BROKERS_AGREE_AFTER_MILLIS = 65_000;

    /** As often as the client repeats a rebalance that has failed. */
    private static final long POP_QUERY_INTERVAL_MILLIS = 1_000;

    /** Holds what is known of the consumers. Times are in milliseconds from 0, and say when a step began. */
    static final class Facts {
        long now;
        long changedAt = -BROKERS_AGREE_AFTER_MILLIS;
        long heartbeatAt;
        long rebalancedAt;
        long popQueriedAt;
        int rebalancesSinceChange = 2;
        int heartbeatsSinceNewBroker = 2;
        boolean isHeartbeatInFlight;
        boolean isHeartbeatOutdated;
        boolean isQueryInFlight;
        boolean hasOnlyPopConsumers;
        Set<String> servedTopics = Collections.emptySet();
        Set<String> topicsLackingOffset = Collections.emptySet();
        Set<String> topicsLackingPopBroker = Collections.emptySet();
    }

    enum Step {
        NOTHING,
        HEARTBEAT,
        REBALANCE,
        /** A rebalance asks any broker for the group's consumers, and a new broker needs a heartbeat first. */
        HEARTBEAT_THEN_REBALANCE,
        /** The rebalance then skips its own heartbeats, which would wait 3 s for a hung broker after each topic. */
        REBALANCE_DURING_HEARTBEAT
    }

    /** Holds what is to be done now. */
    static final class Needs {
        Step step;
        boolean postedSubscriptions;
        boolean keptConnections;
        final Set<String> storedOffsets = new HashSet<>();
        final Set<String> popQueries = new HashSet<>();
    }

    private ConsumerRules() {}

    static Needs needs(Facts facts) {
        Needs needs = new Needs();
        needs.step = step(facts);
        // A broker refuses a pull whose subscription is newer than the last heartbeat, unless the pull carries it.
        needs.postedSubscriptions = facts.heartbeatAt < facts.changedAt + SETTLED_AFTER_MILLIS
                || facts.isHeartbeatInFlight
                || facts.isHeartbeatOutdated;
        facts.topicsLackingOffset.stream().filter(facts.servedTopics::contains).forEach(needs.storedOffsets::add);
        if (facts.now < facts.changedAt + BROKERS_AGREE_AFTER_MILLIS
                && facts.now >= facts.changedAt + REPEAT_AFTER_MILLIS
                && facts.now >= facts.popQueriedAt + POP_QUERY_INTERVAL_MILLIS) {
            facts.topicsLackingPopBroker.stream()
                    .filter(facts.servedTopics::contains)
                    .forEach(needs.popQueries::add);
        }
        // Each of these steps may time out at a hung broker. Rebalances have ended when the subscriptions are settled.
        needs.keptConnections = needs.postedSubscriptions
                || facts.isQueryInFlight
                || !needs.storedOffsets.isEmpty()
                || !needs.popQueries.isEmpty();
        return needs;
    }

    private static Step step(Facts facts) {
        boolean isFirst = facts.rebalancesSinceChange == 0;
        // A second rebalance could take a new broker away from a pop consumer.
        boolean isSecond = facts.rebalancesSinceChange == 1
                && !facts.hasOnlyPopConsumers
                && facts.now >= facts.rebalancedAt + REPEAT_AFTER_MILLIS;
        if (facts.heartbeatsSinceNewBroker == 0
                || (facts.heartbeatsSinceNewBroker == 1 && facts.now >= facts.heartbeatAt + REPEAT_AFTER_MILLIS)) {
            Step due = isFirst || isSecond ? Step.HEARTBEAT_THEN_REBALANCE : Step.HEARTBEAT;
            return facts.isHeartbeatInFlight ? Step.NOTHING : due;
        }
        if (isFirst || isSecond) {
            return isFirst && !facts.isHeartbeatInFlight ? Step.REBALANCE_DURING_HEARTBEAT : Step.REBALANCE;
        }
        long settledAt = facts.changedAt + SETTLED_AFTER_MILLIS;
        boolean isDue = facts.isHeartbeatOutdated || (facts.now >= settledAt && facts.heartbeatAt < settledAt);
        return isDue && !facts.isHeartbeatInFlight ? Step.HEARTBEAT : Step.NOTHING;
    }
}
