package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;

/** Reports that a broker is alive, without its topic table: {@code HEARTBEAT} (code 904). */
public record HeartbeatRequest(ClusterName cluster, BrokerName name, BrokerAddress address) implements Request {}
