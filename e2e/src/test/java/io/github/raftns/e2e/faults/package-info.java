/**
 * Checks liveness, clients and linearizability while real processes are killed, paused and cut off. {@code LivenessLab}
 * and {@code FaultLab} set up the clusters. Tests that use network namespaces or mounts need root,
 * and fail without it. Some assert promised times, so run the group {@code faults} on an otherwise idle machine.
 */
package io.github.raftns.e2e.faults;
