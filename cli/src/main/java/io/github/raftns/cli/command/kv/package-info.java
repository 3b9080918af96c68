/** Implements {@code ns kv} and {@code ns import-kv}. */
package io.github.raftns.cli.command.kv;
