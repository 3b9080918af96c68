/** Implements {@code ns address}. */
package io.github.raftns.cli.command.address;
