/**
 * Implements {@code ns can-restart}. {@code Host} finds what runs on the host, and {@code NodeCheck} and {@code
 * BrokerCheck} give the reasons against its restart. All of it runs on the main thread, apart from the requests that
 * {@code InFlight} sends side by side.
 */
package io.github.raftns.cli.command.restart;
