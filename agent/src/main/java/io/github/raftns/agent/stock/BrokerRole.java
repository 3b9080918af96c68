package io.github.raftns.agent.stock;

/** Says whether a route lists an address under the broker id 0 or under another. */
public enum BrokerRole {
    MASTER,
    SLAVE
}
