/**
 * Sends one request to the cluster: chooses a node, hedges or retries on others, and gives up at the deadline.
 *
 * <p>A {@code Call} enters through the {@code Caller} interface. A write that must be applied exactly once first gets a
 * sequence number from {@code SessionCaller}. {@code Calls} limits the calls in flight and starts a {@code HedgedRead}
 * or a {@code RetriedWrite}; their base class {@code CallExecution} moves from node to node, classifies each response
 * ({@code ReplyKind}) and completes the call with a {@code Reply}. {@code HedgeTimer} and {@code BackoffQueue} wake the
 * calls that wait.
 *
 * <p>Any thread may call, and each execution is guarded by its own lock. Results complete on the event loop or the
 * timer thread, so dependent code must not block. The package may use {@code client.api}, {@code client.cluster} and
 * {@code rpc}.
 */
package io.github.raftns.client.call;
