package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.Command;

/** Watches one guarantee throughout a run. Each hook throws {@link Violation} when the guarantee is broken. */
interface Invariant {
    /** A node proposes this now. */
    default void proposed(SimulatedNode node, Command command) {}

    /** An entry was committed. */
    default void committed(CommittedEntry entry) {}

    /** A node has applied its next entry. */
    default void applied(SimulatedNode node) {}

    /** A second has passed. */
    default void second() {}

    /** Everything was healed some time ago, and nothing happens any more. */
    default void quiet() {}
}
