/**
 * Connects to servers that speak the RocketMQ remoting protocol and sends them requests. {@code RpcClient} looks the
 * host up with {@code HostResolver} and returns an {@code RpcConnection}. Its {@code ClientChannel} matches each reply
 * to its request by the opaque number and enforces one deadline for each call; {@code InboundRequests} answers what the
 * server sends back. {@code ConnectionCache} reuses connections, and {@code WebClient} speaks HTTP.
 *
 * <p>Any thread may call. The state of a connection belongs to its event loop, where results complete.
 */
package io.github.raftns.rpc.client;
