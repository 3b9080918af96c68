/** Implements {@code ns status} and {@code ns clients}. */
package io.github.raftns.cli.command.status;
