/** Implements {@code ns failover}. */
package io.github.raftns.cli.command.failover;
