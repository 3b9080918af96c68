/** Tests the agent's jar in applications with real RocketMQ clients, against real brokers and NameServers. */
package io.github.raftns.e2e.agent;
