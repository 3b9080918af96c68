/**
 * Accepts connections that speak the RocketMQ remoting protocol, decodes their requests and writes the replies.
 *
 * <p>A request, such as a broker's registration, takes this path:
 *
 * <ol>
 *   <li>{@code RpcServer} accepts the connection and builds its Netty pipeline.
 *   <li>{@code ProxyDetector} and {@code TlsDetector} inspect the first bytes for a PROXY header and a TLS handshake.
 *   <li>{@code transport.FrameSplitter} cuts the bytes into frames.
 *   <li>{@code ServerConnection} wraps each frame in a {@code ServerCall}, which has {@code codec.RequestDecoder} turn
 *       it into a {@code message.Request}.
 *   <li>The server's one {@code RequestHandler} gets the call. In a node that is {@code namesrv.server.handler.RequestRouter}.
 *   <li>{@code Call.reply} sends the response through the connection's {@code Outbox}, in the header format of the
 *       request.
 * </ol>
 *
 * <p>The server can also send requests to a client over that client's connection ({@code Peer},
 * {@code OutboundRequests}); probes and watch notifications do so.
 *
 * <p>The state of a connection belongs to its event loop. Handlers are called there and may reply from any thread.
 */
package io.github.raftns.rpc.server;
