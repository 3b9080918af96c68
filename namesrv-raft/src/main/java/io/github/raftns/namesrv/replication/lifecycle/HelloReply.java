package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.row.StateDigest;
import java.util.Optional;

/**
 * Answers a {@link Hello}.
 *
 * @param digest the state's digest at the index asked for, if the node knows it
 */
public record HelloReply(NodeReport report, Optional<StateDigest> digest) {}
