/** Implements {@code ns compare} and {@code ns check-takeover}. */
package io.github.raftns.cli.command.compare;
