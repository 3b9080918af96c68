/** Implements {@code ns config}. */
package io.github.raftns.cli.command.config;
