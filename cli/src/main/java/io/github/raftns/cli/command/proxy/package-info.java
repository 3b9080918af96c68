/** Implements {@code ns proxy}. */
package io.github.raftns.cli.command.proxy;
