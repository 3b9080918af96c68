/** Implements {@code ns brokers}, {@code ns drain} and {@code ns undrain}. */
package io.github.raftns.cli.command.brokers;
