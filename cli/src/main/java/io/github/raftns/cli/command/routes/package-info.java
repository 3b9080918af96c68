/** Implements {@code ns route}, {@code ns explain} and {@code ns watch}. */
package io.github.raftns.cli.command.routes;
