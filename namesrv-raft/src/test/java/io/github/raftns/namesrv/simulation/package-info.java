/**
 * Simulates whole clusters on one thread from one seed, so that every run can be repeated exactly. The real state
 * machine, views, proposal manager, handlers and liveness run over a simulated log, network and clock.
 *
 * <p>{@code Simulation} runs one seed. {@code EventScheduler} orders the events, {@code FaultInjector} injects faults,
 * and {@code SimulatedNode} and {@code SimulatedBroker} react. {@code GroundTruth} records what really happened, and
 * each {@code Invariant} checks against it. {@code PlantedBug} lists bugs that the simulation must find. All state of a
 * run belongs to its thread.
 */
package io.github.raftns.namesrv.simulation;
