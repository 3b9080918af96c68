/**
 * Runs real nodes and modelled brokers through every ordered pair of ordinary events.
 *
 * <p>A {@code Case} names a {@code Setup}, two {@code Event}s and the gap between them, and {@code PairSimulation}
 * plays it. {@code MasterJudge} and {@code RouteJudge} look only at the brokers, the committed elections and the
 * routes, and know none of the nodes' rules. Each {@code Finding} of theirs fails the test, unless it is a
 * {@code KnownException}.
 */
package io.github.raftns.namesrv.simulation.pairs;
