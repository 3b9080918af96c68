/**
 * Describes a RocketMQ client or proxy as the agent's decisions see it: its {@code NameServers}, {@code Routes}, {@code
 * Sends} and {@code Consumers}. A method that can wait for the network says so, and is called on a worker.
 */
package io.github.raftns.agent.client;
