/**
 * Implements the command line {@code ns}. {@code NsMain} parses the arguments and runs one of the {@code *Command}
 * classes. A command finds the members with {@code Survey}, sends its requests through {@code Nodes}, and prints a
 * {@code Table} or {@code Json}. {@code ns kv}, {@code ns watch} and {@code ns proxy} use the native client instead,
 * for its sessions and its failover.
 *
 * <p>The main thread owns all state and the connections of one invocation. The package may use {@code client},
 * {@code rpc}, picocli and Jackson streaming.
 */
package io.github.raftns.client.cli;
