/** Tests broker failover with unmodified brokers, {@code mqadmin} and a stock controller. */
package io.github.raftns.e2e.failover;
