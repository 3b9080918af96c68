/**
 * Implements the command line {@code ns}. {@code NsMain} parses the arguments and runs one of the {@code *Command}
 * classes. A command finds the members with {@code Survey}, sends its requests through {@code Nodes}, and prints a
 * {@code Table} or {@code Json}.
 *
 * <p>The main thread owns all state and the connections of one invocation. The package may use {@code client},
 * {@code rpc.wire}, {@code rpc.model}, picocli and Jackson streaming.
 */
package io.github.raftns.client.cli;
