/** Implements {@code ns topics}. The work of {@code check} and {@code spread} is in {@code cli.topics}. */
package io.github.raftns.cli.command.topics;
