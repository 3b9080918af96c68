/**
 * Sends requests to one chosen node, without failover, for tools that compare nodes. {@code NodeConnector} opens a
 * {@code NodeConnection}, which has a typed method for each request; failures are {@code CallFailed}.
 * {@code NodeHttp} reaches a node whose remoting port is closed.
 *
 * <p>The connector owns the connections and their threads. Any thread may send, and blocks until it has the reply.
 * {@code InFlight} makes requests side by side on virtual threads. The package may use {@code rpc}.
 */
package io.github.raftns.cli.node;
