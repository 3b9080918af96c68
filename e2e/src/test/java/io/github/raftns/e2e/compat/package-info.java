/**
 * Checks that stock brokers, clients, proxies and {@code mqadmin} work with raftns as they do with a stock NameServer,
 * and that the scripts and the migration guide work. The group {@code compat} runs these tests and those in
 * {@code io.github.raftns.e2e.sidebyside}. None needs root.
 */
package io.github.raftns.e2e.compat;
