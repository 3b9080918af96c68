/** Implements {@code ns verify}. */
package io.github.raftns.cli.command.verify;
