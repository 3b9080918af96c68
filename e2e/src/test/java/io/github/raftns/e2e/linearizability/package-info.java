/**
 * Checks whether a history of concurrent reads and writes of registers is linearizable, that is, whether each operation
 * can have taken effect at one instant between its start and its end.
 *
 * <p>Clients on any thread record operations in a {@link io.github.raftns.e2e.linearizability.History}.
 * {@code RegisterSearch} then looks for a valid order on one thread, and reports a {@code Violation} if there is none.
 * The package depends only on the JDK.
 */
package io.github.raftns.e2e.linearizability;
