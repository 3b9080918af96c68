package io.github.raftns.bench.outage;

/** Names what an application runs with: stock NameServers, raftns, or raftns and the agent. */
enum Side {
    STOCK,
    RAFTNS,
    AGENT
}
