/**
 * This package probes a broker at its listening address, with a harmless request that brokers of every release answer.
 * The result tells whether the broker has logged it. The package draws no conclusions; {@code liveness} decides what silence means.
 *
 * <p>{@code BrokerProbe} implements {@code Prober} with one {@code ProbeConnection} for each address, and returns a
 * {@code ProbeResult}. Any thread may call; each connection guards its own state, and results complete on event loops
 * and the timer thread. The package may depend on {@code rpc.client}, {@code rpc.message}, {@code rpc.model} and
 * {@code rpc.time}.
 */
package io.github.raftns.namesrv.broker.probe;
