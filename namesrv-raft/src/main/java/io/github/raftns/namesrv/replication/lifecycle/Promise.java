package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.NodeId;
import java.util.UUID;

/**
 * Commits a node to one founder, so that two founders can never both count it. The founder gives the same promise to
 * itself.
 *
 * @param historyId the id that the founder's history will have
 */
public record Promise(NodeId founder, UUID historyId) {}
