/** Implements {@code ns inspect}. */
package io.github.raftns.cli.command.inspect;
