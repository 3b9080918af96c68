/** Implements {@code ns events}. */
package io.github.raftns.cli.command.events;
