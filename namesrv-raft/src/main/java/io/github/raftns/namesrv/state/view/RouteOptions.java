package io.github.raftns.namesrv.state.view;

import io.github.raftns.rpc.model.KvValue;

/**
 * Holds the parts of the cluster's configuration that affect the route of one topic.
 *
 * @param order the topic's item of the order configuration, null when there is none or it is not shown
 * @param hasOrderItem the topic has such an item, shown or not
 * @param unordered an operator has named the topic as unordered
 * @param actingMaster an acting master is shown under id 0
 * @param stockQueueOrder broker names come in stock's order, and not sorted
 */
record RouteOptions(
        KvValue order, boolean hasOrderItem, boolean unordered, boolean actingMaster, boolean stockQueueOrder) {}
