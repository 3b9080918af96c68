package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.rpc.model.BrokerAddress;
import java.util.Optional;

/**
 * Keeps the number of ids in a group's row bounded, although each lost disk takes a new id. In a full row, a new id
 * displaces the lowest one that is neither in the SyncStateSet nor heard. Stateless.
 *
 * <p>The row does not list the displaced ids. It only says that it {@linkplain FailoverGroup.Status#adopted may lack
 * ids}, and then takes any replica that registers or sends heartbeats, even one that an operator has cleaned. Such a
 * replica is outside the SyncStateSet until its master adds it.
 */
final class ReplicaIdRules {
    static final int IDS_MAX = 64;

    private ReplicaIdRules() {}

    /**
     * Returns the change that stores a replica, or empty if the row is full and no id can be displaced now.
     *
     * @param next the row with that replica
     */
    static Optional<FailoverChange> store(GroupFacts facts, FailoverGroup next, String reason) {
        FailoverGroup row = facts.row();
        if (next.replicas().size() <= Math.max(IDS_MAX, row.replicas().size())) { // an imported row may have more
            return Optional.of(new FailoverChange(EventKind.REPLICAS_CHANGED, next, reason));
        }
        return row.replicas().keySet().stream()
                .filter(id ->
                        facts.listenedLongEnough() && !row.roles().inSync().contains(id) && !facts.isPresent(id))
                .findFirst()
                .map(id -> new FailoverChange(
                        EventKind.REPLICAS_CHANGED,
                        next.displacing(id),
                        reason + " and displaced the silent replica " + id));
    }

    /** Returns why {@link #store} has no change. */
    static String whyFull(GroupFacts facts) {
        return facts.row().name() + " has " + facts.row().replicas().size() + " ids, and "
                + (facts.listenedLongEnough()
                        ? "all of them are in sync or alive; stop a replica first"
                        : "the leader has just started and may not know yet which are alive; try again");
    }

    /**
     * Returns the change that adds a replica which sends heartbeats although the row lacks its id. A broker registers
     * only when it starts, so one that was displaced while it was paused or cut off never asks to be added.
     */
    static Optional<FailoverChange> addHeard(GroupFacts facts) {
        FailoverGroup row = facts.row();
        if (!row.exists() || !row.status().adopted()) {
            return Optional.empty();
        }
        return facts.heard().keySet().stream()
                .filter(id -> !row.replicas().containsKey(id)
                        && facts.isAliveAt(id, facts.heard().get(id).address()))
                .findFirst()
                .flatMap(id -> {
                    BrokerAddress address = facts.heard().get(id).address();
                    return store(facts, row.withAddress(id, address), "replica " + id + " was heard at " + address);
                });
    }
}
