/**
 * Injects network, disk and DNS faults into the lab's processes. {@code LabNetwork} puts a process on a host of its
 * own, a network namespace that can be cut off or slowed by a {@code DelayedLink}. {@code LoopDisk} gives it a disk
 * that can hang, and {@code HostNames} a name service that can fail. Namespaces and mounts need root
 * ({@code RootAccess}).
 *
 * <p>All objects belong to the test thread.
 */
package io.github.raftns.lab.network;
