/**
 * Holds what the commands share. Each package below this one implements a group of commands.
 *
 * <p>A command gets its options and output from {@code NsContext}, finds the members with {@code ClusterStatus}, sends
 * its requests through {@code Nodes}, and prints a {@code Table} or {@code Json}. Some use the native client instead,
 * for its sessions and its failover. The main thread owns all state and the connections of one invocation.
 */
package io.github.raftns.cli.command;
