/** Implements {@code ns compare}. */
package io.github.raftns.cli.command.compare;
