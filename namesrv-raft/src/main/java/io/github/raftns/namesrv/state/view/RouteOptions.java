package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.model.KvValue;

/**
 * Holds the parts of the cluster's configuration that affect the route of one topic.
 *
 * @param order the topic's item of the order configuration, null when there is none or it is not shown
 * @param actingMaster the slave that stands in for a missing master is shown under the master's number
 */
record RouteOptions(KvValue order, boolean actingMaster) {}
