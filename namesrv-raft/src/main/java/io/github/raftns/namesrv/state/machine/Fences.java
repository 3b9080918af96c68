package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import java.util.Optional;

/**
 * Applies the commands that fence and unfence a broker. A fenced broker is one that seems to hang: it stays registered
 * but loses its traffic. Only the replica's row and its group's revision change; its topics, permission mask and
 * epoch are kept for its return. A registration lifts a fence too ({@link BrokerRegistry}). Called by
 * {@link CommandApplier}; stateless.
 */
final class Fences {
    private Fences() {}

    /** Fences the broker. If it is fenced already, the first fence is kept. */
    static Outcome set(Entry entry, FenceBroker command) {
        GroupEdit group = entry.edit(command.broker().name());
        Optional<Outcome> refusal = new EvictionGuard(
                        command.broker(), command.epoch(), command.term(), command.expectedVersion())
                .refusal(entry, group);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        ReplicaRecord replica = group.replica(command.broker().id()).orElseThrow();
        if (replica.isFenced()) {
            return entry.applied(0);
        }
        group.put(
                replica.withFence(new ReplicaRecord.Fence(entry.index(), command.leaderTimeMillis(), command.cause())));
        entry.close(group);
        return entry.applied(1);
    }

    static Outcome lift(Entry entry, UnfenceBroker command) {
        GroupEdit group = entry.edit(command.broker().name());
        Optional<Outcome> refusal =
                new EvictionGuard(command.broker(), command.epoch(), command.term(), null).refusal(entry, group);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        ReplicaRecord replica = group.replica(command.broker().id()).orElseThrow();
        if (!replica.isFenced()) {
            return entry.applied(0);
        }
        group.put(replica.withFence(null));
        entry.close(group);
        return entry.applied(1);
    }
}
