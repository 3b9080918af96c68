package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.DataVersion;

/**
 * Asks whether the NameServer still has this data version of a broker: {@code QUERY_DATA_VERSION} (code 322). It also
 * counts as a heartbeat.
 *
 * @param version null when the body is absent
 */
public record QueryDataVersionRequest(BrokerIdentity broker, DataVersion version) implements Request {}
