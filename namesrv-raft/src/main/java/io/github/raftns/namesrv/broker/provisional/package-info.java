/**
 * Keeps provisional routes on a node that has no leader, or applies nothing from it ({@code ApplyProgress}).
 * {@code BrokerContacts} knows which brokers reach this node, {@code StateCopy} runs the state machine and the view on
 * a copy in memory, {@code PendingReports} holds what the committed state lacks, and
 * {@code ProvisionalRoutes} decides when that copy is made, changed and dropped.
 *
 * <p>One thread owns the copy. Nothing here is written to the disk or sent to another node.
 */
package io.github.raftns.namesrv.broker.provisional;
