/**
 * Receives every request that arrives on the remoting port and dispatches it to a handler. This package also holds the
 * handlers for lookups, listings, administration and the native request codes. The handlers for requests from brokers
 * are in {@code registration}.
 *
 * <p>A request meets these classes in order:
 *
 * <ol>
 *   <li>{@code RequestRouter} is called by {@code rpc.server} with the decoded request and picks its handler. Its class
 *       comment explains how to add a request code.
 *   <li>{@code FreshReads} delays a read until this node is as up to date as a native client demands.
 *   <li>A handler answers. Reads use the immutable {@code RouteView} ({@code LookupRouteHandler}, {@code
 *       NativeLookups}, {@code ListingHandler}, {@code NativeHandler}). Writes go through {@code AdminWrites} to the
 *       {@code WriteSubmitter} ({@code KvHandler}, {@code TopicHandler}, {@code PermissionHandler}, {@code
 *       ConfigHandler}).
 *   <li>{@code ConnectionTracker} reports activity and disconnects of brokers to liveness. {@code ConnectedClients}
 *       records who is connected, for {@code ns clients}, and {@code FailedLookups} their unknown topics.
 * </ol>
 *
 * <p>{@code HandlerWiring} builds all of them from {@code HandlerDependencies}.
 *
 * <p>Handlers run on the Netty event loop of the connection and never block, and any state that they share is
 * thread-safe. Long replies are encoded on the {@code WorkerPool}.
 */
package io.github.raftns.namesrv.server.handler;
