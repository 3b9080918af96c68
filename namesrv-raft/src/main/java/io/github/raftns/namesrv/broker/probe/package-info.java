/**
 * This package probes a broker at its listening address, with a harmless request that brokers of every release answer.
 * It draws no conclusions: {@code liveness} and {@code failover} each decide what a result means.
 *
 * <p>A node has one {@code SharedProber} and one {@code ProvenAddresses} for both. {@code BrokerProbe} does the I/O.
 * Any thread may call, and results complete on event loops and the timer thread.
 */
package io.github.raftns.namesrv.broker.probe;
