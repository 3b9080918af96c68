/**
 * Serves a node's HTTP port with Netty.
 *
 * <p>{@code HttpEndpoint} listens, an {@code HttpConnection} reads one request at a time, and {@code Router} calls the
 * handler of its {@code Route}. {@code NodeRoutes} defines the routes for health checks, metrics, the address list and
 * cluster commands.
 *
 * <p>One event loop, {@code raftns-http}, owns all connections and answers the health checks and the address list.
 * Every other route names a {@code Worker}, whose thread calls its handler.
 */
package io.github.raftns.namesrv.server.http;
