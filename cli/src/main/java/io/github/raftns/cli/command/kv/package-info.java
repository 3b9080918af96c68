/** Implements {@code ns kv}, {@code ns import-kv} and {@code ns export-kv}. */
package io.github.raftns.cli.command.kv;
