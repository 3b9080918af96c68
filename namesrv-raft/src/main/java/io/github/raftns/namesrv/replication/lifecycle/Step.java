package io.github.raftns.namesrv.replication.lifecycle;

import java.util.Optional;

/** Says what a node does after a round. All but {@link Run} stop the runtime, except a wait in {@link LostFiles}. */
sealed interface Step {
    /** Starts the runtime, or leaves it running. */
    record Run() implements Step {}

    /** Changes nothing until the next round. */
    record Wait(String why) implements Step {}

    /** Stores a promise to a founder, or withdraws the one stored. */
    record StorePromise(Optional<Promise> promise) implements Step {}

    record Found(Founding founding) implements Step {}

    /** Sets the directory's content aside and joins the history of {@code member} as a new incarnation. */
    record Join(NodeReport member, String why) implements Step {}

    /** Takes a new incarnation with the data kept, because JRaft cannot turn a learner into a voter. */
    record RenewIncarnation() implements Step {}

    /** Marks the directory as damaged, so that it neither votes nor serves until it has healed. */
    record MarkDamaged(String why) implements Step {}

    /** Ends the node, which must not serve its state again. */
    record Refuse(String why, boolean wasRemoved) implements Step {
        Refuse(String why) {
            this(why, false);
        }
    }
}
