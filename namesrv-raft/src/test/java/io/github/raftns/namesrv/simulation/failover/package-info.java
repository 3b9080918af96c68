/** Runs the failover service of three nodes with modelled brokers, on simulated time. */
package io.github.raftns.namesrv.simulation.failover;
