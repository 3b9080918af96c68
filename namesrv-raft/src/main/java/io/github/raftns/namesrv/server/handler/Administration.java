package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.replication.leadership.StateAudit;
import io.github.raftns.namesrv.request.ClusterAdministration;
import io.github.raftns.namesrv.request.access.AccessControl;
import io.github.raftns.namesrv.request.health.NodeCondition;
import java.util.function.Supplier;

/**
 * Holds what the handlers need from the process around them: the access policy, and the answers to operators' requests
 * about this node and its cluster.
 *
 * @param condition supplies this node's health; must be cheap and callable from any thread
 */
public record Administration(
        AccessControl access,
        NodeConfiguration configuration,
        Supplier<NodeCondition> condition,
        ClusterAdministration cluster,
        StateAudit audit) {}
