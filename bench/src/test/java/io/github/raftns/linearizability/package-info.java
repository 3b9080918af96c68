/**
 * Linearizability: whether what several clients saw of registers could have been seen of registers that do one thing at
 * a time, each operation at one moment between its begin and its end.
 *
 * <p>Owns the history of a run ({@link io.github.raftns.linearizability.History}) and the search for an order
 * that explains it.
 *
 * <p>Threads: a history is written by many at once; the search has one.
 *
 * <p>May know: the JDK alone. What a register is made of, and who asks it, is no matter here.
 */
package io.github.raftns.linearizability;
