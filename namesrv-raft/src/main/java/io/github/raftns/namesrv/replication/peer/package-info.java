/**
 * Implements the RPC between nodes on the Raft port, on JRaft's transport library bolt. Besides JRaft's own messages it
 * carries forwarded writes, heartbeat reports, liveness queries and the calls of the node's lifecycle.
 * {@link PeerNetwork} owns the port and makes the clients.
 *
 * <ol>
 *   <li>{@link PeerForwarder} wraps the protobuf bytes of a request in a {@link PeerRequest}, and {@link PeerSender}
 *       sends it once its {@link PeerClient} has a connection.
 *   <li>{@link PeerServer} receives it. {@link FrameLimit} rejects an oversized frame, and {@link EnvelopeSerializer}
 *       deserializes only the classes in {@link Envelopes}.
 *   <li>A {@link PeerProcessor} checks the history id and calls the {@code LeaderApi} or the liveness query handler,
 *       whose response returns as a {@link PeerReply}.
 * </ol>
 *
 * <p>{@link PeerRpcFactory} makes JRaft use the same client and limits. {@link LeaderContact} tracks how stale
 * this node may be, and {@link StandbyConnections} keeps connections open for the next election.
 *
 * <p>The caller sends. Processing runs on bounded pools, with separate ones for forwarded writes so that they cannot delay
 * liveness messages. Responses are completed on the completion thread. A {@code FrameLimit} belongs to the Netty event
 * loop of its connection.
 */
package io.github.raftns.namesrv.replication.peer;
