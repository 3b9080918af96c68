package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.BrokerIdentity;

/** Unregisters a broker that is shutting down: {@code UNREGISTER_BROKER} (code 104). */
public record UnregisterBrokerRequest(BrokerIdentity broker) implements Request {}
